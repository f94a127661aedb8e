package dev.catamaran.tool.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.job.DatabaseServer;
import dev.catamaran.tool.schema.ReleasedSchemas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From an old schema to a written home, on MariaDB. */
@Tag("slow")
class CompanionDatabaseTest {

    @TempDir Path folder;

    @Test
    void printsTheDdlAfterWhichOldAndNewServersCanWrite() throws Exception {
        Optional<DatabaseServer> started = DatabaseServer.mariadb(folder);
        assumeTrue(started.isPresent(), "MariaDB is not installed");
        try (DatabaseServer server = started.get();
                Connection connection =
                        DriverManager.getConnection(
                                server.url(), DatabaseServer.USER, DatabaseServer.PASSWORD);
                Statement sql = connection.createStatement()) {
            Path home =
                    CompanionFiles.home(
                            folder,
                            "db.url.0=%s?characterEncoding=utf8&serverTimezone=UTC\ndb.user=%s\ndb.password=%s"
                                    .formatted(
                                            server.url().replace("mariadb", "mysql"),
                                            DatabaseServer.USER,
                                            DatabaseServer.PASSWORD));
            assertThat(prepare(home, "2.5.1").problems())
                    .singleElement()
                    .asString()
                    .contains("no table config_info");

            server.execute(ReleasedSchemas.of("1.1.4"));
            sql.execute(
                    "ALTER TABLE config_info ADD owner int NOT NULL, ADD encrypted_data_key text"
                            + " NOT NULL, DROP KEY identity");
            assertThat(String.join("\n", prepare(home, "2.5.1").problems()))
                    .contains("no unique key", "config_info.owner is NOT NULL");
            sql.execute(
                    "ALTER TABLE config_info ALTER owner SET DEFAULT 0, ADD UNIQUE (tenant_id,"
                            + " data_id, group_id)");

            assertThat(prepare(home, "2.3.2").ddl())
                    .isNotEmpty()
                    .noneMatch(ddl -> ddl.contains("gray"));
            Companion refused = prepare(home, "2.5.1");
            assertThat(refused.ready()).isFalse();
            assertThat(Path.of(refused.home())).doesNotExist();
            for (String ddl : refused.ddl()) {
                sql.execute(ddl);
            }

            // an old server names none of the added columns
            sql.execute(
                    "INSERT INTO config_info (data_id, content, src_ip) VALUES ('a', '',"
                            + " '2001:db8:1234:5678:9abc:def0:1234:5678')");
            sql.execute(
                    "INSERT INTO his_config_info (id, data_id, group_id, content) VALUES (1, 'a',"
                            + " 'g', '')");
            sql.execute(
                    "INSERT INTO config_info_gray (data_id, group_id, gray_name, gray_rule,"
                            + " content) VALUES ('a', 'g', 'beta', '', ''), ('A', 'g', 'beta', '',"
                            + " '')");
            try (ResultSet history =
                    sql.executeQuery(
                            "SELECT publish_type, encrypted_data_key, gray_name, ext_info FROM"
                                    + " his_config_info")) {
                assertThat(history.next()).isTrue();
                assertThat(history.getString(1)).isEqualTo("formal");
            }
            Companion companion = prepare(home, "2.5.1");
            assertWritten(companion);
            assertThat(prepare(home, "2.5.1")).isEqualTo(companion);

            sql.execute("DROP TABLE config_info_aggr");
            assertThat(prepare(home, "2.5.1").ready()).isTrue();
            assertThat(prepare(home, "2.3.2").problems())
                    .singleElement()
                    .asString()
                    .contains("config_info_aggr is missing");
        }
    }

    private static void assertWritten(Companion companion) throws Exception {
        assertThat(companion.problems()).isEmpty();
        // 8858 would share a gRPC port with the member at 8857
        assertThat(companion.upstream()).isEqualTo("http://127.0.0.1:8859/nacos");
        assertThat(companion.command())
                .contains("-Dnacos.functionMode=config")
                .noneMatch(argument -> argument.contains(DatabaseServer.PASSWORD));
        Path settings = Path.of(companion.home(), "conf", "application.properties");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
                .isEqualTo("rw-------");
        assertThat(NacosProperties.parse(Files.readAllBytes(settings)))
                .containsEntry("db.password.0", DatabaseServer.PASSWORD)
                .containsEntry("server.tomcat.max-connections", "100000")
                .containsEntry("server.port", "8859");
        assertThat(settings.resolveSibling("cluster.conf")).hasContent("127.0.0.1:8859");
    }

    private Companion prepare(Path home, String version) throws Exception {
        return Companion.prepare(
                new Companion.Request(
                        CompanionFiles.distribution(folder, version),
                        home,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        "java",
                        false),
                Map.of());
    }
}
