package dev.catamaran.tool.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Changes the default namespace at random, under the one tenant that each release uses, and
 * converts it between 2.5 and 3.3. Every release must show what the one before has left.
 */
final class ConversionSimulation {

    private final Statements sql;
    private final Random random;
    private String tenant = "";

    ConversionSimulation(Connection connection, long seed) {
        this.sql = new Statements(connection);
        this.random = new Random(seed);
    }

    void run() throws SQLException {
        for (int round = 0; round < 5; round++) {
            for (int change = random.nextInt(12); change > 0; change--) {
                change("d" + random.nextInt(5), "v" + random.nextInt(1_000));
            }
            List<Object> before = shown();
            ConfigConversion conversion = new ConfigConversion("2.5.5", "3.3.2", !tenant.isEmpty());
            // as after a kill, before the journal has noted the first time
            for (int times = 1 + random.nextInt(2); times > 0; times--) {
                conversion.applyTo(sql.connection());
            }
            String earlier = tenant;
            tenant = conversion.isReturn() ? "" : "public";
            assertThat(shown()).isEqualTo(before);
            assertThat(contents(earlier))
                    .as("for a server that is started by hand")
                    .isEqualTo(contents(tenant));
        }
    }

    private void change(String dataId, String value) throws SQLException {
        String key = " WHERE data_id = ? AND tenant_id = ?";
        if (random.nextInt(3) == 0) {
            sql.update("DELETE FROM config_info_gray" + key, dataId, tenant);
            if (random.nextBoolean()) {
                sql.update(
                        "INSERT INTO config_info_gray (data_id, group_id, tenant_id, gray_name,"
                            + " gray_rule, content, md5) VALUES (?, 'G', ?, 'beta', '{}', ?, ?)",
                        dataId,
                        tenant,
                        value,
                        value);
            }
            return;
        }
        sql.update(
                "INSERT INTO his_config_info (id, data_id, group_id, tenant_id, content) VALUES (0,"
                        + " ?, 'G', ?, ?)",
                dataId,
                tenant,
                value);
        sql.update("DELETE FROM config_tags_relation" + key, dataId, tenant);
        if (random.nextInt(3) == 0) {
            sql.update("DELETE FROM config_info" + key, dataId, tenant);
            return;
        }
        if (sql.update(
                        "UPDATE config_info SET content = ?, md5 = ?, src_user = ?" + key,
                        value,
                        value,
                        value,
                        dataId,
                        tenant)
                == 0) {
            sql.update(
                    "INSERT INTO config_info (data_id, group_id, tenant_id, content, md5) VALUES"
                            + " (?, 'G', ?, ?, ?)",
                    dataId,
                    tenant,
                    value,
                    value);
        }
        if (random.nextBoolean()) {
            sql.update(
                    "INSERT INTO config_tags_relation (id, tag_name, data_id, group_id, tenant_id)"
                            + " SELECT id, md5, data_id, group_id, tenant_id FROM config_info"
                            + key,
                    dataId,
                    tenant);
        }
    }

    private List<List<String>> contents(String of) throws SQLException {
        return sql.rows(
                "SELECT data_id, md5 FROM config_info WHERE tenant_id = ? ORDER BY data_id", of);
    }

    private List<Object> shown() throws SQLException {
        List<Object> shown = new ArrayList<>();
        for (String query :
                List.of(
                        "SELECT data_id, content, src_user FROM config_info WHERE tenant_id = ?"
                                + " ORDER BY data_id",
                        "SELECT data_id, content FROM config_info_gray WHERE tenant_id = ? ORDER BY"
                                + " data_id",
                        "SELECT data_id, content FROM his_config_info WHERE tenant_id = ? ORDER BY"
                                + " nid",
                        "SELECT c.data_id, t.tag_name FROM config_tags_relation t, config_info c"
                                + " WHERE c.id = t.id AND t.tenant_id = ? ORDER BY c.data_id")) {
            shown.add(sql.rows(query, tenant));
        }
        return shown;
    }
}
