package dev.catamaran.tool.derby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.job.DatabaseServer;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.ReleasedSchemas;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.TestDatabase;
import dev.catamaran.tool.schema.VersionSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports into MariaDB; {@link Mysql8ImportTest} does the same with MySQL 8. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DerbyImportTest {

    private static final String NO_EMOJI = "UPDATE config_info SET content = 'plain'";

    private DatabaseServer server;

    Optional<DatabaseServer> start(Path folder) throws Exception {
        return DatabaseServer.mariadb(folder);
    }

    @BeforeAll
    void startServer(@TempDir Path folder) throws Exception {
        Optional<DatabaseServer> started = start(folder);
        assumeTrue(started.isPresent(), "the database server is not installed");
        server = started.get();
        server.execute("SET GLOBAL time_zone = '+01:00'");
    }

    @AfterAll
    void stopServer() {
        DatabaseServer.closeIfStarted(server);
    }

    @Test
    void fillsAnEmptyDatabaseWithAllRowsOrNone(@TempDir Path folder) throws Exception {
        Path home = DerbyHomes.create(folder.resolve("home 1"));
        Map<Path, Integer> files = contents(home);
        TestDatabase database = TestDatabase.create(server, "");

        assertThatThrownBy(
                        () ->
                                run(
                                        database,
                                        List.of(home),
                                        rows -> {
                                            throw new IllegalStateException("interrupted");
                                        }))
                .hasMessage("interrupted");
        assertThat(database.query("SELECT id FROM config_info")).isEmpty();
        DerbyImport done = run(database, List.of(home), rows -> {});

        assertThat(done.rows())
                .isEqualTo(Map.of("config_info", 2L, "his_config_info", 1L, "users", 2L));
        assertThat(done.warnings()).extracting(Finding::code).containsExactly("table-left-behind");
        assertThat(database.query("SELECT content FROM config_info ORDER BY id"))
                .isEqualTo(List.of("x ", DerbyHomes.CONTENT));
        // 11:04 in Shanghai is 04:04 at UTC+1
        assertThat(
                        database.query(
                                "SELECT CONCAT(id, ' ', gmt_modified) FROM config_info ORDER BY"
                                        + " id"))
                .containsExactly(
                        "0 2020-01-02 04:04:05", "1056789012345678903 2020-01-02 04:04:05");
        assertThat(database.query("SELECT CONCAT(username, enabled) FROM users"))
                .containsExactlyInAnyOrder("ops1", "OPS0");
        assertThat(VersionSupport.of(database.nacos().schema(), false))
                .allMatch(VersionSupport::writes);
        assertThat(run(database, List.of(home), rows -> {}).isAlreadyImported()).isTrue();
        assertThat(contents(home)).isEqualTo(files);
    }

    @Tag("full")
    @Test
    void extendsAndFillsTheEmptyTablesOfAnOldRelease(@TempDir Path home) throws Exception {
        DerbyHomes.create(home, NO_EMOJI);
        TestDatabase database = TestDatabase.create(server, ReleasedSchemas.of("1.1.4"));

        assertThatThrownBy(() -> run(database, List.of(home), rows -> {}))
                .hasMessageContaining("ignores case");
        assertThat(database.query("SELECT id FROM config_info")).isEmpty();
        database.execute("ALTER TABLE users CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        run(database, List.of(home), rows -> {});

        assertThat(database.query("SELECT src_ip FROM config_info WHERE id = 0"))
                .containsExactly("2001:db8:1234:5678:9abc:def0:1234:5678");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "VALUES 1 | DO 0 | data_id=big, group_id=G, tenant_id=: config_info.content holds a"
                        + " character",
                NO_EMOJI
                        + " | ALTER TABLE users MODIFY password char(3) | users.password has a"
                        + " value of length 6",
                NO_EMOJI + " | INSERT INTO users VALUES ('nacos', '', 1) | seeds a user",
                NO_EMOJI
                        + " | INSERT INTO config_info (data_id, content) VALUES ('', '') | Name an"
                        + " empty database",
                NO_EMOJI + " | ALTER TABLE users ENGINE=MyISAM | not an InnoDB table",
                NO_EMOJI + " | DROP TABLE config_info | not a Nacos database",
                "UPDATE config_info SET content = NULL | DO 0 | is NULL in Derby",
                "UPDATE config_info SET gmt_modified = '2999-01-01 00:00:00' | DO 0 | --time-zone",
                "ALTER TABLE users ADD mail varchar(9) | DO 0 | users.mail, which is not Nacos's",
                "DROP TABLE config_info | DO 0 | has no table config_info"
            })
    void refusesBeforeTheFirstChange(
            String inDerby, String inMysql, String reason, @TempDir Path home) throws Exception {
        DerbyHomes.create(home, inDerby);

        assertRefused(
                TestDatabase.create(server, ReleasedSchemas.of("1.4.6") + inMysql), reason, home);
    }

    @Tag("full")
    @Test
    void refusesARowLargerThanAPacket(@TempDir Path home) throws Exception {
        DerbyHomes.create(home);
        TestDatabase database = TestDatabase.create(server, "");
        server.execute("SET GLOBAL max_allowed_packet = 1048576");
        try {
            assertRefused(database, "Raise max_allowed_packet", home);
        } finally {
            server.execute("SET GLOBAL max_allowed_packet = DEFAULT");
        }
    }

    @Tag("full")
    @Test
    void refusesHomesThatAreMissingInUseDifferentOrDamaged(@TempDir Path folder) throws Exception {
        TestDatabase database = TestDatabase.create(server, "");
        Path home = DerbyHomes.create(folder.resolve("a"));
        assertRefused(database, "there is no embedded database", folder.resolve("none"));
        assertRefused(
                database,
                "differs from that of",
                home,
                DerbyHomes.create(folder.resolve("b"), NO_EMOJI));

        try (Connection running = DerbyHomes.open(home)) {
            assertThat(running.isValid(0)).isTrue();
            assertRefused(database, "a server uses this database", home);
        }
        DerbyHomes.stop(home);

        try (Stream<Path> pages = Files.list(home.resolve("data/derby-data/seg0"))) {
            for (Path file : pages.toList()) {
                Files.write(file, new byte[100]);
            }
        }
        assertRefused(database, "Derby cannot read the database", home);
    }

    private static void assertRefused(TestDatabase database, String reason, Path... homes)
            throws Exception {
        Map<String, List<Object>> before = database.structure();
        assertThatThrownBy(() -> run(database, List.of(homes), rows -> {}))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
        assertThat(database.structure()).isEqualTo(before);
    }

    private static DerbyImport run(TestDatabase database, List<Path> homes, LongConsumer progress)
            throws IOException {
        try (DerbySource source = DerbySource.open(homes);
                SchemaMigration migration =
                        SchemaMigration.open(database.nacos(), TestDatabase.LOCK_WAIT)) {
            DerbyImport job =
                    DerbyImport.prepare(
                            source, database.nacos(), migration, ZoneId.of("Asia/Shanghai"), false);
            if (!job.isAlreadyImported()) {
                migration.run(job.plan(), TestDatabase.SILENT);
                job.copy(progress);
            }
            return job;
        }
    }

    private static Map<Path, Integer> contents(Path home) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
