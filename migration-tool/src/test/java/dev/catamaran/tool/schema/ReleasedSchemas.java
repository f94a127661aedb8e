package dev.catamaran.tool.schema;

import dev.catamaran.judgement.MemberVersion;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The MySQL schemas of Nacos 1.1 to 2.3, reduced to types, defaults, unique keys and collations.
 * They are written apart from {@link NacosTables}, so that a mistake there shows.
 */
public final class ReleasedSchemas {

    /** Two configs with a beta, history, a namespace and a user. */
    public static final String ROWS =
            """
            SET SESSION sql_mode = '';
            INSERT INTO config_info (data_id, group_id, content, src_ip) VALUES
              ('a.yaml', 'G', '名字: 值\\r\\n', '127.0.0.1'), ('A.yaml', 'G', 'it''s', NULL);
            INSERT INTO config_info_beta (data_id, group_id, content) VALUES ('a.yaml', 'G', 'b');
            INSERT INTO his_config_info (id, data_id, group_id, content, op_type) VALUES
              (0, 'a.yaml', 'G', '旧', 'I'), (1, 'a.yaml', 'G', 'older', 'U');
            INSERT INTO tenant_info (kp, tenant_id, gmt_create, gmt_modified) VALUES ('1', 't', 1, 2);
            INSERT INTO users VALUES ('ops', 'hash', TRUE);
            INSERT INTO roles VALUES ('ops', 'ROLE_ADMIN');
            """;

    private ReleasedSchemas() {}

    /** A script that creates the tables of a release. */
    public static String of(String release) {
        String time =
                " datetime NOT NULL DEFAULT "
                        + (since(release, "1.2.0") ? "CURRENT_TIMESTAMP" : "'2010-05-05 00:00:00'");
        String times = "gmt_create" + time + ", gmt_modified" + time;
        String serial = " NOT NULL AUTO_INCREMENT PRIMARY KEY, ";
        String id = "id bigint" + serial;
        String names = "data_id varchar(255) NOT NULL, tenant_id varchar(128) DEFAULT '', ";
        String group = "group_id varchar(128) NOT NULL, ";
        String wideGroup = "group_id varchar(" + (since(release, "2.2.0") ? 128 : 255) + ")";
        String body = names + "content longtext NOT NULL, app_name varchar(128), ";
        String config =
                body
                        + "md5 varchar(32), src_user text, src_ip varchar(%d), "
                                .formatted(since(release, "1.4.1") ? 50 : 20)
                        + times;
        String dataKey = since(release, "2.1.0") ? ", encrypted_data_key text NOT NULL" : "";
        String key = ", UNIQUE identity (data_id, group_id, tenant_id";

        Map<String, String> tables = new TreeMap<>();
        tables.put(
                "config_info",
                id
                        + wideGroup
                        + ", "
                        + config
                        + dataKey
                        + ", c_desc varchar(256), c_use varchar(64), effect varchar(64),"
                        + " type varchar(64), c_schema text"
                        + key
                        + ")");
        tables.put(
                "config_info_aggr",
                id
                        + wideGroup
                        + " NOT NULL, "
                        + body
                        + "datum_id varchar(255) NOT NULL, gmt_modified datetime NOT NULL"
                        + key
                        + ", datum_id)");
        tables.put(
                "config_info_beta",
                id + group + config + dataKey + ", beta_ips varchar(1024)" + key + ")");
        tables.put(
                "config_info_tag",
                id + group + config + ", tag_id varchar(128) NOT NULL" + key + ", tag_id)");
        tables.put(
                "his_config_info",
                "nid bigint unsigned"
                        + serial
                        + "id bigint unsigned NOT NULL, op_type char(10), "
                        + group
                        + config
                        + dataKey);
        tables.put(
                "config_tags_relation",
                "nid bigint"
                        + serial
                        + names
                        + group
                        + "id bigint NOT NULL, tag_name varchar(128) NOT NULL, tag_type"
                        + " varchar(64), UNIQUE (id, tag_name, tag_type)");
        for (String owner : List.of("group", "tenant")) {
            StringBuilder columns = new StringBuilder("id bigint unsigned" + serial);
            columns.append(owner).append("_id varchar(128) NOT NULL DEFAULT '' UNIQUE, ");
            for (String counter :
                    "quota `usage` max_size max_aggr_count max_aggr_size max_history_count"
                            .split(" ", -1)) {
                columns.append(counter).append(" int unsigned NOT NULL DEFAULT 0, ");
            }
            tables.put(owner + "_capacity", columns + times);
        }
        tables.put(
                "tenant_info",
                id
                        + "kp varchar(128) NOT NULL, tenant_id varchar(128) DEFAULT '', tenant_name"
                        + " varchar(128) DEFAULT '', tenant_desc varchar(256), create_source"
                        + " varchar(32), gmt_create bigint NOT NULL, gmt_modified bigint NOT NULL,"
                        + " UNIQUE (kp, tenant_id)");

        StringBuilder script = new StringBuilder();
        tables.forEach(
                (name, columns) ->
                        script.append(
                                "CREATE TABLE %s (%s) COLLATE utf8_bin;\n"
                                        .formatted(name, columns)));
        return script + logins(release);
    }

    /** These tables take the database's default collation. */
    private static String logins(String release) {
        String always =
                """
                CREATE TABLE users (username varchar(50) PRIMARY KEY,
                  password varchar(500) NOT NULL, enabled boolean NOT NULL);
                CREATE TABLE roles (username varchar(50) NOT NULL, role varchar(50) NOT NULL);
                """;
        if (!since(release, "1.2.0")) {
            return always;
        }
        return always
                + """
                ALTER TABLE roles ADD UNIQUE (username, role);
                CREATE TABLE permissions (role varchar(50) NOT NULL, resource varchar(%d) NOT NULL,
                  action varchar(8) NOT NULL, UNIQUE (role, resource, action));
                """
                        .formatted(
                                since(release, "2.3.1")
                                        ? 128
                                        : since(release, "1.3.1") ? 255 : 512);
    }

    private static boolean since(String release, String first) {
        return MemberVersion.parse(release).orElseThrow().compareTo(NacosTables.version(first))
                >= 0;
    }

    /** A checksum of each table's rows, over the columns that it has in this schema. */
    public static Map<String, String> checksums(Connection connection, Schema schema)
            throws SQLException {
        Map<String, String> sums = new TreeMap<>();
        for (Map.Entry<String, Schema.Table> table : schema.tables().entrySet()) {
            List<String> columns = new ArrayList<>();
            new TreeMap<>(table.getValue().columns())
                    .keySet()
                    .forEach(name -> columns.add("IFNULL(HEX(`" + name + "`), 'null')"));
            try (Statement statement = connection.createStatement();
                    ResultSet row =
                            statement.executeQuery(
                                    "SELECT COUNT(*), SUM(CRC32(CONCAT_WS(',', %s))) FROM %s"
                                            .formatted(
                                                    String.join(", ", columns), table.getKey()))) {
                row.next();
                sums.put(table.getKey(), row.getString(1) + "/" + row.getString(2));
            }
        }
        return sums;
    }
}
