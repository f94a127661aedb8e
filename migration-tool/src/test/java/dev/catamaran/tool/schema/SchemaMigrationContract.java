package dev.catamaran.tool.schema;

import static dev.catamaran.tool.schema.NacosTables.version;
import static dev.catamaran.tool.schema.TestDatabase.LOCK_WAIT;
import static dev.catamaran.tool.schema.TestDatabase.SILENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.job.DatabaseServer;
import dev.catamaran.tool.model.Finding;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What checking and migrating must do on MySQL and on MariaDB. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SchemaMigrationContract {

    /** What a server before 2.1 and one of 2.5 insert, by the columns that they name. */
    private static final String OLD_AND_NEW_WRITES =
            """
            SET SESSION sql_mode = 'STRICT_ALL_TABLES';
            INSERT INTO config_info (data_id, group_id, content, src_ip)
              VALUES ('old', 'G', 'x', '2001:db8:1234:5678:9abc:def0:1234:5678');
            INSERT INTO config_info_beta (data_id, group_id, content) VALUES ('old', 'G', 'x');
            INSERT INTO his_config_info (id, data_id, group_id, content) VALUES (9, 'old', 'G', 'x');
            INSERT INTO config_info (data_id, group_id, content, encrypted_data_key)
              VALUES ('new', 'G', 'x', REPEAT('k', 200));
            INSERT INTO his_config_info (id, data_id, group_id, content, encrypted_data_key,
              publish_type, gray_name, ext_info)
              VALUES (9, 'new', 'G', 'x', '', 'gray', 'beta', REPEAT('e', 5000));
            INSERT INTO config_info_gray (data_id, group_id, gray_name, gray_rule, content)
              VALUES ('new', 'G', 'beta', '', ''), ('NEW', 'G', 'beta', '', '');
            INSERT INTO permissions (role, resource, action) VALUES ('r', ':*:*', 'rw');
            """;

    private DatabaseServer server;

    abstract Optional<DatabaseServer> start(Path folder) throws Exception;

    @BeforeAll
    void startServer(@TempDir Path folder) throws Exception {
        Optional<DatabaseServer> started = start(folder);
        assumeTrue(started.isPresent(), "the database server is not installed");
        server = started.get();
    }

    @AfterAll
    void stopServer() {
        DatabaseServer.closeIfStarted(server);
    }

    static Stream<Arguments> schemas() {
        return Stream.of(
                Arguments.of("1.1.4", "as released", ""),
                Arguments.of("1.4.6", "as released", ""),
                Arguments.of("2.0.4", "as released", ""),
                Arguments.of("2.1.2", "as released", ""),
                Arguments.of("2.3.2", "as released", ""),
                Arguments.of(
                        "1.4.6",
                        "with the data key in one table only",
                        "ALTER TABLE config_info ADD encrypted_data_key text NOT NULL COMMENT"
                                + " '密钥''s \\\\ key'"),
                Arguments.of(
                        "2.0.4",
                        "with later columns in other types",
                        """
                        ALTER TABLE config_info ADD ENCRYPTED_DATA_KEY varchar(255) NOT NULL;
                        ALTER TABLE config_info_beta ADD encrypted_data_key varchar(20) DEFAULT 'NULL';
                        ALTER TABLE his_config_info ADD publish_type varchar(50),
                          ADD gray_name varchar(128) NOT NULL, ADD ext_info varchar(255)
                        """),
                Arguments.of(
                        "1.1.4",
                        "in utf8mb4, with duplicate roles",
                        """
                        ALTER TABLE config_info CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
                        ALTER TABLE his_config_info CONVERT TO CHARACTER SET utf8mb4;
                        INSERT INTO roles VALUES ('ops', 'ROLE_ADMIN')
                        """),
                Arguments.of(
                        "2.1.2",
                        "with foreign columns and tables",
                        """
                        ALTER TABLE config_info ADD owner int NOT NULL DEFAULT 7,
                          ADD size int AS (LENGTH(content)) VIRTUAL, MODIFY src_ip varchar(200);
                        ALTER TABLE roles ADD id bigint NOT NULL AUTO_INCREMENT PRIMARY KEY;
                        CREATE TABLE audit (what text NOT NULL); INSERT INTO audit VALUES ('kept')
                        """),
                Arguments.of(
                        "1.4.6",
                        "trimmed, with history in MyISAM",
                        """
                        DROP TABLE config_info_tag, permissions;
                        ALTER TABLE config_info DROP c_schema;
                        ALTER TABLE his_config_info ENGINE=MyISAM
                        """));
    }

    @Tag("full")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("schemas")
    void bringsASchemaTo25WithItsRowsUnchanged(String release, String name, String byHand)
            throws Exception {
        TestDatabase database = database(release, byHand);
        Schema before = database.nacos().schema();
        Map<String, String> rows = database.checksums(before);
        assertThat(SchemaPlan.of(before, version("2.5.1")).fits()).isFalse();

        apply(database.nacos(), SILENT);

        assertThat(database.checksums(before)).isEqualTo(rows);
        Schema after = database.nacos().schema();
        assertOnlyWidened(before, after);
        assertThat(VersionSupport.of(after, false))
                .allMatch(support -> support.writes() && support.limits().isEmpty());
        assertThat(SchemaPlan.of(after, version("3.0.3")).changes()).isEmpty();
        database.execute(OLD_AND_NEW_WRITES);
        assertThat(database.query("SELECT publish_type FROM his_config_info WHERE data_id = 'old'"))
                .containsExactly("formal");
    }

    private static void assertOnlyWidened(Schema before, Schema after) {
        before.tables()
                .forEach(
                        (name, table) -> {
                            Schema.Table now = after.tables().get(name);
                            assertThat(now.uniqueKeys()).containsAll(table.uniqueKeys());
                            table.columns()
                                    .forEach(
                                            (column, was) -> {
                                                Schema.Column is = now.columns().get(column);
                                                assertThat(is.length())
                                                        .isGreaterThanOrEqualTo(was.length());
                                                assertThat(is.collation())
                                                        .isEqualTo(was.collation());
                                                assertThat(is.comment()).isEqualTo(was.comment());
                                            });
                        });
    }

    /** With LOCK=NONE the server refuses a statement that would block writes. */
    @Tag("full")
    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("schemas")
    void thePlanNamesEveryStepThatBlocksWrites(String release, String name, String byHand)
            throws Exception {
        TestDatabase database = database(release, byHand);
        for (Change change :
                SchemaPlan.of(database.nacos().schema(), version("2.5.1")).statements()) {
            database.execute(
                    change.lock() == Change.Lock.BRIEF
                            ? change.ddl().replaceFirst(";$", ", LOCK=NONE")
                            : change.ddl());
        }
        assertThat(SchemaPlan.of(database.nacos().schema(), version("2.5.1")).gaps()).isEmpty();
    }

    @Tag("full")
    @Test
    void endsTheSameWhenItsSessionsDieBeforeAndAfterEachStep() throws Exception {
        TestDatabase undisturbed = database("1.1.4", "");
        int steps = apply(undisturbed.nacos(), SILENT).statements().size();
        TestDatabase database = database("1.1.4", "");
        Schema before = database.nacos().schema();
        Map<String, String> rows = database.checksums(before);

        for (int done = 0; done < steps; done++) {
            for (boolean afterDdl : List.of(false, true)) {
                assertThat(SchemaPlan.of(database.nacos().schema(), version("2.5.1")).statements())
                        .hasSize(steps - done);
                assertThatThrownBy(() -> apply(database.nacos(), killing(database, afterDdl)))
                        .isInstanceOf(SchemaException.class);
            }
        }

        assertThat(apply(database.nacos(), SILENT).changes()).isEmpty();
        assertThat(database.structure()).isEqualTo(undisturbed.structure());
        assertThat(database.checksums(before)).isEqualTo(rows);
    }

    /** Ends the run's sessions at its first step, as the death of its process would. */
    private SchemaMigration.Listener killing(TestDatabase database, boolean afterDdl) {
        return new SchemaMigration.Listener() {
            @Override
            public void starting(Change change) {
                if (!afterDdl) {
                    finished(change);
                }
            }

            @Override
            public void finished(Change change) {
                try {
                    for (String id :
                            database.query(
                                    "SELECT id FROM information_schema.PROCESSLIST WHERE db ="
                                            + " DATABASE() AND id <> CONNECTION_ID()")) {
                        killIfAlive(id);
                    }
                } catch (SQLException e) {
                    throw new AssertionError(e);
                }
            }
        };
    }

    private void killIfAlive(String session) throws SQLException {
        try {
            server.execute("KILL " + session);
        } catch (SQLException e) {
            if (!String.valueOf(e.getMessage()).contains("Unknown thread")) {
                throw e;
            }
        }
    }

    @Test
    void trustsTheColumnsAndNotItsHistory() throws Exception {
        TestDatabase database = database("2.1.2", "");
        assertThat(VersionSupport.of(database.nacos().schema(), false))
                .extracting(it -> it.versions() + " " + it.starts() + " " + it.writes())
                .containsExactly(
                        "1.1 true false",
                        "1.2 to 2.0 true false",
                        "2.1 to 2.4 true true",
                        "2.5.0 false false",
                        "2.5.1 to 3.0 false false");
        apply(database.nacos(), SILENT);
        Map<String, List<Object>> applied = database.structure();
        database.execute("ALTER TABLE his_config_info DROP ext_info; DROP TABLE config_info_gray");

        assertThat(apply(database.nacos(), SILENT).changes()).hasSize(2);

        assertThat(database.structure()).isEqualTo(applied);
        database.execute(OLD_AND_NEW_WRITES + "DROP TABLE group_capacity");
        // Nacos only logs a failure to count its usage
        assertThat(VersionSupport.of(database.nacos().schema(), false))
                .allMatch(it -> it.writes() && it.limits().size() == 1);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALTER TABLE his_config_info ADD dept int NOT NULL | his_config_info.dept is NOT"
                        + " NULL",
                "ALTER TABLE config_info DROP KEY identity | no unique key",
                "ALTER TABLE config_info MODIFY id bigint NOT NULL | not AUTO_INCREMENT",
                "ALTER TABLE config_info ADD encrypted_data_key int | Nacos stores text",
                "ALTER TABLE config_info DROP content | config_info.content is missing",
                "DROP TABLE config_info | not a Nacos database",
                "DROP TABLE config_info; CREATE TABLE config_info (k int) | not a Nacos database"
            })
    void refusesWhatAPersonHasToRepair(String byHand, String reason) throws Exception {
        TestDatabase database = database("1.4.6", byHand);

        assertRefused(database, database.nacos(), reason);
    }

    @Test
    void namesTheMissingRightsAndNeedsNoOthers() throws Exception {
        TestDatabase database = database("1.4.6", "");
        String user = "'" + database.name() + "'@'127.0.0.1'";
        String grant = "GRANT %s ON " + database.name() + ".* TO " + user;
        server.execute("CREATE USER " + user + " IDENTIFIED BY 'hidden'");
        server.execute(grant.formatted("SELECT, INSERT, UPDATE, DELETE"));
        NacosDatabase limited = NacosDatabase.of(database.url(), database.name(), "hidden");

        assertRefused(database, limited, "lacks the rights ALTER, CREATE, INDEX");
        SchemaPlan plan = SchemaPlan.of(limited.schema(), version("2.5.1"));
        assertThat(SchemaPreflight.blockers(limited, plan))
                .extracting(Finding::code)
                .containsExactly("missing-rights");
        assertThat(SchemaPreflight.blockers(database.nacos(), plan)).isEmpty();
        server.execute(grant.formatted("CREATE, INDEX"));
        server.execute("GRANT ALTER ON " + database.name() + ".config_info TO " + user);
        assertRefused(database, limited, "lacks the rights ALTER.");

        server.execute(grant.formatted("ALTER"));
        server.execute("REVOKE UPDATE ON " + database.name() + ".* FROM " + user);
        try (Connection reader = holding(database, "his_config_info")) {
            // without LOCK TABLES, the lock shows only at its step
            assertThatThrownBy(() -> apply(limited, SILENT))
                    .hasMessageContaining("holds a lock on his_config_info");
            reader.rollback();
        }
        assertThat(apply(limited, SILENT).changes()).isNotEmpty();
        assertThat(SchemaPlan.of(limited.schema(), version("2.5.1")).gaps()).isEmpty();
    }

    @Tag("full")
    @Test
    void refusesALockThatDoesNotComeAndASecondRun() throws Exception {
        TestDatabase database = database("1.4.6", "");
        try (Connection reader = holding(database, "his_config_info")) {
            assertRefused(database, database.nacos(), "holds a lock on his_config_info");
            reader.rollback();
        }
        try (SchemaMigration first =
                SchemaMigration.open(database.nacos(), Duration.ofSeconds(30))) {
            assertRefused(database, database.nacos(), "another run changes this database");
            assertThat(first.prepare(version("2.5.1"), false).changes()).isNotEmpty();
        }
    }

    @Tag("full")
    @Test
    void warnsOfRowsAndTimeZones() throws Exception {
        TestDatabase database = database("1.4.6", "");
        apply(database.nacos(), SILENT);
        server.execute("SET GLOBAL time_zone = '+08:00'");
        try {
            assertThat(warnings(database, "connectionTimeZone=Asia%2FShanghai")).isEmpty();
            assertThat(warnings(database, "serverTimezone=GMT%2B8")).isEmpty();
            assertThat(warnings(database, "serverTimezone=UTC")).isEmpty();
            assertThat(warnings(database, "serverTimezone=Europe/Berlin"))
                    .containsExactly("daylight-saving");
            database.execute(
                    OLD_AND_NEW_WRITES
                            + "UPDATE config_info SET tenant_id = 'public' WHERE id = 1");

            assertThat(warnings(database, "connectionTimeZone=UTC"))
                    .containsExactly("tenant-public", "beta-only-in-gray", "time-zones-differ");
        } finally {
            server.execute("SET GLOBAL time_zone = 'SYSTEM'");
        }
    }

    @Test
    void theTagMigrationOf25MayWriteNoDataKey() throws Exception {
        TestDatabase database = database("1.4.6", "");
        apply(database.nacos(), SILENT);
        database.execute(
                OLD_AND_NEW_WRITES
                        + "INSERT INTO config_info_tag (data_id, group_id, tag_id, content) VALUES"
                        + " ('a', 'G', 't', 'x')");
        String asNacosWrites = "UPDATE config_info_gray SET encrypted_data_key = NULL";
        database.execute(asNacosWrites);

        // the column as Nacos's own script and earlier releases create it
        database.execute(
                "UPDATE config_info_gray SET encrypted_data_key = ''; ALTER TABLE config_info_gray"
                        + " MODIFY encrypted_data_key varchar(256) NOT NULL DEFAULT ''");
        assertThatThrownBy(() -> database.execute(asNacosWrites))
                .hasMessageContaining("cannot be null");
        assertThat(warnings(database, "serverTimezone=UTC")).contains("tags-block-start");

        try (SchemaMigration migration =
                SchemaMigration.open(database.nacos(), TestDatabase.LOCK_WAIT)) {
            assertThat(migration.fixTagMigration()).isPresent();
            assertThat(migration.fixTagMigration()).isEmpty();
        }

        database.execute(asNacosWrites);
        assertThat(warnings(database, "serverTimezone=UTC")).doesNotContain("tags-block-start");
    }

    @Test
    void aRestoredDumpHasEqualRows(@TempDir Path folder) throws Exception {
        TestDatabase database =
                database(
                        "1.4.6",
                        """
                        ALTER TABLE config_info ADD seen timestamp(3) NULL, ADD raw blob,
                          ADD size int AS (LENGTH(content)) VIRTUAL;
                        INSERT INTO config_info (data_id, group_id, content, gmt_modified, seen, raw)
                        VALUES ('订单.yaml', 'G', CONCAT('名称: "a''b" \\\\ ;\\r\\n-- ', CHAR(0, 26)),
                          '2024-03-31 02:30:00', '2024-01-02 03:04:05.678', 0x00FF27),
                          ('large', 'G', REPEAT('配', 1000000), NOW(), NULL, '')
                        """);
        Path file = folder.resolve("nacos.sql");

        assertThatThrownBy(() -> SqlDump.write(database.nacos(), file, Integer.MAX_VALUE))
                .hasMessageContaining("the dump needs about");
        assertThat(file).doesNotExist();
        SqlDump dump = SqlDump.write(database.nacos(), file);

        TestDatabase restored = TestDatabase.create(server, Files.readString(file));
        assertThat(restored.structure()).isEqualTo(database.structure());
        for (String table : database.structure().keySet()) {
            assertThat(dump.rows().get(table).toString())
                    .isEqualTo(database.query("SELECT COUNT(*) FROM " + table).get(0));
        }
        Schema schema = database.nacos().schema();
        assertThat(restored.checksums(schema)).isEqualTo(database.checksums(schema));
        String exact =
                "SELECT CONCAT_WS('|', MD5(content), HEX(raw), seen) FROM config_info ORDER BY id";
        assertThat(restored.query(exact)).isEqualTo(database.query(exact));
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(folder.toFile().list()).containsExactly("nacos.sql");
    }

    @Test
    void takesTheUrlOfAHomeThatAnswers(@TempDir Path home) throws Exception {
        TestDatabase database = TestDatabase.create(server, "");
        Path file = Files.createDirectory(home.resolve("conf")).resolve("application.properties");
        String settings =
                "spring.datasource.platform=mysql\ndb.num=2\ndb.url.0=%sgone\ndb.url.1=%s\ndb.user=%s\ndb.password="
                        .formatted(database.url(), database.url(), DatabaseServer.USER);
        Files.writeString(file, settings + DatabaseServer.PASSWORD);

        assertThat(NacosDatabase.ofHome(home, Map.of()).place())
                .isEqualTo(database.nacos().place());

        Files.writeString(file, settings + "wrong");
        assertThatThrownBy(() -> NacosDatabase.ofHome(home, Map.of()))
                .hasMessageContainingAll("db.url.0", "db.url.1");
    }

    /** Nacos publishes by an insert, and updates only when the unique key has refused that. */
    @Tag("full")
    @Test
    void rebuildsATableWhileAConfigIsPublishedAgainAndAgain() throws Exception {
        String insert =
                "INSERT INTO config_info (data_id, group_id, tenant_id, content,"
                        + " encrypted_data_key) ";
        String doubling = insert + "SELECT UUID(), 'G', '', content, '' FROM config_info;";
        String publish = insert + "VALUES ('edited', 'G', '', REPEAT('x', 1000), '');";
        TestDatabase database = database("2.1.2", publish + doubling.repeat(10));
        Schema before = database.nacos().schema();
        Map<String, String> rows = database.checksums(before);
        AtomicBoolean publishing = new AtomicBoolean(true);
        FutureTask<Integer> publisher =
                new FutureTask<>(
                        () -> {
                            int refused = 0;
                            try (Connection connection = DatabaseServer.connect(database.url());
                                    Statement statement = connection.createStatement()) {
                                while (publishing.get()) {
                                    try {
                                        statement.execute(publish);
                                    } catch (SQLIntegrityConstraintViolationException exists) {
                                        refused++;
                                    }
                                }
                            }
                            return refused;
                        });
        new Thread(publisher).start();

        try {
            apply(database.nacos(), SILENT);
        } finally {
            publishing.set(false);
        }

        assertThat(publisher.get()).isPositive();
        assertThat(SchemaPlan.of(database.nacos().schema(), version("2.5.1")).gaps()).isEmpty();
        assertThat(database.checksums(before)).isEqualTo(rows);
    }

    @Test
    void altersEachTableOnce() throws Exception {
        TestDatabase database = database("1.4.6", "");
        try (SchemaMigration migration = SchemaMigration.open(database.nacos(), LOCK_WAIT);
                Statement statement = migration.connection().createStatement()) {
            SchemaPlan plan = migration.prepare(version("2.5.1"), false);
            statement.execute("FLUSH STATUS");

            migration.run(plan, SILENT);

            try (ResultSet count =
                    statement.executeQuery("SHOW SESSION STATUS LIKE 'Com_alter_table'")) {
                count.next();
                assertThat(count.getLong(2))
                        .isEqualTo(
                                plan.changes().stream()
                                        .filter(change -> change.lock() != Change.Lock.NONE)
                                        .map(Change::table)
                                        .distinct()
                                        .count());
            }
        }
    }

    /** Stands in for Percona XtraDB Cluster in strict mode. */
    @Test
    void pointsToThePlanWhereNamedLocksAreRefused() throws Exception {
        NacosDatabase database = TestDatabase.create(server, "").nacos();
        InvocationHandler strict =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("createStatement")) {
                        return proxy;
                    }
                    if (method.getName().equals("execute")) {
                        throw new SQLException("Percona-XtraDB-Cluster prohibits use of GET_LOCK");
                    }
                    return null;
                };
        Connection connection =
                (Connection)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Connection.class, Statement.class},
                                strict);

        assertThatThrownBy(() -> new SchemaPreflight(database, connection).forChanges(List.of()))
                .hasMessageContaining("catamaran schema plan");
    }

    private static List<String> warnings(TestDatabase database, String option) throws Exception {
        return SchemaReport.of(
                        new TestDatabase(
                                        database.url().replace("jdbc:mariadb:", "jdbc:mysql:")
                                                + "?"
                                                + option)
                                .nacos())
                .warnings()
                .stream()
                .map(Finding::code)
                .toList();
    }

    private static Connection holding(TestDatabase database, String table) throws SQLException {
        Connection connection = DatabaseServer.connect(database.url());
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT COUNT(*) FROM " + table);
        }
        return connection;
    }

    @Test
    void theDefaultNamespaceIsConvertedAndBack() throws Exception {
        TestDatabase database = TestDatabase.create(server, ReleasedSchemas.of("2.3.2"));
        apply(database.nacos(), SILENT);
        try (Connection connection = database.nacos().connect()) {
            connection.setAutoCommit(false);
            for (int seed = 0; seed < 5; seed++) {
                new ConversionSimulation(connection, seed).run();
                connection.rollback();
            }
        }
    }

    @Test
    void betasAndTagsOfAnEarlierReleaseFollowNacos33AndBack() throws Exception {
        TestDatabase database = TestDatabase.create(server, ReleasedSchemas.of("2.3.2"));
        apply(database.nacos(), SILENT);
        database.execute(
                """
                INSERT INTO config_info_beta (data_id, group_id, content, beta_ips) VALUES ('kept', 'G', 'b', '127.0.0.9'), ('stopped', 'G', 'b', '127.0.0.9');
                INSERT INTO config_info_tag (data_id, group_id, content, tag_id) VALUES ('kept', 'G', 't', 'red')
                """);

        ConfigConversion.upgrade("2.3.2", "3.3.2").applyTo(database.nacos());
        assertThat(
                        database.query(
                                "SELECT CONCAT(data_id, ' ', gray_name) FROM config_info_gray WHERE"
                                        + " tenant_id = 'public'"))
                .contains("kept beta", "stopped beta", "kept tag_red");
        database.execute(
                "DELETE FROM config_info_gray WHERE data_id = 'stopped' AND tenant_id = 'public'");
        ConfigConversion.back("2.3.2", "3.3.2").applyTo(database.nacos());

        assertThat(
                        database.query(
                                "SELECT CONCAT(data_id, ' ', beta_ips) FROM config_info_beta WHERE"
                                        + " tenant_id = ''"))
                .contains("kept 127.0.0.9")
                .doesNotContain("stopped 127.0.0.9");
        assertThat(database.query("SELECT tag_id FROM config_info_tag WHERE tenant_id = ''"))
                .contains("red");
    }

    @Test
    void copiesOfNacos3FollowWhat2xHasDoneSinceAndNothingElseChanges() throws Exception {
        TestDatabase database = TestDatabase.create(server, ReleasedSchemas.of("2.3.2"));
        apply(database.nacos(), SILENT);
        String insert =
                "INSERT INTO config_info (data_id, group_id, tenant_id, content, md5, src_user,"
                        + " gmt_modified) VALUES ";
        database.execute(
                insert
                        + """
                        ('changed', 'G', 'public', '', 'a', 'ops', '2026-01-01'), ('changed', 'G', '', '', 'b', 'ops', '2026-01-02'),
                        ('newer', 'G', 'public', '', 'a', 'ops', '2026-01-02'), ('newer', 'G', '', '', 'b', 'ops', '2026-01-01')
                        """);
        assertThat(DefaultNamespaceSync.sync(database.nacos())).as("Nacos 3 never ran").isZero();

        database.execute(
                insert
                        + """
                        ('deleted', 'G', 'public', '', 'a', 'nacos_namespace_migrate', '2026-01-01'),
                        ('cleared', 'G', 'public', '', 'a', 'nacos_namespace_migrate', '2026-01-01');
                        INSERT INTO his_config_info (id, data_id, group_id, tenant_id, content, op_type, gmt_modified)
                          VALUES (0, 'deleted', 'G', '', '', 'D', '2026-01-02'), (0, 'cleared', 'G', '', '', 'D', '2025-01-01')
                        """);

        assertThat(DefaultNamespaceSync.sync(database.nacos())).isEqualTo(2);
        assertThat(
                        database.query(
                                "SELECT CONCAT_WS(' ', data_id, tenant_id, src_user) FROM"
                                        + " config_info"))
                .containsExactlyInAnyOrder(
                        "changed public nacos_namespace_migrate",
                        "changed  ops",
                        "newer public ops",
                        "newer  ops",
                        "cleared public nacos_namespace_migrate");
    }

    private static void assertRefused(TestDatabase database, NacosDatabase as, String reason)
            throws Exception {
        Map<String, List<Object>> before = database.structure();
        assertThatThrownBy(() -> apply(as, SILENT))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
        assertThat(database.structure()).isEqualTo(before);
        assertThat(database.nacos().schema().tables())
                .doesNotContainKey(SchemaMigration.HISTORY_TABLE);
    }

    private TestDatabase database(String release, String byHand) throws SQLException {
        return TestDatabase.create(
                server, ReleasedSchemas.of(release) + ReleasedSchemas.ROWS + byHand);
    }

    private static SchemaPlan apply(NacosDatabase database, SchemaMigration.Listener listener)
            throws SchemaException {
        try (SchemaMigration migration = SchemaMigration.open(database, LOCK_WAIT)) {
            SchemaPlan plan = migration.prepare(version("2.5.1"), false);
            migration.run(plan, listener);
            return plan;
        }
    }

    @Test
    void whatALaterReleaseNeedsIsAddedOnce() throws Exception {
        NacosDatabase database = database("2.0.4", "").nacos();
        try (SchemaMigration migration =
                SchemaMigration.open(database, SchemaMigration.DEFAULT_LOCK_WAIT)) {
            for (SchemaAddition addition : SchemaAddition.in(SchemaAdditionTest.FILE)) {
                assertThat(migration.add(addition)).isPresent();
                assertThat(migration.add(addition)).isEmpty();
            }
        }
        assertThat(database.schema().tables()).containsKey("later");
        assertThat(database.schema().tables().get("users").columns().get("score").mayBeOmitted())
                .isTrue();
    }
}
