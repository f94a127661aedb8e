package dev.catamaran.tool.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.job.DatabaseServer;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read and written by SQL, on MariaDB. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfigDatabaseTest {

    /** The columns that the tool uses. */
    private static final String TABLES =
            """
            CREATE TABLE config_info (id SERIAL, tenant_id VARCHAR(128), group_id VARCHAR(128),
              data_id VARCHAR(255), content LONGTEXT, type TEXT, c_desc TEXT, app_name VARCHAR(8),
              c_use TEXT, effect TEXT, c_schema TEXT) CHARSET utf8mb3;
            CREATE TABLE his_config_info (tenant_id TEXT, group_id TEXT, data_id TEXT,
              op_type CHAR(10), publish_type TEXT);
            CREATE TABLE config_tags_relation (id BIGINT, tag_name VARCHAR(128));
            CREATE TABLE users (username VARCHAR(50) PRIMARY KEY, password VARCHAR(500),
              enabled BOOLEAN) CHARSET utf8mb4;
            CREATE TABLE roles (username VARCHAR(50), role VARCHAR(50));
            CREATE TABLE permissions (role VARCHAR(50), resource VARCHAR(255), action VARCHAR(8));
            """;

    private static final ConfigKey KEY = new ConfigKey("", "G", "app");

    private DatabaseServer server;
    private int databases;
    private String sourceUrl;
    private String targetUrl;
    private String targetUser;
    private FakeConfigServer source;
    private FakeConfigServer target;

    Optional<DatabaseServer> start(Path folder) throws Exception {
        return DatabaseServer.mariadb(folder);
    }

    @BeforeAll
    void startDatabase(@TempDir Path folder) throws Exception {
        Optional<DatabaseServer> started = start(folder);
        assumeTrue(started.isPresent());
        server = started.get();
    }

    @AfterAll
    void stopDatabase() {
        DatabaseServer.closeIfStarted(server);
    }

    @BeforeEach
    void createBothSides() throws Exception {
        sourceUrl = server.createDatabase("source" + ++databases);
        targetUrl = server.createDatabase("target" + databases);
        targetUser = DatabaseServer.USER;
        execute(targetUrl, TABLES);
        execute(
                sourceUrl,
                TABLES
                        + """
                        INSERT INTO users VALUES ('ann', 'hash-1', 1), ('小明', 'hash-2', 0);
                        INSERT INTO roles VALUES ('ann', 'ROLE_ADMIN');
                        INSERT INTO permissions VALUES ('dev', 'dev:*:*', 'rw');
                        """);
        source = new FakeConfigServer("1.4.6");
        target = new FakeConfigServer("2.5.1");
    }

    @AfterEach
    void stopServers() {
        source.close();
        target.close();
    }

    private static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DatabaseServer.connect(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> rows(String url) throws SQLException {
        String sql =
                "SELECT CONCAT_WS(' ', username, password, enabled) FROM users UNION ALL SELECT"
                    + " CONCAT_WS(' ', username, role) FROM roles UNION ALL SELECT CONCAT_WS(' ',"
                    + " role, resource, action) FROM permissions";
        List<String> rows = new ArrayList<>();
        try (Connection connection = DatabaseServer.connect(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                rows.add(row.getString(1));
            }
        }
        return rows;
    }

    private static Optional<ConfigDatabase> database(String url, String user, String side) {
        return Optional.of(
                ConfigDatabase.of(
                        url,
                        side,
                        Map.of(
                                "CATAMARAN_DB_USER",
                                user,
                                "CATAMARAN_DB_PASSWORD",
                                DatabaseServer.PASSWORD)));
    }

    private ConfigReport run(OnConflict onConflict) throws IOException {
        try (ConfigServer from = source.connect(database(sourceUrl, DatabaseServer.USER, "from"));
                ConfigServer to = target.connect(database(targetUrl, targetUser, "to"));
                ConfigMigration migration =
                        ConfigMigration.prepare(
                                from,
                                to,
                                new ConfigMigration.Settings(
                                        "old", Include.parse("all"), onConflict, false, 0, false),
                                Progress.SILENT)) {
            if (migration.refusal().isEmpty()) {
                migration.carryConfigs(() -> {});
                migration.carryUsers(() -> {});
            }
            return migration.report();
        }
    }

    private void assertRefusedBeforeAnyChange(String... words) {
        source.put(new Namespace("dev", "dev", ""));
        assertThatThrownBy(() -> run(OnConflict.OVERWRITE))
                .isInstanceOf(RefusedException.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("hash-");
        assertThat(target.writes()).isZero();
    }

    @Test
    void copiesUsersAndDoesNotGrantAgainWhatWasRevoked() throws Exception {
        ConfigReport report = run(OnConflict.REFUSE);
        assertThat(report.written()).isEqualTo(4);
        assertThat(report.differences().count()).isZero();
        assertThat(rows(targetUrl)).containsExactlyInAnyOrderElementsOf(rows(sourceUrl));

        execute(targetUrl, "DELETE FROM roles; UPDATE users SET password = 'new' WHERE enabled");
        List<String> edited = rows(targetUrl);
        assertThat(run(OnConflict.KEEP_TARGET).conflicts().count()).isEqualTo(2);
        assertThat(rows(targetUrl)).isEqualTo(edited);

        run(OnConflict.OVERWRITE);
        assertThat(rows(targetUrl)).containsExactlyInAnyOrderElementsOf(rows(sourceUrl));
    }

    @Test
    void aNamesakeThatIsKeptGetsNoRoleOfTheSource() throws Exception {
        execute(targetUrl, "INSERT INTO users VALUES ('ann', 'other', 1)");
        run(OnConflict.KEEP_TARGET);
        assertThat(rows(targetUrl))
                .containsExactlyInAnyOrder("ann other 1", "小明 hash-2 0", "dev dev:*:* rw");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ALTER TABLE permissions ADD owner INT NOT NULL | owner | default value",
                "ALTER TABLE permissions MODIFY resource VARCHAR(3) | dev:*:* | Widen",
                "ALTER TABLE users CONVERT TO CHARSET latin1 | user 小明 | utf8mb4",
                "ALTER TABLE roles ENGINE MyISAM | roles | InnoDB",
                "INSERT INTO users VALUES ('ANN', 'x', 1) | user ann | case",
                "DROP TABLE config_info | not a Nacos database | db.url.0",
                "INSERT INTO config_info (tenant_id) VALUES ('') | does not run on | db.url.0"
            })
    void aDatabaseThatWouldRefuseIsFoundFirst(String sql, String cause, String remedy)
            throws Exception {
        execute(targetUrl, sql);
        assertRefusedBeforeAnyChange(cause, remedy);
        assertThat(rows(targetUrl)).noneMatch(row -> row.contains("hash-"));
    }

    @Test
    void missingRightsAreFoundFirst() throws Exception {
        targetUser = "reader";
        server.execute(
                """
                CREATE USER 'reader'@'127.0.0.1' IDENTIFIED BY '%s';
                GRANT SELECT ON target%d.* TO 'reader'@'127.0.0.1';
                """
                        .formatted(DatabaseServer.PASSWORD, databases));
        assertRefusedBeforeAnyChange("INSERT", "Grant");
    }

    @Test
    @Tag("full")
    void aLockThatDoesNotComeIsFoundFirst() throws Exception {
        try (Connection holder = DatabaseServer.connect(targetUrl);
                Statement statement = holder.createStatement()) {
            statement.execute("LOCK TABLES roles READ");
            assertRefusedBeforeAnyChange("holds the lock");
        }
    }

    private void addConfig(Config config) throws SQLException {
        source.put(config);
        execute(
                sourceUrl,
                """
                ALTER TABLE config_info CONVERT TO CHARSET utf8mb4, MODIFY app_name TEXT;
                INSERT INTO config_info (tenant_id, group_id, data_id, content, app_name)
                VALUES ('', 'G', '%s', '%s', '%s');
                """
                        .formatted(config.key().dataId(), config.content(), config.appName()));
    }

    @Test
    void onlyADeleteOfTheConfigItselfIsAConflict() throws Exception {
        addConfig(Config.of(KEY, "x"));
        execute(targetUrl, "INSERT INTO his_config_info VALUES ('', 'G', 'app', 'D', 'gray')");
        target.writesLeft = 0;
        assertThat(run(OnConflict.REFUSE).conflicts().count()).isZero();

        execute(targetUrl, "UPDATE his_config_info SET publish_type = NULL");
        assertThat(run(OnConflict.REFUSE).conflicts().first())
                .singleElement()
                .asString()
                .contains("deleted");
    }

    @Test
    void whatAColumnCannotHoldIsListedByKey() throws Exception {
        addConfig(Config.of(KEY, "😀"));
        addConfig(
                new Config(
                        new ConfigKey("", "G", "named"), "x", "", "", "", "long-app-name", null));
        assertThat(run(OnConflict.REFUSE).lost().first())
                .satisfiesExactly(
                        emoji ->
                                assertThat(emoji)
                                        .contains("G/app", "config_info.content", "utf8mb4"),
                        name ->
                                assertThat(name)
                                        .contains("G/named", "config_info.app_name", "Widen"));
        assertThat(target.writes()).isZero();
        assertThat(rows(targetUrl)).isEmpty();
    }

    @Test
    void theDatabaseShowsTagReleasesAndBetasWithoutAConfig() throws Exception {
        Beta beta = new Beta(KEY, "x", "127.0.0.2", "");
        source.put(beta);
        execute(
                sourceUrl,
                """
                CREATE TABLE config_info_beta AS SELECT '' tenant_id, 'G' group_id, 'app' data_id;
                CREATE TABLE config_info_tag AS SELECT *, 'canary' tag_id FROM config_info_beta;
                """);
        try (ConfigServer from = source.connect(database(sourceUrl, DatabaseServer.USER, "from"));
                Snapshot read = Snapshot.create()) {
            from.read(Set.of(Part.CONFIGS), read, Progress.SILENT);
            assertThat(read.find(Item.Kind.BETA, KEY.indexKey())).contains(beta);
        }
        assertThat(run(OnConflict.REFUSE).lost().first())
                .singleElement()
                .asString()
                .startsWith("gray release tag_canary of " + KEY);
    }
}
