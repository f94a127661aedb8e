package dev.catamaran.tool.job;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.jdbc.MysqlUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A real database server, started from the packages of the system as a child process on a free port
 * of the loopback, with its data in a folder of the test.
 */
public final class DatabaseServer implements AutoCloseable {

    public static final String USER = "ops";
    public static final String PASSWORD = "correct horse";

    private static final String MYSQL_HOME = "TEST_MYSQL_HOME";

    /** Both start in 3 s here; a loaded machine takes longer. */
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private final Process process;
    private final String jdbcUrl;
    private final Path log;

    private DatabaseServer(Process process, String jdbcUrl, Path log) {
        this.process = process;
        this.jdbcUrl = jdbcUrl;
        this.log = log;
    }

    /** Empty, and said aloud, where PostgreSQL is not installed. */
    public static Optional<DatabaseServer> postgres(Path folder) throws Exception {
        Optional<Path> bin = newest(Path.of("/usr/lib/postgresql"));
        if (bin.isEmpty()) {
            return missing("postgresql");
        }
        Path data = owned(folder.resolve("data"), "postgres");
        Path password = folder.resolve("password");
        Files.writeString(password, PASSWORD);
        run(
                folder,
                "postgres",
                bin.get().resolve("initdb") + "",
                "-D",
                data + "",
                "-U",
                USER,
                "--auth=scram-sha-256",
                "--pwfile=" + password,
                "--no-sync",
                "-E",
                "UTF8");
        int port = freePort();
        return Optional.of(
                start(
                        folder,
                        "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                        as(
                                "postgres",
                                bin.get().resolve("postgres") + "",
                                "-D",
                                data + "",
                                "-p",
                                port + "",
                                "-h",
                                "127.0.0.1",
                                "-k",
                                data + "",
                                "-F")));
    }

    /** Empty, and said aloud, where MariaDB is not installed. */
    public static Optional<DatabaseServer> mariadb(Path folder) throws Exception {
        Path daemon = Path.of("/usr/sbin/mariadbd");
        if (!Files.isExecutable(daemon)) {
            return missing("mariadb-server");
        }
        Path data = owned(folder.resolve("data"), "mysql");
        // a starting MariaDB deletes all temporary tables in its tmpdir, also another server's
        String temporary = "--tmpdir=" + owned(folder.resolve("tmp"), "mysql");
        run(
                folder,
                "mysql",
                "/usr/bin/mariadb-install-db",
                "--no-defaults",
                temporary,
                "--datadir=" + data,
                "--skip-test-db",
                "--auth-root-authentication-method=normal");
        Path script = initScript(folder);
        int port = freePort();
        return Optional.of(
                start(
                        folder,
                        "jdbc:mariadb://127.0.0.1:" + port + "/journal",
                        as(
                                "mysql",
                                daemon + "",
                                "--no-defaults",
                                temporary,
                                "--datadir=" + data,
                                "--port=" + port,
                                "--bind-address=127.0.0.1",
                                "--skip-name-resolve",
                                "--socket=" + data.resolve("s"),
                                "--pid-file=" + data.resolve("p"),
                                "--skip-ssl",
                                "--init-file=" + script)));
    }

    /**
     * MySQL 8 with its default login and a certificate of its own, whose CA is {@code data/ca.pem}.
     * Empty, and said aloud, unless {@code TEST_MYSQL_HOME} names its home.
     */
    public static Optional<DatabaseServer> mysql8(Path folder) throws Exception {
        Path daemon = Path.of(System.getenv().getOrDefault(MYSQL_HOME, ""), "bin", "mysqld");
        if (!Files.isExecutable(daemon)) {
            return missing("a MySQL 8 in the folder " + MYSQL_HOME);
        }
        List<String> common =
                List.of(
                        daemon.toString(),
                        "--no-defaults",
                        "--user=" + System.getProperty("user.name"),
                        "--datadir=" + Files.createDirectories(folder).resolve("data"),
                        "--tmpdir=" + folder,
                        "--innodb-redo-log-capacity=8M",
                        "--innodb-flush-method=nosync",
                        "--innodb-doublewrite=OFF",
                        "--performance-schema=OFF",
                        "--skip-log-bin");
        run(
                folder,
                "root",
                Stream.concat(common.stream(), Stream.of("--initialize-insecure"))
                        .toArray(String[]::new));
        int port = freePort();
        List<String> command = new ArrayList<>(common);
        command.addAll(
                List.of(
                        "--port=" + port,
                        "--bind-address=127.0.0.1",
                        "--skip-name-resolve",
                        "--mysqlx=OFF",
                        "--socket=s",
                        "--init-file=" + initScript(folder)));
        return Optional.of(start(folder, "jdbc:mysql://127.0.0.1:" + port + "/journal", command));
    }

    private static Path initScript(Path folder) throws IOException {
        return Files.writeString(
                folder.resolve("init.sql"),
                """
                CREATE DATABASE IF NOT EXISTS journal;
                CREATE USER IF NOT EXISTS '%s'@'127.0.0.1' IDENTIFIED BY '%s';
                GRANT ALL ON *.* TO '%s'@'127.0.0.1' WITH GRANT OPTION;
                """
                        .formatted(USER, PASSWORD, USER));
    }

    private static Optional<DatabaseServer> missing(String what) {
        if (Boolean.getBoolean("require.programs")) {
            throw new AssertionError("this test needs " + what);
        }
        System.err.println("SKIPPED: this test needs " + what);
        return Optional.empty();
    }

    private static Optional<Path> newest(Path versions) throws IOException {
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(versions)) {
            return all.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .max(Path::compareTo);
        }
    }

    /** These servers refuse to run as root, so root runs them as the user of their package. */
    private static List<String> as(String user, String... command) {
        List<String> whole = new ArrayList<>();
        if (isRoot()) {
            whole.addAll(
                    List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups"));
        }
        whole.addAll(List.of(command));
        return whole;
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static Path owned(Path data, String user) throws Exception {
        Files.createDirectories(data);
        if (isRoot()) {
            Path parent = requireNonNull(data.getParent());
            parent.toFile().setExecutable(true, false);
            parent.toFile().setReadable(true, false);
            run(parent, "root", "chown", user + ":" + user, data.toString());
        }
        return data;
    }

    private static void run(Path folder, String user, String... command) throws Exception {
        Path log = folder.resolve("prepare.log");
        Process process =
                new ProcessBuilder(user.equals("root") ? List.of(command) : as(user, command))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        if (!process.waitFor(START_LIMIT.toSeconds(), TimeUnit.SECONDS)
                || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + ":\n" + Files.readString(log));
        }
    }

    private static DatabaseServer start(Path folder, String url, List<String> command)
            throws IOException {
        Path log = folder.resolve("server.log");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        DatabaseServer server = new DatabaseServer(process, url, log);
        try {
            Awaitility.await().atMost(START_LIMIT).until(server::answers);
        } catch (RuntimeException e) {
            server.close();
            throw new IOException("did not start:\n" + Files.readString(log), e);
        }
        return server;
    }

    private boolean answers() {
        if (!process.isAlive()) {
            throw new IllegalStateException("the server has ended, see " + log);
        }
        try (Connection connection = connect(jdbcUrl)) {
            return !connection.isClosed();
        } catch (SQLException e) {
            return false;
        }
    }

    public String url() {
        return jdbcUrl;
    }

    /** Connects as {@link #USER}, who has all rights. MySQL and MariaDB take whole scripts. */
    public static Connection connect(String url) throws SQLException {
        return url.startsWith("jdbc:postgresql:")
                ? DriverManager.getConnection(url, USER, PASSWORD)
                : MysqlUrl.parse(url).with("allowMultiQueries", "true").open(USER, PASSWORD);
    }

    /** Runs statements in the database of {@link #url}. */
    public void execute(String sql) throws SQLException {
        try (Connection connection = connect(jdbcUrl);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Creates an empty database and returns its URL. */
    public String createDatabase(String name) throws SQLException {
        execute("CREATE DATABASE " + name);
        return jdbcUrl.substring(0, jdbcUrl.lastIndexOf('/') + 1) + name;
    }

    JournalPlace place() {
        return JournalPlace.url(jdbcUrl, USER, PASSWORD).orElseThrow();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** The data is thrown away, so the server need not end in good order. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().orTimeout(20, TimeUnit.SECONDS).join();
    }

    public static void closeIfStarted(@Nullable DatabaseServer server) {
        if (server != null) {
            server.close();
        }
    }
}
