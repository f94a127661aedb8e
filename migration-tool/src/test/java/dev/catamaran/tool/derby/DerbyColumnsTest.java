package dev.catamaran.tool.derby;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.schema.DatabaseSettings;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DerbyColumnsTest {
    @TempDir Path home;

    @Test
    void onlyTheCopiesThatFellBehindAfterARollbackAreDeleted() throws Exception {
        DerbyHomes.create(
                home,
                "ALTER TABLE config_info ADD md5 varchar(32)",
                "ALTER TABLE config_info ADD src_user varchar(128)",
                "ALTER TABLE his_config_info ADD tenant_id varchar(128) DEFAULT ''",
                "INSERT INTO his_config_info (data_id, group_id, op_type) VALUES ('deleted', 'G',"
                        + " 'D')",
                """
                INSERT INTO config_info (id, data_id, group_id, tenant_id, md5, src_user) VALUES
                  (1, 'same', 'G', '', 'a', NULL), (2, 'same', 'G', 'public', 'a', '%1$s'),
                  (3, 'changed', 'G', '', 'b', NULL), (4, 'changed', 'G', 'public', 'a', '%1$s'),
                  (5, 'deleted', 'G', 'public', 'a', '%1$s'), (6, 'own', 'G', 'public', 'a', 'ops'),
                  (7, 'newer', 'G', '', 'a', '%1$s'), (8, 'newer', 'G', 'public', 'b', 'ops')
                """
                        .formatted("nacos_namespace_migrate"));
        DerbyColumns.add(home.resolve(DatabaseSettings.DERBY_FOLDER));
        List<Long> left = new ArrayList<>();
        try (Connection derby = DerbyHomes.open(home);
                Statement statement = derby.createStatement();
                ResultSet rows =
                        statement.executeQuery(
                                "SELECT id FROM config_info WHERE md5 IS NOT NULL")) {
            while (rows.next()) {
                left.add(rows.getLong(1));
            }
        }
        DerbyHomes.stop(home);
        assertThat(left).containsExactlyInAnyOrder(1L, 2L, 3L, 6L, 7L, 8L);
    }
}
