package dev.catamaran.it.bridge;

import static dev.catamaran.it.bridge.Registry.eventually;
import static dev.catamaran.it.bridge.Registry.idle;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.bridge.FaultyProxy.Fault;
import dev.catamaran.it.bridge.Registry.Host;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosConfigClient;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A bridge from the dry run to the finish, with logins, edits, configs and bad input. */
@InSuite(Suite.TOOLS)
@Tag("full")
class BridgeOperationsIT {

    /** Keeps an instance of Nacos 1.x alive without heartbeats. */
    private static final String LASTING =
            "{\"preserved.heart.beat.timeout\":\"9000000\",\"preserved.ip.delete.timeout\":\"9000000\"%s}";

    private static final String[] STORED = {"ephemeral", "false"};
    private static final String[] ELSEWHERE = {"namespaceId", "undeclared"};
    private static final String NON_ASCII = "订单";

    private static final String REFUSED_BY_1X = "shop/cart+v2";

    @TempDir Path folder;

    private Registry older;
    private Registry newer;
    private FaultyProxy proxy;
    private NacosClient application;

    @Test
    void toNacos2() throws Exception {
        play("2");
    }

    @Test
    void toNacos3() throws Exception {
        play("3.1.0");
    }

    private void play(String version) throws Exception {
        ServerKind target = Registry.target(version);
        SuppliedServer withLogin =
                Registry.supplied(1)
                        .setting("nacos.core.auth.enabled", "true")
                        .setting("nacos.core.auth.system.type", "nacos")
                        .setting("nacos.core.auth.server.identity.key", "serverIdentity")
                        .setting("nacos.core.auth.server.identity.value", "security")
                        .setting("nacos.core.auth.default.token.secret.key", "a".repeat(64));
        try (Registry first = new Registry(withLogin);
                Registry second = new Registry(target);
                FaultyProxy beforeOld = new FaultyProxy(first.address())) {
            older = first;
            newer = second;
            proxy = beforeOld;
            older.awaitUp();
            newer.awaitUp();
            String login =
                    older.send("POST", "/v1/auth/login", "username", "nacos", "password", "nacos");
            older.node()
                    .api()
                    .useToken(JsonMapper.shared().readTree(login).get("accessToken").asString());
            // Nacos 1.x lets a user log in some seconds before it knows the user's roles
            eventually("the user's rights").untilAsserted(() -> older.ips("orders"));
            try (NacosClient client =
                    NacosClient.connect("2.5.2", List.of(newer.address()), folder)) {
                application = client;
                populate();
                refusesWhatCannotBeBridged();
                dryRunWritesNothing();
                bridgeAndFinish();
            }
        }
    }

    private void bridgeAndFinish() throws Exception {
        // the published 3.x runs naming alone
        boolean configs = !newer.isV3();
        String[] options = configs ? new String[] {"--configs", "--delete-configs"} : new String[0];
        try (BridgeProcess bridge = verb("run", "nacos", options)) {
            copiesEverything();
            namesEachProblemOnce(bridge);
            editsStayAndOriginalsWin(bridge);
            if (configs) {
                copiesConfigsButKeepsEdits(bridge);
            }
            aSourceThatHangsOrAnswersHalfRemovesNothing(bridge);
            namesEachProblemOnce(bridge);
        }
        try (BridgeProcess restarted = verb("run", "wrong")) {
            restarted.awaitLine("Check the user and the password. Copies of its instances stay");
            restarted.awaitLine("active |");
            assertThat(newer.ips("orders")).hasSize(2);
        }
        try (BridgeProcess bridge = verb("run", "nacos")) {
            reportsWhoIsLeft();
            finishes(bridge);
        }
    }

    private BridgeProcess verb(String verb, String password, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve(password), password + "\r\n");
        List<String> options =
                new ArrayList<>(
                        List.of("--old-user", "nacos", "--old-password-file", file.toString()));
        options.addAll(List.of(more));
        return new BridgeProcess(
                folder, verb, proxy.address(), newer.address(), options.toArray(String[]::new));
    }

    private void lasting(String service, String ip, String labels, String... more)
            throws IOException {
        older.instance(
                "POST",
                service,
                ip,
                Stream.concat(Stream.of("metadata", LASTING.formatted(labels)), Stream.of(more))
                        .toArray(String[]::new));
    }

    private void populate() throws IOException {
        lasting(
                "orders",
                "127.3.0.1",
                ",\"note\":\"a&b=c+d 100% " + NON_ASCII + "\"",
                "weight",
                "3");
        lasting("orders", "127.3.0.2", "");
        older.send("PUT", "/v1/ns/service", "serviceName", "orders", "protectThreshold", "0.25");
        lasting("hidden", "127.3.0.3", "", ELSEWHERE);

        lasting("labelled", "127.3.0.5", ",\"long\":\"" + "x".repeat(1_500) + "\"");
        lasting("labelled", "127.3.0.6", "");
        older.instance("POST", "database", "127.3.0.7", STORED);
        older.send(
                "PUT",
                "/v1/ns/cluster",
                "serviceName",
                "database",
                "clusterName",
                "DEFAULT",
                "checkPort",
                "80",
                "useInstancePort4Check",
                "true",
                "healthChecker",
                "{\"type\":\"NONE\"}");
        older.instance("POST", "mixed", "127.3.0.8", STORED);
        older.send(
                "POST",
                "/v1/console/namespaces",
                "customNamespaceId",
                "prod",
                "namespaceName",
                "Production",
                "namespaceDesc",
                "Takes real orders");
        eventually("the client to connect")
                .ignoreExceptions()
                .untilAsserted(() -> application.registerEphemeral("mixed", "127.4.0.8", 80));
        application.registerEphemeral("payments", "127.4.0.1", 80);
        application.registerEphemeral(REFUSED_BY_1X, "127.4.0.4", 80);
        publish(older, "app.yaml", "v: 1");
        publish(older, "gone.yaml", "v: 1");
        older.send(
                "POST",
                "/v1/cs/configs",
                "tenant",
                "configs-only",
                "dataId",
                "lone.yaml",
                "group",
                "DEFAULT_GROUP",
                "content",
                "v: 1");
        eventually("the lists to settle").until(() -> newer.ips("payments").size() == 1);
    }

    private void refusesWhatCannotBeBridged() throws Exception {
        assertThat(verb("run", "wrong").ends(3))
                .contains("the old cluster", "Check the user and the password");
        assertThat(new BridgeProcess(folder, "run", older.address(), newer.address()).ends(3))
                .contains("--old-user");
        try (FaultyProxy alias = new FaultyProxy(newer.address())) {
            assertThat(new BridgeProcess(folder, "run", alias.address(), newer.address()).ends(3))
                    .contains("are one cluster");
        }
    }

    private void dryRunWritesNothing() throws Exception {
        assertThat(verb("run", "nacos", "--dry-run", "--except", "undeclared").ends(0))
                .contains("would register in new: public##DEFAULT_GROUP@@orders 127.3.0.1:80")
                .contains("would register in old: public##DEFAULT_GROUP@@payments 127.4.0.1:80")
                .doesNotContain("hidden");
        assertThat(newer.ips("orders")).isEmpty();
        assertThat(older.ips("payments")).isEmpty();
        assertThat(newer.ips("catamaran-bridge")).isEmpty();
    }

    private void copiesEverything() throws IOException {
        eventually("copies")
                .untilAsserted(
                        () -> {
                            assertThat(newer.ips("orders")).hasSize(2);
                            assertThat(newer.ips("hidden", ELSEWHERE)).hasSize(1);
                            assertThat(newer.hosts("database"))
                                    .singleElement()
                                    .matches(host -> !host.ephemeral());
                            assertThat(older.ips("payments")).containsExactly("127.4.0.1");
                            assertThat(settings("orders")).contains("0.25");
                            assertThat(settings("database")).contains("NONE");
                        });
        Host copy = host(newer, "orders", "127.3.0.1");
        assertThat(copy.weight()).isEqualTo(3);
        assertThat(copy.metadata()).containsEntry("note", "a&b=c+d 100% " + NON_ASCII);
        if (!newer.isV3()) {
            eventually("the namespace")
                    .until(
                            () ->
                                    newer.send("GET", "/v1/console/namespaces")
                                            .contains("Production"));
            assertThat(newer.send("GET", "/v1/console/namespaces")).contains("Takes real orders");
        }
    }

    private String settings(String service) throws IOException {
        return newer.send(
                "GET",
                newer.isV3() ? "/v3/admin/ns/service" : "/v1/ns/catalog/service",
                "serviceName",
                service);
    }

    private static Host host(Registry registry, String service, String ip) throws IOException {
        List<Host> hosts =
                registry.hosts(service).stream().filter(one -> one.ip().equals(ip)).toList();
        assertThat(hosts).hasSize(1);
        return hosts.get(0);
    }

    private void namesEachProblemOnce(BridgeProcess bridge) throws IOException {
        for (String service : List.of(REFUSED_BY_1X, "labelled", "mixed")) {
            bridge.awaitLine("@@" + service);
            assertThat(bridge.linesWith("@@" + service))
                    .singleElement()
                    .asString()
                    .containsAnyOf("Change that name", "Register all its instances as one kind");
        }
        assertThat(newer.ips("labelled")).containsExactly("127.3.0.6");
        assertThat(older.ips("mixed")).containsExactly("127.3.0.8");
        assertThat(newer.ips("mixed")).containsExactly("127.4.0.8");
    }

    private void editsStayAndOriginalsWin(BridgeProcess bridge) throws IOException {
        lasting("orders", "127.3.0.1", "", "enabled", "false");
        eventually("the disabled instance to go").until(() -> newer.ips("orders").size() == 1);
        lasting("orders", "127.3.0.1", "", "weight", "5");
        eventually("it to be back")
                .untilAsserted(
                        () -> assertThat(host(newer, "orders", "127.3.0.1").weight()).isEqualTo(5));

        // as the console does, the edit sends all metadata, with the marks
        String shown =
                JsonMapper.shared()
                        .writeValueAsString(host(newer, "orders", "127.3.0.2").metadata());
        newer.instance("PUT", "orders", "127.3.0.2", "weight", "9", "metadata", shown);
        bridge.awaitLine("127.3.0.2:80 has a copy that an operator edited");
        idle(Duration.ofSeconds(5));
        assertThat(host(newer, "orders", "127.3.0.2").weight()).isEqualTo(9);
        assertThat(host(older, "orders", "127.3.0.2").weight()).isEqualTo(1);

        application.registerEphemeral("orders", "127.3.0.2", 80);
        eventually("the original to replace the edited copy")
                .untilAsserted(
                        () -> assertThat(host(newer, "orders", "127.3.0.2").isCopy()).isFalse());
    }

    private static void publish(Registry registry, String dataId, String content)
            throws IOException {
        registry.send(
                "POST",
                "/v1/cs/configs",
                "dataId",
                dataId,
                "group",
                "DEFAULT_GROUP",
                "content",
                content);
    }

    private String configAtNew(String dataId) throws IOException {
        NacosApi.Reply reply =
                newer.node()
                        .api()
                        .get("/v1/cs/configs", Map.of("dataId", dataId, "group", "DEFAULT_GROUP"));
        return reply.status() == 404 ? "absent" : reply.text();
    }

    private void copiesConfigsButKeepsEdits(BridgeProcess bridge) throws IOException {
        eventually("the configs")
                .until(
                        () ->
                                configAtNew("app.yaml").equals("v: 1")
                                        && configAtNew("gone.yaml").equals("v: 1"));
        eventually("the config of a namespace that nobody declared")
                .ignoreExceptions()
                .until(
                        () ->
                                newer.send(
                                                "GET",
                                                "/v1/cs/configs",
                                                "tenant",
                                                "configs-only",
                                                "dataId",
                                                "lone.yaml",
                                                "group",
                                                "DEFAULT_GROUP")
                                        .equals("v: 1"));
        publish(older, "app.yaml", "v: " + NON_ASCII);
        older.send("DELETE", "/v1/cs/configs", "dataId", "gone.yaml", "group", "DEFAULT_GROUP");
        eventually("the changes")
                .until(
                        () ->
                                configAtNew("app.yaml").equals("v: " + NON_ASCII)
                                        && configAtNew("gone.yaml").equals("absent"));
        publish(newer, "app.yaml", "v: edited");
        publish(older, "app.yaml", "v: 3");
        bridge.awaitLine("app.yaml differs in the new cluster");
        idle(Duration.ofSeconds(5));
        assertThat(configAtNew("app.yaml")).isEqualTo("v: edited");
    }

    /** Together the faults last longer than a lease, so the copies must have been renewed. */
    private void aSourceThatHangsOrAnswersHalfRemovesNothing(BridgeProcess bridge)
            throws IOException {
        for (Fault fault : List.of(Fault.HANG, Fault.HALF)) {
            proxy.inject(fault);
            await().during(Duration.ofSeconds(95))
                    .atMost(Duration.ofSeconds(130))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () ->
                                    newer.hosts("hidden", ELSEWHERE).stream()
                                                    .anyMatch(Host::healthy)
                                            && newer.ips("orders").size() == 2);
        }
        proxy.inject(Fault.NONE);
        bridge.awaitLine("the old cluster answers again");
        assertThat(bridge.linesWith("Check --old and that its servers run. Copies")).hasSize(1);
        eventually("the copies at old to be back").until(() -> older.ips("payments").size() == 1);
    }

    private void reportsWhoIsLeft() throws Exception {
        Map<String, String> login = Map.of("username", "nacos", "password", "nacos");
        Path page = folder.resolve("report.html");
        try (NacosClient consumer =
                        NacosClient.connect("1.4.7", List.of(older.address()), folder, login);
                NacosConfigClient listener =
                        NacosConfigClient.connect(
                                "1.4.7", List.of(older.address()), folder, "127.0.0.1", login)) {
            consumer.subscribe("payments");
            listener.read("app.yaml");
            listener.listen("app.yaml", content -> {});
            JsonNode report =
                    JsonMapper.shared()
                            .readTree(
                                    verb("report", "nacos", "--json", "--html", page.toString())
                                            .ends(3));
            assertThat(report.get("users"))
                    .map(
                            user ->
                                    user.get("activity").asString()
                                            + " "
                                            + user.get("name").asString()
                                            + " "
                                            + user.get("address").asString())
                    .contains(
                            "registers public##DEFAULT_GROUP@@orders 127.3.0.1:80",
                            "registers undeclared##DEFAULT_GROUP@@hidden 127.3.0.3:80",
                            "subscribes public##DEFAULT_GROUP@@payments 127.0.0.1",
                            "listens config (default)/DEFAULT_GROUP/app.yaml 127.0.0.1")
                    .noneMatch(user -> user.contains("127.4.0.1"));
            assertThat(report.get("blockers").toString()).contains("127.3.0.8:80 is persistent");
            assertThat(page).content(UTF_8).contains("Not safe to stop", "127.3.0.1:80");
            assertThat(verb("finish", "nacos", "--collect-for", "0").ends(3))
                    .contains("By address", "Nothing was changed");
            assertThat(host(newer, "database", "127.3.0.7").isCopy()).isTrue();
        }
    }

    private void finishes(BridgeProcess bridge) throws Exception {
        older.instance("DELETE", "orders", "127.3.0.1");
        older.instance("DELETE", "orders", "127.3.0.2");
        older.instance("DELETE", "hidden", "127.3.0.3", ELSEWHERE);

        older.instance("DELETE", "labelled", "127.3.0.5");
        older.instance("DELETE", "labelled", "127.3.0.6");
        older.instance("DELETE", "mixed", "127.3.0.8", STORED);
        // the old server forgets subscribers and listeners within 30 s
        idle(Duration.ofSeconds(35));

        assertThat(
                        verb(
                                        "report",
                                        "nacos",
                                        "--only",
                                        "prdo",
                                        "--quiet-for",
                                        "0",
                                        "--collect-for",
                                        "0")
                                .ends(3))
                .contains("--only prdo/*/* matches no service");
        if (!newer.isV3()) {
            String[] late = {
                "tenant",
                "found-late",
                "dataId",
                "late.yaml",
                "group",
                "DEFAULT_GROUP",
                "content",
                "v: 1"
            };
            older.send("POST", "/v1/cs/configs", late);
            assertThat(verb("report", "nacos", "--quiet-for", "0", "--collect-for", "0").ends(3))
                    .contains("late.yaml is missing or outdated");
            newer.send("POST", "/v1/cs/configs", late);
        }
        assertThat(verb("report", "nacos", "--quiet-for", "6").ends(0)).contains("Safe to stop");
        assertThat(verb("finish", "nacos", "--quiet-for", "0").ends(0))
                .contains("1 persistent copies", "can be switched off");

        assertThat(bridge.ends(0)).contains("as bridge finish asks");
        assertThat(host(newer, "database", "127.3.0.7").metadata()).isEmpty();
        assertThat(older.ips("payments")).isEmpty();
        assertThat(newer.ips("payments")).containsExactly("127.4.0.1");
        assertThat(newer.ips("orders")).containsExactly("127.3.0.2");
    }
}
