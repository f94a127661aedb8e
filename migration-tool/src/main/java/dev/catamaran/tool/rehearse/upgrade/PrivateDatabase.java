package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.jdbc.MysqlUrl;
import dev.catamaran.tool.model.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A MariaDB for one rehearsal: the installed programs, on new data and a free loopback port. */
record PrivateDatabase(String url, String password) {

    static final String USER = "nacos";

    private static final int START_SECONDS = 180;

    /** The programs of MariaDB. */
    record Programs(Path installer, Path server) {

        static Programs find(String path) throws Refusal {
            Optional<Path> installer = find(path, "mariadb-install-db");
            Optional<Path> server = find(path, "mariadbd");
            if (installer.isEmpty() || server.isEmpty()) {
                throw new Refusal(
                        "a Nacos cluster needs a database, and the rehearsal never uses yours. It"
                                + " starts a MariaDB of its own, but mariadbd is not on the PATH."
                                + " Install MariaDB 10.5 or later (Debian: apt-get install"
                                + " mariadb-server).");
            }
            return new Programs(installer.get(), server.get());
        }

        private static Optional<Path> find(String path, String program) {
            return Stream.of((path + ":/usr/sbin:/usr/libexec").split(":", -1))
                    .map(folder -> Path.of(folder, program).toAbsolutePath())
                    .filter(Files::isExecutable)
                    .findFirst();
        }
    }

    /** Starts it in a new folder, with the tables of a schema file. */
    static PrivateDatabase start(Programs programs, Processes processes, Path folder, Path schema)
            throws IOException, InterruptedException {
        // without --no-defaults it would open the machine's own data and socket
        List<String> common =
                List.of(
                        "--no-defaults",
                        "--datadir=" + folder.resolve("data"),
                        // at its start it deletes all temporary tables there, also another server's
                        "--tmpdir=" + folder,
                        "--user=" + System.getProperty("user.name"),
                        "--innodb-log-file-size=8M");
        Process installer =
                processes.start(
                        "database",
                        command(programs.installer(), common, "--skip-test-db"),
                        folder);
        if (!installer.waitFor(START_SECONDS, TimeUnit.SECONDS) || installer.exitValue() != 0) {
            throw failed(folder, "its installer failed");
        }
        String password = UUID.randomUUID().toString();
        Path init =
                Files.writeString(
                        folder.resolve("init.sql"),
"""
CREATE DATABASE nacos CHARACTER SET utf8mb4;
GRANT ALL ON nacos.* TO '%s'@'%s' IDENTIFIED BY '%s';
"""
                                .formatted(USER, Servers.HOST, password));
        int port = freePort();
        Process server =
                processes.start(
                        "database",
                        command(
                                programs.server(),
                                common,
                                "--port=" + port,
                                "--bind-address=" + Servers.HOST,
                                "--skip-name-resolve",
                                "--default-time-zone=+00:00",
                                "--socket=socket",
                                "--init-file=" + init),
                        folder);
        String url =
                "jdbc:mysql://%s:%d/nacos?characterEncoding=utf8&useSSL=false"
                        .formatted(Servers.HOST, port);
        PrivateDatabase database = new PrivateDatabase(url, password);
        try (Connection connection = database.await(server);
                Statement statement = connection.createStatement()) {
            statement.execute(SavedText.decode(Files.readAllBytes(schema)));
        } catch (SQLException e) {
            throw failed(folder, String.valueOf(e.getMessage()));
        }
        return database;
    }

    private Connection await(Process server) throws SQLException, InterruptedException {
        for (int second = 0; ; second++) {
            try {
                return MysqlUrl.parse(url).with("allowMultiQueries", "true").open(USER, password);
            } catch (SQLException notYet) {
                if (second == START_SECONDS || server.waitFor(1, TimeUnit.SECONDS)) {
                    throw notYet;
                }
            }
        }
    }

    private static List<String> command(Path program, List<String> common, String... more) {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(common);
        command.addAll(List.of(more));
        return command;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static IOException failed(Path folder, String why) {
        return new IOException(
                "the rehearsal's MariaDB did not start: %s. See %s"
                        .formatted(why, folder.resolve("logs/console.log")));
    }
}
