package dev.catamaran.server.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.server.health.CheckDuties;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.settings.ServerSettings;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The naming API of one member through a whole upgrade and two restarts, in that order. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NamingApiTest {
    private static final String V1 = "/nacos/v1/ns/";
    private static final String V2 = "/nacos/v2/ns/";
    private static final String OK = "200 ok";
    private static final String OK_V2 = "200 {\"code\":0,\"message\":\"success\",\"data\":\"ok\"}";
    private static final String LASTING =
            "{\"preserved.heart.beat.timeout\":\"900000\",\"preserved.ip.delete.timeout\":\"900000\"}";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> ADDRESSES =
            List.of(
                    "db1.shop.invalid",
                    "db_2.invalid",
                    "::ffff:127.0.0.9",
                    "[::ffff:127.0.0.9]",
                    "::1");
    private static final List<String> NAMES_OF_1X =
            List.of("providers:a.B:1.0:", "a@b", "n".repeat(194));
    private static final List<String> NAMES_OF_2X =
            List.of("providers:a.B$C::", "a/b*c", "a..b", "a#b", "订单", "n".repeat(512));

    private Path home;
    private LiveMember member;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        member = LiveMember.start(home, Map.of("catamaran.health-checks", "off"));
        awaitReady();
    }

    private void awaitReady() {
        await().atMost(PATIENCE)
                .until(() -> get("/catamaran/v1/status").path("takesWrites").asBoolean());
    }

    private void restart() throws Exception {
        member = member.restart();
        awaitReady();
    }

    @AfterAll
    void stop() {
        member.close();
    }

    /** Adds parameters, given as names and values in turn. */
    private static String url(String path, String... params) {
        StringBuilder url = new StringBuilder(path);
        for (int i = 0; i < params.length; i += 2) {
            url.append(url.indexOf("?") < 0 ? '?' : '&')
                    .append(params[i])
                    .append('=')
                    .append(URLEncoder.encode(params[i + 1], UTF_8));
        }
        return url.toString();
    }

    private String call(String method, String path, String... params) throws Exception {
        return member.send(method, url(path, params), "");
    }

    private JsonNode get(String path, String... params) throws Exception {
        return member.get(url(path, params));
    }

    private void ok(String method, String path, String... params) throws Exception {
        assertThat(call(method, V1 + path, params))
                .as("%s %s %s", method, path, List.of(params))
                .isEqualTo(OK);
    }

    private void setSwitch(String entry, String value) throws Exception {
        ok("PUT", "operator/switches", "entry", entry, "value", value);
    }

    private JsonNode host(String service, int port) throws Exception {
        return get(V1 + "instance?ip=127.0.0.9&port=" + port, "serviceName", service);
    }

    private List<String> addresses(String service) throws Exception {
        return get(V1 + "instance/list", "serviceName", service)
                .path("hosts")
                .valueStream()
                .map(host -> host.path("ip").asString())
                .toList();
    }

    private void atEveryAddress(String method, List<String> services) throws Exception {
        for (String service : services) {
            for (String ip : ADDRESSES) {
                ok(method, "instance?port=3306&ephemeral=false", "serviceName", service, "ip", ip);
            }
        }
    }

    private void assertEveryAddress(List<String> services) throws Exception {
        for (String service : services) {
            assertThat(addresses(service))
                    .as(service)
                    .containsExactlyInAnyOrderElementsOf(ADDRESSES);
        }
    }

    /** A service with an ephemeral instance at port 1 and a persistent one at port 2. */
    private void patchAndBatchBothKinds(String service, String patchedMetadata) throws Exception {
        for (int port = 1; port <= 2; port++) {
            String instance = "instance?ip=127.0.0.9&port=" + port + "&serviceName=" + service;
            ok("POST", instance + "&weight=2&metadata=a=1&ephemeral=" + (port == 1));
            ok("PATCH", instance + "&metadata=b=2");
            assertThat(host(service, port).path("weight").asDouble()).isEqualTo(2);
            ok("PATCH", instance + "&weight=7");
            assertThat(host(service, port).path("weight").asDouble()).isEqualTo(7);
            assertThat(host(service, port).path("metadata")).hasToString(patchedMetadata);
            assertThat(call("PATCH", V1 + instance + "&weight=-1")).startsWith("400 ");
        }
        String batch = V1 + "instance/metadata/batch?serviceName=" + service;
        String both =
                "[{\"ip\":\"127.0.0.9\",\"port\":\"1\"},{\"ip\":\"127.0.0.9\",\"port\":2,\"ephemeral\":false},{\"ip\":\"127.0.0.9\",\"port\":3}]";
        assertThat(call("PUT", batch, "metadata", "c=3", "instances", both))
                .isEqualTo(
                        "200 {\"updated\":[\"127.0.0.9:1:unknown:DEFAULT:ephemeral\",\"127.0.0.9:2:unknown:DEFAULT:persist\"]}");
        assertThat(call("DELETE", batch, "metadata", "c=", "consistencyType", "persist"))
                .isEqualTo("200 {\"updated\":[\"127.0.0.9:2:unknown:DEFAULT:persist\"]}");
        assertThat(call("DELETE", batch, "metadata", "c=", "instances", "[{"))
                .startsWith("400 ")
                .contains("'instances'");
        assertThat(host(service, 1).at("/metadata/c").asString()).isEqualTo("3");
        assertThat(host(service, 2).path("metadata")).hasToString(patchedMetadata);
        assertThat(call("DELETE", batch, "metadata", "c=", "consistencyType", "ephemeral"))
                .startsWith("200 ");
        assertThat(host(service, 1).path("metadata")).hasToString(patchedMetadata);
    }

    @Test
    @Order(1)
    void editsAsNacos1x() throws Exception {
        patchAndBatchBothKinds("mixed", "{\"b\":\"2\"}");
        assertThat(call("PUT", V1 + "instance/metadata/batch?serviceName=mixed&metadata=x=1"))
                .isEqualTo("200 {\"updated\":[]}");
        assertThat(call("PATCH", V1 + "instance?serviceName=mixed&ip=127.0.0.9&port=9&weight=1"))
                .startsWith("400 ");
    }

    @Test
    @Order(1)
    void listsAsNacos1x() throws Exception {
        ok("POST", "instance?namespaceId=agents&serviceName=a&ip=127.0.0.9&port=1");
        ok("POST", "instance?serviceName=for-dns&ip=127.0.0.9&port=1");
        int names = get(V1 + "api/allDomNames").path("count").asInt();
        ok("POST", "instance?namespaceId=agents&serviceName=G@@a&ip=127.0.0.9&port=1");
        String list = V1 + "instance/list?namespaceId=agents&serviceName=a";

        assertThat(get(V1 + "api/allDomNames").path("count").asInt()).isEqualTo(names);
        assertThat(get(list + "&env=test").path("env").asString()).isEqualTo("test");
        assertThat(get(list + "&isCheck=true")).isEmpty();
        assertThat(get(list + "&isCheck=true&clusters=none").has("hosts")).isTrue();
        assertThat(
                        member.send(
                                "GET",
                                list,
                                "",
                                "User-Agent",
                                "",
                                "Client-Version",
                                "Nacos-Java-Client:v1.1.4"))
                .contains("\"dom\":\"DEFAULT_GROUP@@a\"");
        assertThat(member.send("GET", V1 + "api/allDomNames", "", "User-Agent", "Nacos-DNS:v1.0.1"))
                .contains("\"doms\":[", "\"for-dns\"")
                .doesNotContain("\"a\"");
    }

    @Test
    @Order(1)
    void selectsServicesAndAnswersTheOldCalls() throws Exception {
        ok("POST", "service?namespaceId=lists&serviceName=a&groupName=G&metadata=team=x");
        ok("POST", "instance?namespaceId=lists&serviceName=b&ip=127.0.0.9&port=1&metadata=zone=y");
        String list = V1 + "service/list?namespaceId=lists&pageNo=1&pageSize=20000&groupName=*";

        assertThat(get(list).path("doms")).hasToString("[\"DEFAULT_GROUP@@b\",\"G@@a\"]");
        assertThat(get(list, "selector", selector("SERVICE.label.team = 'x'")).path("doms"))
                .hasToString("[\"G@@a\"]");
        assertThat(get(list, "selector", selector("INSTANCE.metadata.zone = 'y'")).path("doms"))
                .hasToString("[\"DEFAULT_GROUP@@b\"]");
        assertThat(call("GET", list, "selector", selector("zone")))
                .startsWith("400 ")
                .contains("selector");
        assertThat(get(V1 + "api/allDomNames").at("/doms/lists")).hasSize(2);
        assertThat(get(V1 + "api/srvIPXT?namespaceId=lists&dom=b").path("hosts")).hasSize(1);
        assertThat(
                        get(V1 + "api/clientBeat?namespaceId=lists&dom=b&ip=127.0.0.9&port=1")
                                .path("code")
                                .asInt())
                .isEqualTo(10_200);

        // without a CMDB no consumer has labels, so a label selector hides nothing
        ok(
                "PUT",
                "service?namespaceId=lists&serviceName=b&protectThreshold=0",
                "selector",
                selector("CONSUMER.label.zone = PROVIDER.label.zone"));
        assertThat(
                        get(V1 + "instance/list?namespaceId=lists&serviceName=b&clientIP=127.0.0.1")
                                .path("hosts"))
                .hasSize(1);
    }

    private static String selector(String expression) {
        return "{\"type\":\"label\",\"expression\":\"" + expression + "\"}";
    }

    @Test
    @Order(1)
    void obeysTheTrafficSwitches() throws Exception {
        String read = V1 + "instance/list?serviceName=limited";
        String write = V1 + "instance?serviceName=limited&ip=127.0.0.9&port=1";
        setSwitch("overriddenServerStatus", "READ_ONLY");
        assertThat(get(V1 + "operator/metrics").path("status").asString()).isEqualTo("READ_ONLY");
        assertThat(call("GET", read)).startsWith("200 ");
        assertThat(call("POST", write)).startsWith("503 ").contains("overriddenServerStatus");
        assertThat(member.send("POST", write, "", "User-Agent", "Nacos-Server:1.4.6"))
                .isEqualTo(OK);
        setSwitch("overriddenServerStatus", "null");

        setSwitch("limitedUrlMap", read + ":429,/nacos/v1/ns/operator:500");
        assertThat(call("GET", read)).startsWith("429");
        assertThat(call("GET", V1 + "instance/list?serviceName=other")).startsWith("200 ");
        setSwitch("limitedUrlMap", "");
        assertThat(call("GET", read)).startsWith("200 ");
    }

    @Test
    @Order(1)
    void aLocalSwitchLastsUntilTheClusterWritesItsSwitches() throws Exception {
        for (int round = 0; round < 2; round++) {
            ok("PUT", "operator/switches?entry=check&value=false&debug=true");
            assertThat(
                            member.bean(CheckDuties.class)
                                    .get()
                                    .orElseThrow()
                                    .switches()
                                    .flag(SwitchField.HEALTH_CHECK_ENABLED))
                    .isFalse();
            assertThat(
                            member.bean(NamingService.class)
                                    .switches()
                                    .flag(SwitchField.HEALTH_CHECK_ENABLED))
                    .isFalse();
            assertThat(get(V1 + "operator/switches").path("healthCheckEnabled").asBoolean())
                    .isFalse();
            setSwitch("check", "true");
            await().atMost(PATIENCE)
                    .until(
                            () ->
                                    get(V1 + "operator/switches")
                                            .path("healthCheckEnabled")
                                            .asBoolean());
        }
    }

    @Test
    @Order(1)
    void namesAParameterThatCannotBeRead() throws Exception {
        for (String metadata : List.of("load=100%", "n=%B6%A9%B5%A5")) {
            assertThat(
                            member.send(
                                    "POST",
                                    V1 + "instance?serviceName=a&ip=127.0.0.9&port=80",
                                    "metadata=" + metadata,
                                    "Content-Type",
                                    "application/x-www-form-urlencoded"))
                    .startsWith("400 ")
                    .contains("'metadata'");
        }
        assertThat(call("GET", "/catamaran/v1/diff?limit=all"))
                .startsWith("400 ")
                .contains("'limit'");
    }

    @Test
    @Order(2)
    void preflightNamesWhatNacos2xWouldRefuse() throws Exception {
        ok("POST", "instance?serviceName=both&ip=127.0.0.9&port=1&clusterName=A");
        ok("POST", "instance?serviceName=both&ip=127.0.0.9&port=1&clusterName=B");
        ok("POST", "instance?serviceName=both&ip=127.0.0.9&port=2&ephemeral=false");

        Map<String, String> evidence =
                get("/catamaran/v1/preflight")
                        .valueStream()
                        .collect(
                                Collectors.toMap(
                                        one -> one.path("check").asString(),
                                        one -> one.path("evidence").asString()));
        assertThat(evidence.get("both-kinds-of-instance")).contains("public##DEFAULT_GROUP@@both");
        assertThat(evidence.get("address-in-two-clusters"))
                .endsWith("(1): public##DEFAULT_GROUP@@both 127.0.0.9:1");
        assertThat(get("/catamaran/v1/status").at("/leases/count").asInt())
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    @Order(3)
    void namesAndAddressesSurviveARestartAndTheSwitch() throws Exception {
        atEveryAddress("POST", NAMES_OF_1X);
        restart();
        assertEveryAddress(NAMES_OF_1X);
        ok("POST", "service?serviceName=web&protectThreshold=0.5&metadata=team=x");
        ok("POST", "instance?serviceName=web&ip=127.0.0.9&port=1", "metadata", LASTING);

        member.climbTo("MIRRORING");
        member.climbTo("JRAFT");
        assertEveryAddress(NAMES_OF_1X);
        atEveryAddress("DELETE", NAMES_OF_1X.subList(0, 1));
        awaitEqualStacks();
        atEveryAddress("POST", NAMES_OF_1X.subList(0, 1));
        for (String name : NAMES_OF_2X) {
            assertThat(
                            call(
                                    "POST",
                                    V1 + "instance?ip=127.0.0.9&port=1&ephemeral=false",
                                    "serviceName",
                                    name))
                    .as("the mirror could not copy " + name)
                    .startsWith("400 ");
        }
        awaitEqualStacks();
    }

    private void awaitEqualStacks() {
        await().atMost(PATIENCE).until(() -> get("/catamaran/v1/diff").path("equal").asBoolean());
    }

    private ServiceRecord stored(String service) {
        return member.bean(PersistentRegistry.class)
                .table()
                .entry(ServiceKey.of("", "", service))
                .orElseThrow()
                .service();
    }

    @Test
    @Order(4)
    void aRecordFrom1xTakesTheKindOfItsInstances() {
        await().atMost(PATIENCE).until(() -> stored("web").ephemeral());

        assertThat(stored("web"))
                .isEqualTo(
                        ServiceRecord.of(ServiceKey.of("", "", "web"), 0.5f, Map.of("team", "x"))
                                .withEphemeral(true));
        awaitEqualStacks();
    }

    @Test
    @Order(5)
    void editsAsNacos2x() throws Exception {
        await().atMost(PATIENCE)
                .until(
                        () ->
                                call(
                                                "PUT",
                                                V1
                                                        + "operator/switches?entry=doubleWriteEnabled&value=false")
                                        .equals(OK));
        await().atMost(PATIENCE)
                .until(() -> get("/catamaran/v1/status").at("/leases/loaded").asBoolean());

        patchAndBatchBothKinds("mixed2", "{\"a\":\"1\",\"b\":\"2\"}");
        assertThat(call("PUT", V1 + "instance/metadata/batch?serviceName=mixed2&metadata=x=1"))
                .contains(":ephemeral", ":persist");
        assertThat(call("PATCH", V1 + "instance?serviceName=mixed2&ip=127.0.0.9&port=9&weight=1"))
                .startsWith("404 ");
        assertThat(call("GET", V1 + "catalog/service?serviceName=unknown")).startsWith("404 ");
        ok("PUT", "instance?serviceName=mixed2&ip=127.0.0.9&port=2&weight=4");
        JsonNode edited = get(V1 + "instance/list?serviceName=mixed2").at("/hosts/1");
        assertThat(edited.path("weight").asDouble()).isEqualTo(4);
        assertThat(edited.path("ephemeral").asBoolean()).isFalse();
        aLocalSwitchLastsUntilTheClusterWritesItsSwitches();
    }

    @Test
    @Order(5)
    void listsAnInstanceOfThePythonSdkOnce() throws Exception {
        String instance = "instance?serviceName=python&ip=127.0.0.9&port=1";
        String beat = "{\"ip\":\"127.0.0.9\",\"port\":1,\"cluster\":null}";
        ok("POST", instance, "clusterName", "None");

        assertThat(call("PUT", V1 + "instance/beat?serviceName=python", "beat", beat))
                .contains("10200");
        assertThat(addresses("python")).hasSize(1);

        ok("DELETE", instance);
        assertThat(addresses("python")).isEmpty();
    }

    @Test
    @Order(5)
    void listsAndAnswersHeartbeatsAsNacos2x() throws Exception {
        String list = V1 + "instance/list?serviceName=unknown&isCheck=true";
        String behindProxy = list + "&udpPort=9&clientIP=127.0.0.9";

        assertThat(get(list).path("cacheMillis").asInt()).isEqualTo(10_000);
        assertThat(member.send("GET", behindProxy, "", "User-Agent", "Nacos-Go-Client:v1.1.6"))
                .contains("\"cacheMillis\":3000");
        assertThat(call("PUT", V1 + "instance/beat?serviceName=unknown&ip=127.0.0.9&port=1"))
                .contains("20404", "lightBeatEnabled");
    }

    @Test
    @Order(6)
    void servesV2() throws Exception {
        String service = V2 + "service?serviceName=s&groupName=G";
        String instance = "?serviceName=s&groupName=G&ip=127.0.0.8&port=80";
        assertThat(call("GET", service)).startsWith("400 {\"code\":21008,");
        assertThat(call("POST", service + "&ephemeral=true")).isEqualTo(OK_V2);
        assertThat(call("POST", service)).startsWith("400 {\"code\":21007,");
        assertThat(call("PUT", service + "&protectThreshold=0.25")).isEqualTo(OK_V2);
        assertThat(get(service).at("/data/protectThreshold").asDouble()).isEqualTo(0.25);
        assertThat(get(service).at("/data/ephemeral").asBoolean()).isTrue();
        assertThat(get(V2 + "service/list?groupName=G").path("data"))
                .hasToString("{\"count\":1,\"services\":[\"s\"]}");

        assertThat(call("POST", V2 + "instance?serviceName=s"))
                .startsWith("400 {\"code\":10000,")
                .contains("'ip'");
        assertThat(call("POST", V2 + "instance" + instance + "&weight=-1"))
                .startsWith("400 {\"code\":21001,");
        assertThat(call("PUT", V2 + "instance" + instance)).startsWith("400 {\"code\":21004,");
        assertThat(call("POST", V2 + "instance" + instance)).isEqualTo(OK_V2);
        assertThat(call("PUT", V2 + "instance" + instance + "&weight=3")).isEqualTo(OK_V2);
        assertThat(get(V2 + "instance" + instance).at("/data/weight").asDouble()).isEqualTo(3);
        assertThat(get(V2 + "instance/list" + instance).at("/data/hosts/0/ip").asString())
                .isEqualTo("127.0.0.8");
        assertThat(call("PUT", V2 + "instance/beat" + instance)).contains("\"code\":10200");
        assertThat(get(V2 + "instance/statuses/G@@s").path("ips"))
                .hasToString("[\"127.0.0.8:80_true\"]");
        assertThat(
                        get(V2 + "catalog/instances?serviceName=G@@s&pageNo=1&pageSize=5")
                                .at("/data/instances"))
                .hasSize(1);
        assertThat(
                        get(V2 + "client/service/publisher/list" + instance)
                                .at("/data/0/clientId")
                                .asString())
                .isEqualTo("127.0.0.8:80#true");
        assertThat(
                        get(V2 + "client/publish/list", "clientId", "127.0.0.8:80#true")
                                .at("/data/0/serviceName")
                                .asString())
                .isEqualTo("s");
        assertThat(get(V2 + "client", "clientId", "::1:3306#false").at("/data/clientIp").asString())
                .isEqualTo("::1");
        assertThat(call("GET", V2 + "client?clientId=nobody")).startsWith("404 {\"code\":20004,");
        assertThat(call("DELETE", service)).startsWith("400 {\"code\":21009,");
        assertThat(call("DELETE", V2 + "instance" + instance)).isEqualTo(OK_V2);
        assertThat(call("GET", V2 + "instance" + instance)).startsWith("404 {\"code\":20004,");
        assertThat(call("DELETE", service)).isEqualTo(OK_V2);

        ok(
                "PUT",
                "cluster?serviceName=mixed&clusterName=DEFAULT&checkPort=80&useInstancePort4Check=true",
                "healthChecker",
                "{\"type\":\"NONE\"}");
        assertThat(
                        call(
                                "PUT",
                                V2
                                        + "health/instance?serviceName=mixed&ip=127.0.0.9&port=2&healthy=false"))
                .isEqualTo(OK_V2);
        assertThat(host("mixed", 2).path("healthy").asBoolean()).isFalse();
    }

    @Test
    @Order(7)
    void showsAndMovesAConnection() throws Exception {
        String loader = "/nacos/v2/core/loader/";
        try (RpcCaller client =
                new RpcCaller(member.bean(ServerSettings.class).port() + RpcPort.FOR_CLIENTS)) {
            String id =
                    RpcCaller.json(client.ask("ServerCheckRequest", "{}"))
                            .path("connectionId")
                            .asString();
            client.stream()
                    .onNext(
                            Payload.of(
                                    "ConnectionSetupRequest",
                                    "{\"clientVersion\":\"Nacos-Java-Client:v2.5.1\"}"));
            await().atMost(PATIENCE).until(() -> get(loader + "current").has(id));
            client.ask("SubscribeServiceRequest", "{\"serviceName\":\"web\"}");

            assertThat(get(V2 + "client?clientId=" + id).at("/data/version").asString())
                    .isEqualTo("Nacos-Java-Client:v2.5.1");
            assertThat(
                            get(V2 + "client/subscribe/list?clientId=" + id)
                                    .at("/data/0/serviceName")
                                    .asString())
                    .isEqualTo("web");
            assertThat(
                            get(V2 + "client/service/subscriber/list?serviceName=web")
                                    .at("/data/0/clientId")
                                    .asString())
                    .isEqualTo(id);
            assertThat(get(loader + "cluster").path("total").asInt()).isEqualTo(1);
            assertThat(call("GET", loader + "smartReloadCluster")).isEqualTo("200 Ok");
            assertThat(
                            call(
                                    "GET",
                                    loader
                                            + "reloadCurrent?count=0&redirectAddress=127.0.0.77:8848"))
                    .startsWith("400 ");
            assertThat(call("GET", loader + "reloadClient?connectionId=" + id))
                    .isEqualTo("200 success");
            await().atMost(PATIENCE)
                    .until(
                            () ->
                                    client.told().stream()
                                            .anyMatch(
                                                    told ->
                                                            told.type()
                                                                    .equals(
                                                                            "ConnectResetRequest")));
        }
    }

    @Test
    @Order(8)
    void namesOf2xSurviveARestartAndCanBeRemoved() throws Exception {
        List<String> all = Stream.concat(NAMES_OF_1X.stream(), NAMES_OF_2X.stream()).toList();
        atEveryAddress("POST", NAMES_OF_2X);
        String raft = "127.0.0.1:" + MemberInfo.raftPort(member.bean(ServerSettings.class).port());
        assertThat(
                        member.send(
                                "POST",
                                "/nacos/v2/core/ops/raft",
                                "{\"command\":\"doSnapshot\",\"value\":\"" + raft + "\"}"))
                .startsWith("200 {\"code\":200,");
        restart();
        assertEveryAddress(all);
        assertThat(stored("web").ephemeral()).isTrue();

        await().atMost(PATIENCE)
                .until(() -> call("GET", "/catamaran/v1/healthz/ready").startsWith("200"));
        assertThat(addresses("unknown")).isEmpty();
        atEveryAddress("DELETE", all);
        for (String service : all) {
            ok("DELETE", "service", "serviceName", service);
            assertThat(addresses(service)).isEmpty();
        }
    }
}
