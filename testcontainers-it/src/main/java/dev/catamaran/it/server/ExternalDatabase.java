package dev.catamaran.it.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands for the external database that a cluster has in production; each server has its own. */
final class ExternalDatabase {

    /** Below a home; an image has only {@code data} and {@code logs} mounted. */
    private static final String FOLDER = "data/external-database";

    private ExternalDatabase() {}

    /** The settings of a server for the Derby database of this name; none has a blank in it. */
    static Map<String, String> settings(String database) {
        return Map.of(
                "spring.datasource.platform", "derby",
                "spring.sql.init.platform", "derby",
                "db.num", "1",
                "db.url.0", "jdbc:derby:" + database,
                "db.user.0", "nacos",
                "db.password.0", "nacos",
                "db.pool.config.driverClassName", "org.apache.derby.jdbc.EmbeddedDriver",
                "db.pool.config.connectionTestQuery", "VALUES(1)");
    }

    /**
     * Makes one with the tables of this server in a home, and returns the settings by which an
     * image finds it there.
     */
    static Map<String, String> forImage(NacosServer server, Path home) throws IOException {
        Path folder = home.resolve(FOLDER);
        // the server before may have had other tables, and no suite keeps a configuration
        Workspace.remove(folder);
        DatabaseSchema.copy(server.fetch(), Files.createDirectories(folder));
        Commands.run(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dderby.system.durability=test",
                "-Dderby.system.home=" + folder,
                "-cp",
                Stream.concat(Stream.of(server.launcher()), server.fetch().stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)),
                "dev.catamaran.it.launcher.OpenedDatabase",
                "nacos",
                folder.resolve("derby-schema.sql").toString());
        return settings(ImageServer.HOME + "/" + FOLDER + "/nacos");
    }
}
