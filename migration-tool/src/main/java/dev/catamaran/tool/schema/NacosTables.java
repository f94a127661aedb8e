package dev.catamaran.tool.schema;

import static java.util.stream.Collectors.joining;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tables and columns that Nacos 1.1 to 3.0 use, and since when. A column that came later is
 * defined so that an insert may omit it, which is not always how Nacos shipped it.
 */
public final class NacosTables {

    static final MemberVersion FIRST = Trait.HAS_KNOWN_TABLES.first();
    static final MemberVersion LOGINS = Trait.HAS_PERMISSIONS.first();
    static final MemberVersion ENCRYPTION = Trait.HAS_ENCRYPTION_COLUMN.first();
    static final MemberVersion GRAY = Trait.HAS_GRAY_TABLE.first();
    static final MemberVersion GRAY_ONLY = Trait.HAS_ONLY_GRAY_TABLE.first();

    /** The last version that changed the tables. */
    public static final MemberVersion LATEST = GRAY_ONLY;

    /** The first version whose tables are not known. */
    static final MemberVersion UNKNOWN =
            Trait.HAS_KNOWN_TABLES.releases().endAfter(FIRST).orElseThrow();

    static final String CONFIGS = "config_info";

    /** The tables of the AI registry, from Nacos 3.2 on. Only a release's own file defines them. */
    private static final String AI_TABLES = "ai_resource(_\\w+)?|pipeline_execution";

    public static boolean isAiTable(String name) {
        return name.matches(AI_TABLES);
    }

    /** What a server cannot do without a table. */
    enum Use {
        START,
        PUBLISH,
        /** Only one feature, such as logins or quotas. */
        FEATURE
    }

    /**
     * A column.
     *
     * @param attributes what follows the type in DDL
     */
    record ColumnSpec(String name, String type, String attributes, MemberVersion since) {

        ColumnSpec since(MemberVersion version) {
            return new ColumnSpec(name, type, attributes, version);
        }

        boolean isAutoIncrement() {
            return attributes.contains("AUTO_INCREMENT");
        }

        boolean defaultsToNow() {
            return attributes.contains("CURRENT_TIMESTAMP");
        }

        boolean mayBeOmitted() {
            return !attributes.contains("NOT NULL") || attributes.contains("DEFAULT");
        }

        Schema.Column created(String collation) {
            long length =
                    switch (type) {
                        case "text" -> 0xFFFFL;
                        case "longtext" -> 0xFFFF_FFFFL;
                        default ->
                                type.contains("char")
                                        ? Long.parseLong(type.replaceAll("\\D", ""))
                                        : 0;
                    };
            return new Schema.Column(
                    type,
                    length,
                    length > 0 ? collation : "",
                    !attributes.contains("NOT NULL"),
                    Optional.empty(),
                    "",
                    "");
        }

        String ddl() {
            return ("`" + name + "` " + type + " " + attributes).strip();
        }
    }

    /**
     * A table.
     *
     * @param until the first version that runs without it
     * @param key the columns that identify a row for Nacos; empty if none do
     */
    record TableSpec(
            String name,
            Use use,
            MemberVersion since,
            MemberVersion until,
            List<ColumnSpec> columns,
            List<String> key,
            List<String> indexes) {

        Optional<ColumnSpec> column(String column) {
            return columns.stream().filter(one -> one.name().equals(column)).findFirst();
        }

        String ddl(MemberVersion version, String collation) {
            List<String> parts = new ArrayList<>();
            columns.stream()
                    .filter(column -> !isBefore(version, column.since()))
                    .forEach(column -> parts.add(column.ddl()));
            if (!key.isEmpty()) {
                boolean hasId = columns.stream().anyMatch(ColumnSpec::isAutoIncrement);
                parts.add((hasId ? "UNIQUE KEY " : "PRIMARY KEY ") + quoted(key));
            }
            indexes.forEach(index -> parts.add("KEY " + quoted(words(index))));
            return "CREATE TABLE %s (%s) ENGINE=InnoDB ROW_FORMAT=DYNAMIC COLLATE=%s;"
                    .formatted(name, String.join(", ", parts), collation);
        }
    }

    private static final String REQUIRED = "NOT NULL";
    private static final String EMPTY = "DEFAULT ''";
    private static final String SERIAL = "NOT NULL AUTO_INCREMENT PRIMARY KEY";

    private static final ColumnSpec ID = column("id", "bigint", SERIAL);
    private static final ColumnSpec TENANT = varchar("tenant_id", 128, EMPTY);
    private static final ColumnSpec APP = varchar("app_name", 128, "");
    private static final ColumnSpec CONTENT = column("content", "longtext", REQUIRED);
    private static final ColumnSpec DATA_KEY =
            varchar("encrypted_data_key", 1024, REQUIRED + " " + EMPTY).since(ENCRYPTION);

    private static final List<ColumnSpec> KEY =
            List.of(varchar("data_id", 255, REQUIRED), varchar("group_id", 128, REQUIRED), TENANT);

    private static final String KEY_NAMES = "data_id group_id tenant_id";

    /** With {@code config_info} first: a database that has it counts as Nacos's. */
    static final List<TableSpec> ALL =
            List.of(
                    table(
                            CONFIGS,
                            Use.START,
                            FIRST,
                            UNKNOWN,
                            config(
                                    ID,
                                    "",
                                    varchar("c_desc", 256, ""),
                                    varchar("c_use", 64, ""),
                                    varchar("effect", 64, ""),
                                    varchar("type", 64, ""),
                                    column("c_schema", "text", ""),
                                    DATA_KEY),
                            KEY_NAMES),
                    table(
                            "config_info_aggr",
                            Use.START,
                            FIRST,
                            GRAY,
                            keyed(
                                    ID,
                                    varchar("datum_id", 255, REQUIRED),
                                    APP,
                                    CONTENT,
                                    column("gmt_modified", "datetime", REQUIRED)),
                            KEY_NAMES + " datum_id"),
                    table(
                            "config_info_beta",
                            Use.START,
                            FIRST,
                            GRAY_ONLY,
                            config(ID, "", varchar("beta_ips", 1024, ""), DATA_KEY),
                            KEY_NAMES),
                    table(
                            "config_info_tag",
                            Use.START,
                            FIRST,
                            GRAY_ONLY,
                            config(ID, "", varchar("tag_id", 128, REQUIRED)),
                            KEY_NAMES + " tag_id"),
                    table(
                            "config_info_gray",
                            Use.START,
                            GRAY,
                            UNKNOWN,
                            config(
                                    ID,
                                    "(3)",
                                    varchar("gray_name", 128, REQUIRED),
                                    column("gray_rule", "text", REQUIRED),
                                    // allows NULL, unlike Nacos's own table: see TagMigrationFix
                                    varchar("encrypted_data_key", 1024, EMPTY).since(ENCRYPTION)),
                            KEY_NAMES + " gray_name",
                            "data_id gmt_modified",
                            "gmt_modified"),
                    table(
                            "his_config_info",
                            Use.PUBLISH,
                            FIRST,
                            UNKNOWN,
                            config(
                                    column("nid", "bigint unsigned", SERIAL),
                                    "",
                                    column("id", "bigint unsigned", REQUIRED),
                                    column("op_type", "char(10)", ""),
                                    DATA_KEY,
                                    varchar("publish_type", 50, "DEFAULT 'formal'").since(GRAY),
                                    varchar("gray_name", 128, "").since(GRAY),
                                    column("ext_info", "longtext", "").since(GRAY)),
                            "",
                            "data_id",
                            "gmt_create",
                            "gmt_modified"),
                    table(
                            "config_tags_relation",
                            Use.FEATURE,
                            FIRST,
                            UNKNOWN,
                            keyed(
                                    column("nid", "bigint", SERIAL),
                                    column("id", "bigint", REQUIRED),
                                    varchar("tag_name", 128, REQUIRED),
                                    varchar("tag_type", 64, "")),
                            "id tag_name tag_type",
                            "tenant_id"),
                    capacity("group_capacity", "group_id"),
                    capacity("tenant_capacity", "tenant_id"),
                    table(
                            "tenant_info",
                            Use.FEATURE,
                            FIRST,
                            UNKNOWN,
                            List.of(
                                    ID,
                                    varchar("kp", 128, REQUIRED),
                                    TENANT,
                                    varchar("tenant_name", 128, EMPTY),
                                    varchar("tenant_desc", 256, ""),
                                    varchar("create_source", 32, ""),
                                    column("gmt_create", "bigint", REQUIRED),
                                    column("gmt_modified", "bigint", REQUIRED)),
                            "kp tenant_id",
                            "tenant_id"),
                    table(
                            "users",
                            Use.FEATURE,
                            FIRST,
                            UNKNOWN,
                            List.of(
                                    varchar("username", 50, REQUIRED),
                                    varchar("password", 500, REQUIRED),
                                    column("enabled", "boolean", REQUIRED)),
                            "username"),
                    table(
                            "roles",
                            Use.FEATURE,
                            FIRST,
                            UNKNOWN,
                            List.of(
                                    varchar("username", 50, REQUIRED),
                                    varchar("role", 50, REQUIRED)),
                            "username role"),
                    table(
                            "permissions",
                            Use.FEATURE,
                            LOGINS,
                            UNKNOWN,
                            List.of(
                                    varchar("role", 50, REQUIRED),
                                    varchar("resource", 512, REQUIRED),
                                    varchar("action", 8, REQUIRED)),
                            "role resource action"));

    private NacosTables() {}

    /** The names of all tables, {@code config_info} first. */
    public static List<String> names() {
        return ALL.stream().map(TableSpec::name).toList();
    }

    /** The columns that identify a row of this table for Nacos; empty if none do. */
    public static List<String> key(String table) {
        return ALL.stream()
                .filter(spec -> spec.name().equals(table))
                .flatMap(spec -> spec.key().stream())
                .toList();
    }

    /** A column as a plan creates it in a table of this collation; empty if Nacos has none. */
    public static Optional<Schema.Column> newColumn(String table, String name, String collation) {
        return ALL.stream()
                .filter(spec -> spec.name().equals(table))
                .flatMap(spec -> spec.column(name).stream())
                .findFirst()
                .map(spec -> spec.created(collation));
    }

    /** Whether the tables of this version are known. */
    public static boolean knows(MemberVersion version) {
        return !isBefore(version, FIRST) && isBefore(version, UNKNOWN);
    }

    static boolean isBefore(MemberVersion version, MemberVersion other) {
        return version.compareTo(other) < 0;
    }

    static MemberVersion version(String text) {
        return MemberVersion.parse(text).orElseThrow();
    }

    private static TableSpec table(
            String name,
            Use use,
            MemberVersion since,
            MemberVersion until,
            List<ColumnSpec> columns,
            String key,
            String... indexes) {
        return new TableSpec(name, use, since, until, columns, words(key), List.of(indexes));
    }

    private static TableSpec capacity(String name, String owner) {
        List<ColumnSpec> columns =
                new ArrayList<>(List.of(ID, varchar(owner, 128, REQUIRED + " " + EMPTY)));
        for (String counter :
                words("quota usage max_size max_aggr_count max_aggr_size max_history_count")) {
            columns.add(column(counter, "int unsigned", REQUIRED + " DEFAULT 0"));
        }
        columns.addAll(times(""));
        return table(name, Use.FEATURE, FIRST, UNKNOWN, List.copyOf(columns), owner);
    }

    /** The columns of a table that holds contents with their authors. */
    private static List<ColumnSpec> config(ColumnSpec id, String precision, ColumnSpec... more) {
        List<ColumnSpec> author =
                List.of(
                        varchar("md5", 32, ""),
                        column("src_user", "text", ""),
                        varchar("src_ip", 128, ""));
        return Stream.of(keyed(id, APP, CONTENT), author, times(precision), List.of(more))
                .flatMap(List::stream)
                .toList();
    }

    private static List<ColumnSpec> keyed(ColumnSpec id, ColumnSpec... more) {
        return Stream.of(List.of(id), KEY, List.of(more)).flatMap(List::stream).toList();
    }

    private static List<ColumnSpec> times(String precision) {
        String now = REQUIRED + " DEFAULT CURRENT_TIMESTAMP" + precision;
        return List.of(
                column("gmt_create", "datetime" + precision, now),
                column("gmt_modified", "datetime" + precision, now));
    }

    private static ColumnSpec varchar(String name, int length, String attributes) {
        return column(name, "varchar(" + length + ")", attributes);
    }

    private static ColumnSpec column(String name, String type, String attributes) {
        return new ColumnSpec(name, type, attributes, FIRST);
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    private static String quoted(List<String> columns) {
        return columns.stream().collect(joining("`, `", "(`", "`)"));
    }
}
