package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.NacosServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.zip.ZipFile;
import org.apache.derby.drda.NetworkServerControl;

/** A database server inside the test, so that a cluster needs no installed one. */
final class SharedDerby implements AutoCloseable {
    private static final String DATABASE = "memory:cluster";
    private static final String USER = "nacos";

    /** An object exists already, or a row does. */
    private static final Set<String> DUPLICATES = Set.of("X0Y32", "23505");

    private final int port;
    private final NetworkServerControl server;

    /** Starts with the tables of all these releases; the first one to define a table counts. */
    SharedDerby(NacosServer... releases) throws Exception {
        // Derby would otherwise write derby.log into the module
        System.setProperty("derby.stream.error.field", "java.lang.System.out");
        try (Connection database =
                DriverManager.getConnection(
                        "jdbc:derby:" + DATABASE + ";create=true", USER, USER)) {
            for (NacosServer release : releases) {
                addTables(database, schemaOf(release));
            }
        }
        port = URI.create("//" + Addresses.free(1).get(0)).getPort();
        server = new NetworkServerControl(InetAddress.getLoopbackAddress(), port);
        server.start(null);
        await("the database server").ignoreExceptions().untilAsserted(server::ping);
    }

    private static String schemaOf(NacosServer release) throws IOException {
        Path config =
                release.fetch().stream()
                        .filter(jar -> jar.getFileName().toString().startsWith("nacos-config-"))
                        .findFirst()
                        .orElseThrow();
        try (ZipFile jar = new ZipFile(config.toFile());
                InputStream in = jar.getInputStream(jar.getEntry("META-INF/derby-schema.sql"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static void addTables(Connection database, String schema) throws SQLException {
        for (String sql : schema.replaceAll("(?s)/\\*.*?\\*/|(?m)--[^\n]*$", "").split(";", -1)) {
            try (Statement statement = database.createStatement()) {
                if (sql.strip().startsWith("CREATE ")) {
                    statement.execute(sql);
                }
            } catch (SQLException e) {
                if (!DUPLICATES.contains(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }

    NacosServer usedBy(NacosServer nacos) {
        return nacos.withExternalDatabase()
                .setting("db.url.0", "jdbc:derby://127.0.0.1:%d/%s".formatted(port, DATABASE))
                .setting("db.pool.config.driverClassName", "org.apache.derby.jdbc.ClientDriver");
    }

    @Override
    public void close() throws IOException {
        try {
            server.shutdown();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
