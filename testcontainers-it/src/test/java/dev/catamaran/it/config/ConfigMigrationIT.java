package dev.catamaran.it.config;

import static dev.catamaran.it.config.ConfigNacos.PASSWORD;
import static dev.catamaran.it.config.ConfigNacos.PASSWORD_HASH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.MariaDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Configs, namespaces and users move from a supplied Nacos 1.x, with logins on at both ends. {@code
 * -Dcatamaran.it.configs=N} sets the number of configs, at least 1,000.
 */
@InSuite(Suite.TOOLS)
@Tag("full")
class ConfigMigrationIT {

    private static final int CONFIGS = Integer.getInteger("catamaran.it.configs", 10_000);
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final String ALL = "--include all FROM_DB TO_DB";

    @TempDir Path folder;

    private ConfigNacos source;
    private ConfigNacos target;
    private ConfigTool tool;

    @Test
    void everythingArrivesAtNacos2() throws Exception {
        migrateTo(2);
    }

    @Test
    void everythingArrivesAtNacos3() throws Exception {
        migrateTo(3);
    }

    private void migrateTo(int major) throws Exception {
        try (MariaDb database = MariaDb.start();
                ConfigNacos from = ConfigNacos.start(1, database, "old-admin");
                ConfigNacos to = ConfigNacos.start(major, database, "new-admin")) {
            use(from, to);
            refusesWhatTheTargetCannotHold();
            ManyConfigs.seed(source, CONFIGS, "G");
            addUserAndInstance();
            killAndResume();
            List<String> expected = ManyConfigs.lines(source, false);
            assertThat(expected).hasSize(CONFIGS + CONFIGS / 100 + ManyConfigs.NAMESPACES);
            assertThat(ManyConfigs.lines(target, true)).isEqualTo(expected);
            applicationsReadWithTheirOldPassword();
            anExportEqualsWhatTheTargetsApiShows();
            aSecondRunCarriesTheSourcesEdits();
            aLaterRunUndoesNothing(expected);
        }
    }

    private void use(ConfigNacos from, ConfigNacos to) {
        source = from;
        target = to;
        tool = new ConfigTool(folder, from, to);
    }

    private void refusesWhatTheTargetCannotHold() throws Exception {
        source.execute(
                """
                ALTER TABLE config_info MODIFY content LONGTEXT CHARACTER SET utf8mb4 NOT NULL;
                INSERT INTO config_info (tenant_id, group_id, data_id, content) VALUES
                  ('', 'G', 'fine', 'x'), ('', 'G', 'emoji', '😀'), ('public', 'G', 'fine', 'y'),
                  ('', 'G', '名字', 'x'), ('', 'G', 'huge', REPEAT('x', 3000000));
                """);
        for (String options : List.of("--include configs", ALL)) {
            assertThat(tool.migrate(options).expect(3))
                    .contains("cannot hold 4 ", "config public/G/fine: ")
                    .containsPattern("G/emoji: .*utf8mb4")
                    .containsPattern("G/名字: .*param.check")
                    .containsPattern("G/huge: .*max-http-form-post-size");
        }
        assertThat(ManyConfigs.count(target, "his_config_info")).isZero();
    }

    private void addUserAndInstance() throws Exception {
        source.execute(
                """
                INSERT INTO users VALUES ('app', '%s', TRUE);
                INSERT INTO roles VALUES ('app', 'readers');
                INSERT INTO permissions VALUES ('readers', ':*:*', 'r'), ('readers', 'ns-16:*:*', 'r');
                """
                        .formatted(PASSWORD_HASH));
        String instance = "?namespaceId=ns-1&serviceName=db&ip=127.0.0.1&port=9&ephemeral=false";
        assertThat(asAdmin(source, "POST", "/v1/ns/instance" + instance, Map.of())).isEqualTo("ok");
    }

    private static String asAdmin(
            ConfigNacos nacos, String method, String path, Map<String, String> parameters)
            throws IOException {
        return nacos.api()
                .send(method, path, parameters, nacos.logIn(nacos.admin(), nacos.password()))
                .text();
    }

    private void killAndResume() throws Exception {

        ConfigTool.Run killed = tool.migrate(ALL + " --rate 100");
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () ->
                                ManyConfigs.count(target, "config_info") > 100
                                        || !killed.process().isAlive());
        killed.process().destroyForcibly();
        killed.expect(137);
        assertThat(ManyConfigs.count(target, "config_info")).isLessThan(CONFIGS);

        String job = Files.readString(killed.err()).replaceFirst("(?s).*?job (\\S+);.*", "$1");
        String resumed = tool.start("jobs resume " + job).expect(0);

        assertThat(resumed).contains("done: the configs, namespaces, users were read back");
    }

    private void applicationsReadWithTheirOldPassword() throws Exception {
        Map<String, String> token = target.logIn("app", PASSWORD);
        Map<String, String> betaClient = new HashMap<>(token);
        betaClient.put("X-Forwarded-For", ManyConfigs.BETA_CLIENT);
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> {
                            assertThat(target.get("", "G", "app-21.yaml", token).text())
                                    .startsWith(" # 配置 21\r\n");
                            assertThat(target.get("ns-16", "G", "app-100.yaml", token).text())
                                    .startsWith(" # 配置 100\r\n");
                            assertThat(target.get("ns-16", "G", "app-100.yaml", betaClient).text())
                                    .isEqualTo("灰度\r\napp-100.yaml");
                        });
        assertThat(target.get("ns-1", "G", "app-1.yaml", token).status()).isEqualTo(403);
    }

    private void anExportEqualsWhatTheTargetsApiShows() throws Exception {
        assertThat(
                        tool.start(
                                        "export --from-live SOURCE FROM_DB --include all --out"
                                                + " all.jsonl")
                                .expect(0))
                .contains("instances 1", "configs " + CONFIGS);
        assertThat(
                        tool.start("verify all.jsonl TARGET --include naming,configs,namespaces")
                                .expect(0))
                .endsWith("equal\n");
    }

    private void aSecondRunCarriesTheSourcesEdits() throws Exception {
        for (String tenant : List.of("", "ns-9")) {
            String dataId = tenant.isEmpty() ? "app-210.yaml" : "app-30.yaml";
            asAdmin(
                    source,
                    "POST",
                    "/v1/cs/configs",
                    Map.of(
                            "tenant",
                            tenant,
                            "group",
                            "G",
                            "dataId",
                            dataId,
                            "content",
                            "edited",
                            "desc",
                            "新",
                            "config_tags",
                            "x"));
        }
        assertThat(tool.migrate(ALL).expect(0)).contains("2 of 2 done");
        assertThat(ManyConfigs.lines(target, true)).isEqualTo(ManyConfigs.lines(source, false));
    }

    private void aLaterRunUndoesNothing(List<String> exported) throws Exception {
        String path = target.isV3() ? "/v3/admin/cs/config" : "/v1/cs/configs";
        String key = "?tenant=ns-%1$d&namespaceId=ns-%1$d&group=G&groupName=G&dataId=app-%1$d.yaml";
        asAdmin(target, "POST", path + key.formatted(1), Map.of("content", "newer"));
        asAdmin(target, "DELETE", path + key.formatted(2), Map.of());
        List<String> edited = ManyConfigs.lines(target, true);

        assertThat(tool.migrate(ALL).expect(3))
                .contains("ns-1/G/app-1.yaml: the target has another")
                .contains("ns-2/G/app-2.yaml: the config was deleted");

        assertThat(ManyConfigs.lines(target, true)).isEqualTo(edited);

        tool.start("migrate --from all.jsonl --to TARGET TO_DB --include configs --overwrite")
                .expect(0);
        assertThat(ManyConfigs.lines(target, true)).isEqualTo(exported);
    }

    @Test
    void aLiveServerOnDerbyMovesToMariaDb() throws Exception {
        try (MariaDb database = MariaDb.start();
                ConfigNacos from = ConfigNacos.startOnDerby();
                ConfigNacos to = ConfigNacos.start(2, database, "new-admin")) {
            use(from, to);
            Map<String, String> namespace =
                    Map.of("customNamespaceId", "dev", "namespaceName", "开发");
            asAdmin(from, "POST", "/v1/console/namespaces", namespace);
            for (int i = 0; i < 100; i++) {
                asAdmin(
                        from,
                        "POST",
                        "/v1/cs/configs?tenant=dev&group=G&dataId=app-" + i,
                        Map.of("content", "值\r\n" + i, "config_tags", "a,b"));
            }
            asAdmin(
                    from,
                    "POST",
                    "/v1/auth/users",
                    Map.of("username", "app", "password", "old one"));
            asAdmin(from, "POST", "/v1/auth/roles", Map.of("username", "app", "role", "readers"));
            asAdmin(
                    from,
                    "POST",
                    "/v1/auth/permissions",
                    Map.of("role", "readers", "resource", "dev:*:*", "action", "r"));

            assertThat(tool.migrate("--include all TO_DB").expect(0))
                    .contains(
                            "namespaces 1, betas 0, configs 100, users 2, roles 2, permissions 1");
            Map<String, String> token = to.logIn("app", "old one");
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> to.get("dev", "G", "app-99", token).text().equals("值\r\n99"));
            assertThat(tool.start("verify SOURCE TARGET --include all TO_DB").expect(1).lines())
                    .filteredOn(line -> line.matches("[-+~] .*"))
                    .containsExactly("+ user new-admin", "+ role ROLE_ADMIN of user new-admin");
        }
    }
}
