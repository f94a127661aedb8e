package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InSuite(Suite.SERVERS_UNDER_TEST)
@Tag("full")
class Mysql8IT {

    @Test
    void theHarnessStartsMysql8AndCreatesADatabase() throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs") || MariaDb.hasMysql8(),
                "MySQL 8 is not installed");
        try (MariaDb database = MariaDb.startMysql8()) {
            assertThat(database.create("nacos_a", "CREATE TABLE a (n INT)").get("db.url.0"))
                    .contains("/nacos_a?");
            try (Connection connection = database.connect("nacos_a")) {
                assertThat(connection.getMetaData().getDatabaseProductName()).isEqualTo("MySQL");
            }
        }
    }
}
