package dev.catamaran.it.derby;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.derby.DerbyHosts.Client;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.tool.release.DerbyRemedy;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows {@code docs/tool/derby.md} on three systemd hosts. With {@code
 * -Dcatamaran.it.keep-hosts=true}, they stay up until {@code hosts.sh down}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class DerbyClusterIT {

    /** A cluster of 2.2.3 does not start on Derby: it fails on every query that finds nothing. */
    private static final String SOURCE = "2.2.2";

    private static final String TARGET = "2.5.2";
    private static final Path ROOT =
            Path.of(System.getProperty("catamaran.root", "..")).toAbsolutePath();
    private static final List<Integer> HOSTS = List.of(1, 2, 3);
    private static final String CHINESE = "名字: '订单\\服务'\r\n城市: 杭州";
    private static final String CONFIG = "cs/configs?group=G&dataId=";
    private static final String DATABASE = "jdbc:mysql://10.42.0.1:3306/nacos";
    private static final String INIT =
            "catamaran upgrade init --member 10.42.0.11:8848 --ssh operator --ssh-config ssh_config"
                    + " --to nacos-server-"
                    + TARGET
                    + ".tar.gz";

    private DerbyHosts hosts;

    @Test
    void movesToMysqlByTheRemedyAndThenUpgrades() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        String[] options = {
            "nacos=" + supplied("archives", SOURCE + ".tar.gz"),
            "java8=" + supplied("nacos1-java", ""),
            "mysql=" + supplied("mysql", ""),
            "storage=derby",
            "logins=file"
        };
        Path target = supplied("archives", TARGET + ".tar.gz");
        Path folder =
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "derby-cluster");
        Files.createSymbolicLink(folder.resolve("nacos-server-" + TARGET + ".tar.gz"), target);
        Files.createSymbolicLink(folder.resolve("build"), ROOT.resolve("target"));
        hosts = new DerbyHosts(folder);
        try {
            hosts.script(0, "up", options);
            hosts.asOperator(
                    0,
                    "mkdir release; tar -C release --strip-components=1 -xzf"
                            + " build/catamaran-*.tar.gz");
            writeBeforeSnapshot();
            takeSnapshots();
            writeAfterSnapshot();
            assertSameAnswers();
            assertRefused();

            stopAll();
            importHomes();
            startOnMysql();
            assertSameAnswers();
            assertTakesWrites("moved");

            upgrade();
            assertSameAnswers();
            assertServesWrites("moved");
            assertTakesWrites("upgraded");
        } finally {
            if (!Boolean.getBoolean("catamaran.it.keep-hosts")) {
                hosts.script(0, "down");
            }
        }
    }

    private void writeBeforeSnapshot() throws Exception {
        // each server reloads its users and permissions every 15 seconds
        eventually(() -> hosts.logIn(1, "nacos"));
        Client admin = hosts.logIn(1, "nacos");
        admin.ok("POST", "console/namespaces?customNamespaceId=shop&namespaceName=Shop");
        publish(admin, "chinese&tenant=shop", CHINESE);
        for (String dataId : List.of("edited", "deleted", "beta", "rewritten")) {
            publish(admin, dataId, "first");
        }
        eventually(() -> register(admin, "orders", 1));
    }

    /** Host 3 takes none, so that one home has only its log. */
    private void takeSnapshots() throws Exception {
        Client admin = hosts.logIn(1, "nacos");
        for (int host : List.of(1, 2)) {
            admin.ok(
                    "POST",
                    "core/ops/raft",
                    "-HContent-Type: application/json",
                    "-d{\"command\":\"doSnapshot\",\"groupId\":\"nacos_config\",\"value\":\"%s:7848\"}"
                            .formatted(DerbyHosts.ip(host)));
            eventually(
                    () ->
                            hosts.on(
                                    host,
                                    "ls /opt/nacos/data/protocol/raft/nacos_config/snapshot/snapshot_*/*.zip"));
        }
    }

    private void writeAfterSnapshot() throws Exception {
        hosts.logIn(1, "nacos")
                .ok("POST", "auth/permissions?role=writers&resource=shop:*:*&action=r");
        eventually(() -> hosts.logIn(2, "application").ok("GET", CONFIG + "edited"));
        Client application = hosts.logIn(2, "application");
        publish(application, "edited", "second");
        publish(application, "late", CHINESE);
        application.ok("DELETE", CONFIG + "deleted");
        application.ok("POST", CONFIG + "beta", "-dcontent=trial", "-HbetaIps: 10.42.0.2");
        register(application, "orders", 2);
    }

    private void assertRefused() throws Exception {
        assertThat(
                        hosts.asOperator(
                                3,
                                INIT + " --out refused.yaml; catamaran upgrade refused.yaml --yes"))
                .containsIgnoringWhitespaces(DerbyRemedy.TEXT);
    }

    /** The first home, which is the imported one, is that of a killed server. */
    private void stopAll() throws Exception {
        hosts.on(1, "systemctl kill --signal=KILL nacos");
        for (int host : HOSTS) {
            hosts.on(host, "systemctl stop --no-block nacos");
        }
        for (int host : HOSTS) {
            hosts.on(host, "systemctl stop nacos");
        }
    }

    private void importHomes() throws Exception {
        hosts.asOperator(
                0,
                """
                for n in 1 2 3; do
                    mkdir -p n$n
                    ssh -F ssh_config 10.42.0.1$n sudo tar -C /opt/nacos -chf - data | tar -C n$n -xf -
                done
                """);
        String command = "catamaran schema import-derby --time-zone UTC --url " + DATABASE;
        assertThat(hosts.asOperator(3, command + " n1")).contains("too-few-homes");
        hosts.asOperator(0, command + " n1 n2 n3");
    }

    private void startOnMysql() throws Exception {
        String password = Files.readString(hosts.folder().resolve("db-password")).strip();
        for (int host : HOSTS) {
            hosts.on(
                    host,
                    """
                    sed -i 's/ -p embedded//' /etc/systemd/system/nacos.service
                    cat >>/opt/nacos/conf/application.properties <<END
                    spring.datasource.platform=mysql
                    db.num=1
                    db.url.0=%s?characterEncoding=utf8&serverTimezone=UTC
                    db.user.0=nacos
                    db.password.0=%s
                    END
                    systemctl daemon-reload
                    systemctl start nacos
                    """
                            .formatted(DATABASE, password));
        }
    }

    private void upgrade() throws Exception {
        hosts.asOperator(
                0, INIT + "; sed -i /^settle:/d upgrade.yaml; echo 'settle: 10s' >>upgrade.yaml");
        hosts.asOperator(0, "catamaran upgrade upgrade.yaml --yes");
        for (int host : HOSTS) {
            assertThat(
                            json(hosts.logIn(host, "nacos"), "console/server/state")
                                    .path("version")
                                    .asString())
                    .isEqualTo(TARGET);
        }
    }

    private void assertSameAnswers() {
        for (int host : HOSTS) {
            eventually(() -> assertAnswers(hosts.logIn(host, "application")));
        }
    }

    private static void assertAnswers(Client client) throws Exception {
        assertThat(client.ok("GET", CONFIG + "chinese&tenant=shop")).isEqualTo(CHINESE);
        assertThat(client.ok("GET", CONFIG + "late")).isEqualTo(CHINESE);
        assertThat(client.ok("GET", CONFIG + "edited")).isEqualTo("second");
        assertThat(client.ok("GET", CONFIG + "beta")).isEqualTo("trial");
        assertThat(json(client, CONFIG + "beta&show=all").path("content").asString())
                .isEqualTo("first");
        assertThat(client.call("GET", CONFIG + "deleted").status()).isEqualTo(404);
        assertThat(client.call("DELETE", CONFIG + "chinese&tenant=shop").status()).isEqualTo(403);
        assertThat(history(client, "edited")).containsExactlyInAnyOrder("I first", "U first");
        assertThat(history(client, "deleted")).containsExactlyInAnyOrder("I first", "D first");
        assertThat(json(client, "console/namespaces").findValuesAsString("namespaceShowName"))
                .containsExactly("public", "Shop");
        assertThat(instances(client, "orders")).containsExactly("127.24.0.1", "127.24.0.2");
    }

    /** Each server inserts a config, updates an imported one, and registers an instance. */
    private void assertTakesWrites(String stage) throws Exception {
        for (int host : HOSTS) {
            Client client = hosts.logIn(host, "application");
            publish(client, stage + host, CHINESE);
            publish(client, "rewritten", stage + host);
            register(client, stage, host);
        }
        assertServesWrites(stage);
    }

    private void assertServesWrites(String stage) throws Exception {
        for (int host : HOSTS) {
            Client client = hosts.logIn(host, "application");
            eventually(
                    () -> {
                        for (int writer : HOSTS) {
                            assertThat(client.ok("GET", CONFIG + stage + writer))
                                    .isEqualTo(CHINESE);
                        }
                        assertThat(client.ok("GET", CONFIG + "rewritten")).isEqualTo(stage + 3);
                        assertThat(instances(client, stage))
                                .containsExactly("127.24.0.1", "127.24.0.2", "127.24.0.3");
                    });
        }
    }

    private static void publish(Client client, String key, String content) throws Exception {
        assertThat(
                        client.ok(
                                "POST",
                                CONFIG + key,
                                "-dcontent=" + URLEncoder.encode(content, UTF_8)))
                .isEqualTo("true");
    }

    private static void register(Client client, String service, int number) throws Exception {
        client.ok(
                "POST",
                "ns/instance?ephemeral=false&port=8080&serviceName=%s&ip=127.24.0.%d"
                        .formatted(service, number));
    }

    private static List<String> instances(Client client, String service) throws Exception {
        return json(client, "ns/instance/list?serviceName=" + service)
                .findValuesAsString("ip")
                .stream()
                .sorted()
                .toList();
    }

    /** The operation and the content of each revision. */
    private static List<String> history(Client client, String dataId) throws Exception {
        String path = "cs/history?group=G&dataId=" + dataId;
        List<String> revisions = new ArrayList<>();
        for (String id : json(client, path + "&search=accurate").findValuesAsString("id")) {
            JsonNode revision = json(client, path + "&nid=" + id);
            revisions.add(
                    revision.path("opType").asString().strip()
                            + " "
                            + revision.path("content").asString());
        }
        return revisions;
    }

    private static JsonNode json(Client client, String path) throws Exception {
        return JsonMapper.shared().readTree(client.ok("GET", path));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(5))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(assertion);
    }

    /** The path with this ending among those of a property; without one, the test is skipped. */
    private static Path supplied(String name, String ending) {
        String property = "catamaran.it." + name;
        return Stream.of(System.getProperty(property, "").split(",", -1))
                .filter(path -> !path.isBlank() && path.endsWith(ending))
                .map(ROOT::resolve)
                .findFirst()
                .orElseGet(() -> abort("-D" + property + " names no *" + ending));
    }
}
