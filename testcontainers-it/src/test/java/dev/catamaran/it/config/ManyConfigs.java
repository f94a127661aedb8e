package dev.catamaran.it.config;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Fills a source by SQL, and reads what a database holds without the tool's code. */
final class ManyConfigs {

    static final int NAMESPACES = 20;

    /** The address for which the betas are published. */
    static final String BETA_CLIENT = "127.0.0.7";

    private ManyConfigs() {}

    /**
     * Replaces all configs. Number {@code n} is {@code app-n.yaml} in namespace {@code ns-(n mod
     * 21)}, where 0 stands for the default namespace. All have Chinese text and CRLF; every 10th
     * has tags, every 100th a beta, and every 1,000th is 1 MB long.
     */
    static void seed(ConfigNacos source, int count, String group) throws SQLException {
        clear(source);
        source.execute(
                """
                INSERT INTO tenant_info
                  (kp, tenant_id, tenant_name, tenant_desc, create_source, gmt_create, gmt_modified)
                SELECT '1', CONCAT('ns-', seq), CONCAT('环境 ', seq), CONCAT('说明 ', seq), 'nacos', 1, 1
                FROM seq_1_to_%3$d;
                INSERT INTO config_info (tenant_id, group_id, data_id, content, type, c_desc, app_name)
                SELECT IF(seq MOD (%3$d + 1), CONCAT('ns-', seq MOD (%3$d + 1)), ''), '%2$s',
                  CONCAT('app-', seq, '.yaml'),
                  CONCAT(' # 配置 ', seq, '\\r\\nurl: a?b=1&c=2+3%%\\r\\n',
                    IF(seq MOD 1000, REPEAT('key: value\\r\\n', 10 + seq MOD 60), REPEAT('配置', 175000))),
                  ELT(1 + seq MOD 4, 'yaml', 'properties', 'json', NULL),
                  IF(seq MOD 3, CONCAT('描述 ', seq), NULL), IF(seq MOD 2, 'shop', '')
                FROM seq_1_to_%1$d;
                UPDATE config_info SET md5 = MD5(content);
                INSERT INTO config_tags_relation (id, tag_name, data_id, group_id, tenant_id)
                SELECT id, tag, data_id, group_id, tenant_id
                FROM config_info, (SELECT '核心' AS tag UNION SELECT 'db') tags
                WHERE data_id LIKE '%%0.yaml';
                INSERT INTO config_info_beta (tenant_id, group_id, data_id, app_name, content, beta_ips)
                SELECT tenant_id, group_id, data_id, app_name, CONCAT('灰度\\r\\n', data_id), '%4$s,127.0.0.8'
                FROM config_info WHERE data_id LIKE '%%00.yaml';
                """
                        .formatted(count, group, NAMESPACES, BETA_CLIENT));
    }

    /** Empties the tables of configs and namespaces that the database has. */
    static void clear(ConfigNacos nacos) throws SQLException {
        for (String table : column(nacos, "SHOW TABLES")) {
            if (table.contains("config") || table.equals("tenant_info")) {
                nacos.execute("TRUNCATE " + table);
            }
        }
    }

    /** Every config, beta and namespace with its fields, one line each, sorted. */
    static List<String> lines(ConfigNacos nacos, boolean hasGrayTable) throws SQLException {
        // 3.x calls the default namespace public, and keeps a copy of it under the empty id
        String tenant = nacos.isV3() ? "IF(tenant_id = 'public', '', tenant_id)" : "tenant_id";
        String own = nacos.isV3() ? "tenant_id <> ''" : "TRUE";
        String sql =
                """
                SELECT CONCAT_WS('|', 'config', %1$s, group_id, data_id, MD5(content), md5,
                  IFNULL(type, 'text'), IFNULL(c_desc, ''), app_name,
                  (SELECT GROUP_CONCAT(tag_name ORDER BY tag_name) FROM config_tags_relation r
                   WHERE r.id = c.id))
                FROM config_info c WHERE %2$s
                """;
        String betas =
                "SELECT CONCAT_WS('|', 'beta', %1$s, group_id, data_id, MD5(content), app_name, "
                        + (hasGrayTable
                                ? "JSON_VALUE(gray_rule, '$.expr')) FROM config_info_gray"
                                : "beta_ips) FROM config_info_beta")
                        + " WHERE %2$s";
        List<String> lines = column(nacos, sql.formatted(tenant, own));
        lines.addAll(column(nacos, betas.formatted(tenant, own)));
        lines.addAll(
                column(
                        nacos,
                        "SELECT CONCAT_WS('|', tenant_id, tenant_name, tenant_desc) FROM"
                                + " tenant_info"));
        lines.sort(null);
        return lines;
    }

    static int count(ConfigNacos nacos, String table) throws SQLException {
        return Integer.parseInt(column(nacos, "SELECT COUNT(*) FROM " + table).get(0));
    }

    static List<String> column(ConfigNacos nacos, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = nacos.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                values.add(row.getString(1));
            }
        }
        return values;
    }
}
