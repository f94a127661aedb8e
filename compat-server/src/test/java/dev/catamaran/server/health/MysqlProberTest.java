package dev.catamaran.server.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.health.Evidence.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a real MariaDB, where it is installed; it runs on a free port of the loopback. */
@Tag("slow")
class MysqlProberTest {

    private static final Path DAEMON = Path.of("/usr/sbin/mariadbd");
    private static final String READ_ONLY = "show global variables where variable_name='read_only'";

    @TempDir Path data;

    @Test
    void goesByTheLoginAndTheStatement() throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs") || Files.isExecutable(DAEMON),
                "MariaDB is not installed");
        Path script = data.resolve("init.sql");
        Files.writeString(script, "CREATE USER 'check'@'127.0.0.1' IDENTIFIED BY 'a b&c=d';");
        int port = freePort();
        Process server = start(script, port);
        try {
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> ask(port, "a b&c=d", "select 1").verdict() == Verdict.GOOD);

            assertThat(ask(port, "a b&c=d", READ_ONLY).verdict()).isEqualTo(Verdict.GOOD);
            assertThat(ask(port, "a b&c=d", "select nothing").verdict()).isEqualTo(Verdict.DEAD);
            Evidence refused = ask(port, "s3cret", "select 1");
            assertThat(refused.verdict()).isEqualTo(Verdict.DEAD);
            assertThat(refused.because()).contains("check").doesNotContain("s3cret");
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("full")
    void speaksTlsToAMySql8ThatRequiresItAndKeepsItsConnection() throws Exception {
        String home = System.getenv("TEST_MYSQL_HOME");
        assumeTrue(
                Boolean.getBoolean("require.programs") || home != null,
                "TEST_MYSQL_HOME is not set");
        String daemon = home + "/bin/mysqld";
        String user = "--user=" + System.getProperty("user.name");
        String tables = "--datadir=" + data.resolve("tables");
        Path script =
                Files.writeString(
                        data.resolve("init.sql"),
                        "CREATE USER 'check'@'127.0.0.1' IDENTIFIED BY 'pw';");
        assertThat(begin(daemon, "--no-defaults", "--initialize-insecure", tables, user).waitFor())
                .isZero();
        int port = freePort();
        Process server =
                begin(
                        daemon,
                        "--no-defaults",
                        tables,
                        user,
                        "--port=" + port,
                        "--bind-address=127.0.0.1",
                        "--mysqlx=OFF",
                        "--socket=" + data.resolve("s"),
                        "--require-secure-transport=ON",
                        "--init-file=" + script);
        try (MysqlProber prober = new MysqlProber(Runnable::run)) {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> ask(port, "pw", READ_ONLY).verdict() == Verdict.GOOD);
            assertThat(ask(port, "wrong", "select 1").because()).contains("Access denied");

            InstanceKey key = new InstanceKey(ServiceKey.of("", "", "db"), "127.0.0.1", port, "");
            CheckTarget target =
                    new CheckTarget(key, new HealthChecker.Mysql("check", "pw", "select 1"), port);
            assertThat(prober.probe(target, InetAddress.getLoopbackAddress()).get().verdict())
                    .isEqualTo(Verdict.GOOD);
            try (Connection other =
                            MysqlConnections.open(target, InetAddress.getLoopbackAddress());
                    Statement statement = other.createStatement()) {
                long kept;
                try (ResultSet rows =
                        statement.executeQuery(
                                "select max(id) from information_schema.processlist where id <>"
                                        + " connection_id()")) {
                    assertThat(rows.next()).isTrue();
                    kept = rows.getLong(1);
                }
                assertThat(kept).as("the connection of the first check").isPositive();
                statement.execute("kill " + kept);
            }
            assertThat(prober.probe(target, InetAddress.getLoopbackAddress()).get().verdict())
                    .as("after the database closed it")
                    .isEqualTo(Verdict.GOOD);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private static Evidence ask(int port, String password, String statement) throws Exception {
        InstanceKey key = new InstanceKey(ServiceKey.of("", "", "db"), "127.0.0.1", port, "");
        HealthChecker checker = new HealthChecker.Mysql("check", password, statement);
        try (MysqlProber prober = new MysqlProber(Runnable::run)) {
            return prober.probe(
                            new CheckTarget(key, checker, port), InetAddress.getLoopbackAddress())
                    .get(10, TimeUnit.SECONDS);
        }
    }

    private Process start(Path script, int port) throws Exception {
        Path tables = data.resolve("tables");
        Files.createDirectory(tables);
        String user = "--user=" + System.getProperty("user.name");
        Process install =
                begin(
                        "/usr/bin/mariadb-install-db",
                        "--no-defaults",
                        "--skip-test-db",
                        "--datadir=" + tables,
                        user);
        assertThat(install.waitFor()).as("mariadb-install-db").isZero();
        return begin(
                DAEMON.toString(),
                "--no-defaults",
                "--datadir=" + tables,
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--socket=" + tables.resolve("s"),
                "--init-file=" + script,
                user);
    }

    private Process begin(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        // a starting server deletes all temporary tables in this folder, also another server's
        builder.environment().put("TMPDIR", data.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(data.resolve("log").toFile())
                .start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
