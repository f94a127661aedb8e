package dev.catamaran.tool.companion;

import static dev.catamaran.tool.companion.Distribution.isBefore;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Schema.Column;
import dev.catamaran.tool.companion.Schema.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds what keeps a Nacos version and older servers from writing to one MySQL schema. It judges
 * columns by what they can do and infers no version, since operators alter schemas by hand. Pure.
 */
final class SchemaCheck {

    /**
     * One defect.
     *
     * @param ddl the statement that repairs it without dropping or narrowing; empty if none does
     */
    record Gap(String problem, Optional<String> ddl) {}

    private static final String KEY = "encrypted_data_key";
    private static final String HISTORY = "his_config_info";
    private static final String CONTENT =
            "id data_id group_id tenant_id app_name content gmt_modified";
    private static final String CONFIG = CONTENT + " md5 gmt_create src_user src_ip";
    private static final String CAPACITY =
            "id quota usage max_size max_aggr_count max_aggr_size max_history_count gmt_create"
                    + " gmt_modified";

    /** The tables and columns of Nacos 1.1. */
    static final Map<String, String> BASE =
            Map.ofEntries(
                    Map.entry("config_info", CONFIG + " c_desc c_use effect type c_schema"),
                    Map.entry("config_info_aggr", CONTENT + " datum_id"),
                    Map.entry("config_info_beta", CONFIG + " beta_ips"),
                    Map.entry("config_info_tag", CONFIG + " tag_id"),
                    Map.entry(
                            "config_tags_relation",
                            "id nid tag_name tag_type data_id group_id tenant_id"),
                    Map.entry(HISTORY, CONFIG + " nid op_type"),
                    Map.entry("group_capacity", CAPACITY + " group_id"),
                    Map.entry("tenant_capacity", CAPACITY + " tenant_id"),
                    Map.entry(
                            "tenant_info",
                            "id kp tenant_id tenant_name tenant_desc create_source gmt_create"
                                    + " gmt_modified"),
                    Map.entry("users", "username password enabled"),
                    Map.entry("roles", "username role"));

    /** The first version that runs without a table. */
    private static final Map<String, String> RETIRED =
            Map.of(
                    "config_info_aggr",
                    "2.5.0",
                    "config_info_beta",
                    "2.5.1",
                    "config_info_tag",
                    "2.5.1");

    private static final Set<String> WITH_KEY = Set.of("config_info", "config_info_beta", HISTORY);
    private static final int IPV6_LENGTH = 50;

    private static final String PERMISSIONS =
            "CREATE TABLE permissions (role varchar(50) NOT NULL, resource varchar(255) NOT NULL,"
                    + " action varchar(8) NOT NULL, UNIQUE KEY uk_role_permission (role, resource,"
                    + " action));";

    private static final String GRAY =
            "CREATE TABLE config_info_gray (id bigint unsigned NOT NULL AUTO_INCREMENT PRIMARY KEY,"
                + " data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL, tenant_id"
                + " varchar(128) DEFAULT '', gray_name varchar(128) NOT NULL, gray_rule text NOT"
                + " NULL, content longtext NOT NULL, md5 varchar(32), src_user text, src_ip"
                + " varchar(100), app_name varchar(128), encrypted_data_key varchar(256) NOT NULL"
                + " DEFAULT '', gmt_create datetime(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),"
                + " gmt_modified datetime(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3), UNIQUE KEY"
                + " uk_configinfogray_datagrouptenantgray (data_id, group_id, tenant_id,"
                + " gray_name), KEY idx_dataid_gmt_modified (data_id, gmt_modified), KEY"
                + " idx_gmt_modified (gmt_modified)) ENGINE=InnoDB COLLATE=%s;";

    private final MemberVersion version;
    private final List<Gap> gaps = new ArrayList<>();

    private SchemaCheck(MemberVersion version) {
        this.version = version;
    }

    /** The defects of the schema for a server of this version, 2.1 or later; none if it fits. */
    static List<Gap> of(Schema schema, MemberVersion version) {
        Table configs = schema.tables().get("config_info");
        if (configs == null) {
            return List.of(
                    new Gap(
                            "there is no table config_info: check that db.url.0 names the cluster's"
                                    + " database and that db.user.0 may read it",
                            Optional.empty()));
        }
        SchemaCheck check = new SchemaCheck(version);
        new TreeMap<>(BASE)
                .forEach(
                        (name, columns) -> {
                            Table table = schema.tables().get(name);
                            if (table != null) {
                                check.table(name, table, Set.of(columns.split(" ")));
                            } else if (!RETIRED.containsKey(name)
                                    || isBefore(version, RETIRED.get(name))) {
                                check.manual(
                                        "table "
                                                + name
                                                + " is missing: create it from the schema file of"
                                                + " the servers' version");
                            }
                        });
        if (!configs.uniqueKeys().contains(Set.of("data_id", "group_id", "tenant_id"))) {
            check.manual(
                    "config_info has no unique key on (data_id, group_id, tenant_id), by which old"
                            + " servers detect an update: remove duplicate rows and add it");
        }
        if (!schema.tables().containsKey("permissions")) {
            check.repair("table permissions is missing", PERMISSIONS);
        }
        if (check.hasGrayReleases() && !schema.tables().containsKey("config_info_gray")) {
            // with the database's default collation its keys would ignore case
            check.repair("table config_info_gray is missing", GRAY.formatted(configs.collation()));
        }
        return List.copyOf(check.gaps);
    }

    private boolean hasGrayReleases() {
        return !isBefore(version, "2.5.0");
    }

    private void table(String name, Table table, Set<String> base) {
        Map<String, String> added = addedColumns(name);
        for (String column : new TreeSet<>(base)) {
            if (!table.columns().containsKey(column)) {
                manual(
                        name
                                + "."
                                + column
                                + " is missing: add it from the schema file of the servers'"
                                + " version");
            }
        }
        added.forEach(
                (column, definition) -> {
                    if (!table.columns().containsKey(column)) {
                        repair(
                                name + "." + column + " is missing",
                                "ALTER TABLE %s ADD COLUMN %s %s;"
                                        .formatted(name, column, definition));
                    }
                });
        new TreeMap<>(table.columns())
                .forEach(
                        (column, found) -> {
                            String at = name + "." + column;
                            if (column.equals("src_ip") && found.length() < IPV6_LENGTH) {
                                repair(
                                        at + " is too short for an IPv6 caller",
                                        makeNullable(
                                                name,
                                                column,
                                                "varchar(" + IPV6_LENGTH + ")",
                                                found));
                            } else if (column.equals("publish_type")
                                    && added.containsKey(column)
                                    && !found.defaultValue().orElse("").contains("formal")) {
                                repair(
                                        at
                                                + " does not default to 'formal', so deletes by old"
                                                + " servers would go unnoticed",
                                        "ALTER TABLE %s ALTER COLUMN %s SET DEFAULT 'formal';"
                                                .formatted(name, column));
                            } else if (!base.contains(column) && !found.mayBeOmitted()) {
                                String problem =
                                        at
                                                + " is NOT NULL without a default, so every insert"
                                                + " that omits it fails";
                                if (added.containsKey(column)) {
                                    repair(
                                            problem,
                                            makeNullable(name, column, found.type(), found));
                                } else {
                                    manual(problem + ": give it a default");
                                }
                            }
                        });
    }

    /** Columns that this version needs beyond the base, defined so that old servers can insert. */
    private Map<String, String> addedColumns(String table) {
        Map<String, String> added = new TreeMap<>();
        if (WITH_KEY.contains(table)) {
            added.put(KEY, "varchar(1024) NOT NULL DEFAULT ''");
        }
        if (table.equals(HISTORY) && hasGrayReleases()) {
            added.put("publish_type", "varchar(50) DEFAULT 'formal'");
            added.put("gray_name", "varchar(50)");
            added.put("ext_info", "longtext");
        }
        return added;
    }

    /** MODIFY resets what it does not name, so the collation is repeated. */
    private static String makeNullable(String table, String column, String type, Column found) {
        String collation = found.collation().isEmpty() ? "" : " COLLATE " + found.collation();
        return "ALTER TABLE %s MODIFY COLUMN %s %s%s NULL;"
                .formatted(table, column, type, collation);
    }

    private void repair(String problem, String ddl) {
        gaps.add(new Gap(problem, Optional.of(ddl)));
    }

    private void manual(String problem) {
        gaps.add(new Gap(problem, Optional.empty()));
    }
}
