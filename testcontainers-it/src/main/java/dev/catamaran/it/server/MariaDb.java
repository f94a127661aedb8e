package dev.catamaran.it.server;

import java.io.File;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The database that the servers of a supplied distribution share: the installed MariaDB, or MySQL
 * 8, run as a child process on a free loopback port. Its data is removed when it is closed.
 */
public final class MariaDb implements AutoCloseable {

    private static final String USER = "nacos";
    private static final String MYSQL_HOME = "TEST_MYSQL_HOME";
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final int TAIL_LINES = 20;

    private final Workspace workspace;
    private final ServerProcess process;
    private final int port;
    private final String password;
    private final Set<String> databases = new HashSet<>();

    private MariaDb(Workspace workspace, ServerProcess process, int port, String password) {
        this.workspace = workspace;
        this.process = process;
        this.port = port;
        this.password = password;
    }

    /**
     * Starts an empty server and waits until it answers.
     *
     * @throws IOException if MariaDB is not installed or does not start
     */
    public static MariaDb start() throws IOException {
        String installer = program("mariadb-install-db");
        String daemon = program("mariadbd");
        Workspace workspace = Workspace.open();
        Path folder = workspace.folder();
        String data = "--datadir=" + folder.resolve("data");
        // MariaDB runs as root only when it is told to
        String user = "--user=" + System.getProperty("user.name");
        String smallLog = "--innodb-log-file-size=8M";
        // a starting MariaDB deletes all temporary tables in its tmpdir, also another server's
        String temporary = "--tmpdir=" + folder;
        Commands.run(installer, "--no-defaults", data, temporary, user, smallLog, "--skip-test-db");

        return serve(workspace, List.of(daemon, "--no-defaults", data, temporary, user, smallLog));
    }

    /** Whether {@link #start} finds its programs. */
    public static boolean isInstalled() {
        return find("mariadb-install-db").isPresent() && find("mariadbd").isPresent();
    }

    /** Whether the variable {@value #MYSQL_HOME} names the home of a MySQL 8. */
    public static boolean hasMysql8() {
        return Files.isExecutable(mysqld());
    }

    private static Path mysqld() {
        return Path.of(System.getenv().getOrDefault(MYSQL_HOME, ""), "bin", "mysqld");
    }

    /**
     * Starts an empty MySQL 8 instead, with its default login and TLS.
     *
     * @throws IOException unless {@link #hasMysql8}, or if it does not start
     */
    public static MariaDb startMysql8() throws IOException {
        if (!hasMysql8()) {
            throw new IOException("set " + MYSQL_HOME + " to the folder that holds bin/mysqld");
        }
        Workspace workspace = Workspace.open();
        List<String> common =
                List.of(
                        mysqld().toString(),
                        "--no-defaults",
                        "--datadir=" + workspace.folder().resolve("data"),
                        "--tmpdir=" + workspace.folder(),
                        "--user=" + System.getProperty("user.name"),
                        "--innodb-redo-log-capacity=8M",
                        "--innodb-flush-method=nosync",
                        "--innodb-doublewrite=OFF",
                        "--performance-schema=OFF",
                        "--skip-log-bin",
                        "--loose-mysqlx=OFF");
        Commands.run(
                Stream.concat(common.stream(), Stream.of("--initialize-insecure"))
                        .toArray(String[]::new));
        return serve(workspace, common);
    }

    private static MariaDb serve(Workspace workspace, List<String> daemon) throws IOException {
        Path folder = workspace.folder();
        String password = UUID.randomUUID().toString();
        Path init = folder.resolve("init.sql");
        Files.writeString(
                init,
                """
                CREATE USER '%s'@'127.0.0.1' IDENTIFIED BY '%s';
                GRANT ALL ON `nacos%%`.* TO '%s'@'127.0.0.1';
                """
                        .formatted(USER, password, USER));
        int port = freePort();
        List<String> command = new ArrayList<>(daemon);
        command.addAll(
                List.of(
                        "--port=" + port,
                        "--bind-address=127.0.0.1",
                        "--skip-name-resolve",
                        // the zone of the JDBC URL: Nacos 1.x stamps rows itself, 2.4 on with NOW()
                        "--default-time-zone=+00:00",
                        // relative to the data folder: the path of a socket has a short limit
                        "--socket=socket",
                        "--innodb-flush-log-at-trx-commit=0",
                        "--init-file=" + init));
        Path log = folder.resolve("mariadb.log");
        ServerProcess process =
                ServerProcess.start(ChildCommand.endingWithThisJvm(command), Map.of(), folder, log);
        MariaDb started = new MariaDb(workspace, process, port, password);
        if (!started.awaitAnswer()) {
            String tail = TextTail.of(log, TAIL_LINES);
            started.close();
            throw new IOException("the database did not start:\n" + tail);
        }
        return started;
    }

    private static Optional<Path> find(String name) {
        String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        return Stream.of(path.split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static String program(String name) throws IOException {
        return find(name)
                .orElseThrow(
                        () ->
                                new IOException(
                                        "a supplied Nacos needs MariaDB, and "
                                                + name
                                                + " is not on the PATH; install it (Debian:"
                                                + " apt-get install mariadb-server)"))
                .toString();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean awaitAnswer() {
        try {
            Awaitility.await()
                    .atMost(START_LIMIT)
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .until(() -> !process.isAlive() || answers());
            return process.isAlive();
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    private boolean answers() throws SQLException {
        try (Connection connection = connect()) {
            return !connection.isClosed();
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:"
                        + port
                        + "/?allowMultiQueries=true&allowPublicKeyRetrieval=true",
                USER,
                password);
    }

    /**
     * Creates a database unless it exists, and returns the settings by which Nacos uses it: {@code
     * db.url.0}, {@code db.user}, {@code db.password} and others.
     *
     * @param name begins with {@code nacos}
     * @param schema statements to run in it; may be empty
     */
    public Map<String, String> create(String name, String schema) throws IOException {
        if (!databases.contains(name)) {
            try (Connection connection = connect();
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE DATABASE " + name + " CHARACTER SET utf8");
                connection.setCatalog(name);
                if (!schema.isBlank()) {
                    statement.execute(schema);
                }
            } catch (SQLException e) {
                throw new IOException("cannot create the tables of " + name + ": " + e, e);
            }
            databases.add(name);
        }
        String url =
                "jdbc:mysql://127.0.0.1:%d/%s?characterEncoding=utf8&useSSL=false&allowPublicKeyRetrieval=true&serverTimezone=UTC"
                        .formatted(port, name);
        return Map.of(
                "spring.datasource.platform",
                "mysql",
                "spring.sql.init.platform",
                "mysql",
                "db.num",
                "1",
                "db.url.0",
                url,
                "db.user",
                USER,
                "db.password",
                password);
    }

    /** Connects to a database that exists. A statement may be a whole script. */
    public Connection connect(String name) throws SQLException {
        Connection connection = connect();
        connection.setCatalog(name);
        return connection;
    }

    /** Runs statements in a database that exists. */
    public void execute(String name, String sql) throws IOException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            connection.setCatalog(name);
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IOException("cannot run " + sql + " in " + name + ": " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        process.kill();
        workspace.close();
    }
}
