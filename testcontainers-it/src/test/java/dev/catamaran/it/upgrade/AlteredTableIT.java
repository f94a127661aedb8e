package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.tool.schema.NacosDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control of a publish that fails beside {@code schema apply}. Nacos reads and then updates a
 * config in one transaction, and MySQL ends that transaction if an ALTER asks for the table between
 * the two. Catamaran takes no part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class AlteredTableIT {

    /** MySQL rebuilds a table after 64 instant changes, which has faults of its own. */
    private static final int MAX_ALTERS = 60;

    @Test
    void aPlainAlterCanFailAPublish() throws Exception {
        List<SuppliedNacos> supplied = SuppliedNacos.given(1);
        assumeFalse(supplied.isEmpty(), "needs a supplied Nacos 1.x");
        assumeTrue(
                Boolean.getBoolean("require.programs") || MariaDb.hasMysql8(),
                "MySQL 8 is not installed");
        try (MariaDb database = MariaDb.startMysql8()) {
            SuppliedServer nacos = supplied.get(0).on(database);
            Map<String, String> settings = nacos.settings();
            try (ServerCluster cluster = ClusterPlan.of(nacos, 1).standalone().prepare();
                    Connection connection =
                            NacosDatabase.of(
                                            settings.get("db.url.0"),
                                            settings.get("db.user"),
                                            settings.get("db.password"))
                                    .connect();
                    Statement sql = connection.createStatement()) {
                cluster.start();
                cluster.awaitUp();
                ServerNode server = cluster.node(0);
                assertThat(publish(server)).isEqualTo("true");
                AtomicBoolean ended = new AtomicBoolean();
                FutureTask<String> lastAnswer =
                        new FutureTask<>(() -> publishUntilOneFails(server, ended));
                new Thread(lastAnswer).start();

                int alters = 0;
                try {
                    while (alters < MAX_ALTERS && !lastAnswer.isDone()) {
                        sql.execute("ALTER TABLE config_info ADD COLUMN added" + alters + " INT");
                        alters++;
                    }
                } finally {
                    ended.set(true);
                }

                System.out.printf("ran %d ALTER statements%n", alters);
                assertThat(lastAnswer.get()).contains("Deadlock found");
            }
        }
    }

    private static String publishUntilOneFails(ServerNode server, AtomicBoolean ended)
            throws IOException {
        String answer;
        do {
            answer = publish(server);
        } while (answer.equals("true") && !ended.get());
        return answer;
    }

    private static String publish(ServerNode server) throws IOException {
        Map<String, String> config = Map.of("dataId", "app", "group", "G", "content", "value");
        return server.api().send("POST", "/v1/cs/configs", config).text();
    }
}
