package dev.catamaran.server.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.auth.AccessRules;
import dev.catamaran.server.auth.Tokens;
import dev.catamaran.server.relay.HttpRelay;
import dev.catamaran.server.relay.ScriptedUpstream;
import dev.catamaran.server.relay.UpstreamClient;
import dev.catamaran.server.relay.UpstreamWatch;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** A whole member with logins on and a context path of its own, before a scripted upstream. */
@Tag("full")
class RelayMemberTest {

    private static final String ADMIN_TOKEN = "an-admin-token-for-this-test";
    private static final String CONFIG = "/registry/v1/cs/configs?dataId=a&group=G";
    private static final String INSTANCE =
            "/registry/v1/ns/instance?serviceName=orders&ip=127.0.0.9&port=80";
    private static final String LIST = "/registry/v1/ns/instance/list?serviceName=orders";
    private static final String ROLES =
            """
            {"totalCount":4,"pageItems":[{"role":"ROLE_ADMIN","username":"root"},{"role":"rw","username":"writer"},
            {"role":"r","username":"reader"},{"role":"dev","username":"stranger"}],"pageNumber":1}\
            """;

    @TempDir static Path home;
    private static ScriptedUpstream upstream;
    private static LiveMember member;

    @BeforeAll
    static void start() throws IOException {
        upstream = new ScriptedUpstream();
        upstream.on("/v1/auth/roles", ROLES);
        upstream.on(
                "/v1/auth/permissions",
                """
                {"totalCount":3,"pageItems":[{"role":"rw","resource":":*:*","action":"rw"},
                {"role":"r","resource":":*:*","action":"r"},{"role":"dev","resource":"dev:*:*","action":"rw"}]}\
                """);
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(
                home.resolve("conf/application.properties"),
                """
                server.servlet.contextPath=/registry
                nacos.prometheus.metrics.enabled=true
                nacos.core.auth.enabled=true
                nacos.core.auth.default.token.secret.key=%s
                nacos.core.auth.server.identity.key=${UNSET_KEY:who}
                nacos.core.auth.server.identity.value=me
                """
                        .formatted(Tokens.SECRET));
        Path token = Files.writeString(home.resolve("conf/token"), ADMIN_TOKEN + "\r\n");
        member =
                LiveMember.start(
                        home,
                        Map.of(
                                "catamaran.config.upstream",
                                "http://" + upstream.address() + "/nacos",
                                "catamaran.admin.token-file",
                                token.toString()));
        awaitReady();
    }

    private static void awaitReady() {
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                as("writer", "POST", INSTANCE + "&ephemeral=false").equals("200 ok")
                                        && as("stranger", "GET", LIST + "&namespaceId=dev")
                                                .startsWith("200 "));
    }

    @AfterAll
    static void stop() {
        member.close();
        upstream.close();
    }

    private static String as(String user, String method, String path) throws Exception {
        return member.send(method, path, "", "Authorization", "Bearer " + Tokens.of(user));
    }

    @Test
    void passesOnTheCallersBytesAndAddressButNotTheMembersIdentity() throws Exception {
        upstream.on("/v1/cs/configs/listener", "a%02G%01");
        String form = "Listening-Configs=a%2502G%02张";

        String answer =
                member.send(
                        "POST",
                        "/registry/v1/cs/configs/listener?x=%25+1",
                        form,
                        "User-Agent",
                        "Nacos-Java-Client",
                        "Content-Type",
                        "application/x-www-form-urlencoded");
        member.send(
                "POST",
                "/registry/v1/cs/configs/listener?x=proxied",
                form,
                "X-Real-IP",
                "127.0.0.5");

        assertThat(answer).isEqualTo("200 a%02G%01");
        ScriptedUpstream.Request request = upstream.requests("listener?x=%25+1").get(0);
        assertThat(request.body()).isEqualTo(form);
        assertThat(request.headers().get("User-Agent")).containsExactly("Nacos-Java-Client");
        assertThat(request.headers().get("X-Forwarded-For")).containsExactly("127.0.0.1");
        assertThat(request.headers().get("who")).isNull();
        assertThat(upstream.requests("x=proxied").get(0).headers().get("X-Forwarded-For")).isNull();
    }

    @Test
    void passesOnALargePublishWithAChineseDataId() throws Exception {
        upstream.on("/v1/cs/configs", "true");
        String query = "dataId=%E8%AE%A2%E5%8D%95.yaml&group=G";
        String form = "content=" + "x".repeat(3 << 20);

        assertThat(
                        member.send(
                                "POST",
                                "/registry/v1/cs/configs?" + query,
                                form,
                                "Content-Type",
                                "application/x-www-form-urlencoded"))
                .isEqualTo("200 true");
        assertThat(upstream.requests(query))
                .singleElement()
                .matches(request -> request.body().equals(form));
    }

    @Test
    void takesAsLongAUrlAsNacosAlsoInARelayedCall() throws Exception {
        upstream.on("/v1/cs/configs", "true");
        // the scripted upstream takes less than the 512 KB of a member
        String content = "content=" + "x".repeat(300_000);
        String metadata = "&metadata=a%3D" + "x".repeat(200_000) + "&other=" + content;

        assertThat(member.send("POST", CONFIG + "&" + content, "")).isEqualTo("200 true");
        assertThat(upstream.requests(content)).hasSize(1);
        assertThat(as("writer", "POST", INSTANCE.replace("orders", "long") + metadata))
                .isEqualTo("200 ok");
    }

    @Test
    void aPollWhoseCallerHasGoneEnds() throws Exception {
        CountDownLatch over = new CountDownLatch(1);
        upstream.on(
                "/v1/cs/configs/listener",
                exchange ->
                        await().atMost(Duration.ofSeconds(60)).until(() -> over.getCount() == 0));
        HttpRelay relay = member.bean(HttpRelay.class);
        try (Socket poll =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        URI.create("http://" + member.address()).getPort())) {
            poll.getOutputStream()
                    .write(
                            "POST /registry/v1/cs/configs/listener?gone HTTP/1.0\r\n\r\n"
                                    .getBytes(UTF_8));
            await().until(() -> upstream.requests("?gone").size() == 1 && relay.size() == 1);

            poll.shutdownOutput();

            await().until(() -> relay.size() == 0);
        } finally {
            over.countDown();
        }
    }

    @Test
    void aWriteWaitsForAnUpstreamThatComesBack() throws Exception {
        upstream.on("/v1/cs/configs", "true");
        upstream.on(
                "/v1/cs/health", exchange -> ScriptedUpstream.answer(exchange, 503, "starting"));
        await().until(() -> member.bean(UpstreamWatch.class).get().forWrites().isEmpty());

        upstream.on("/v1/cs/health", "UP");

        assertThat(member.send("POST", CONFIG + "&content=held", "")).isEqualTo("200 true");
        assertThat(upstream.requests("content=held")).hasSize(1);
    }

    @Test
    void theOrderForTheCompanionNeedsAnAdminAndEndsWithoutNacos1() throws Exception {
        String path = "/catamaran/v1/upstream";
        String root = "Bearer " + Tokens.of("root");

        assertThat(as("writer", "POST", path)).startsWith("403 ");
        for (String bad : new String[] {"", "null", "{}", "{\"writes\":\"x\"}", "["}) {
            assertThat(member.send("POST", path, bad, "Authorization", root))
                    .as(bad)
                    .startsWith("400 ");
        }
        assertThat(member.send("POST", path, "{\"writes\":\"companion\"}", "Authorization", root))
                .isEqualTo(
                        "200 {\"writes\":\"auto\",\"writesTo\":[\""
                                + upstream.address()
                                + "\"],\"avoid\":\"\"}");
        assertThat(
                        member.send(
                                "POST",
                                path,
                                "{\"writes\":\"auto\",\"avoid\":\"127.0.0.9:1\"}",
                                "Authorization",
                                root))
                .endsWith("\"avoid\":\"127.0.0.9:1\"}");
    }

    @Test
    void streamsALargeAnswerAndLeadsRedirectsBackToItself() throws Exception {
        String large = "0123456789".repeat(300_000);
        upstream.on("/js/main.js", large);
        upstream.on(
                "",
                exchange -> {
                    exchange.getResponseHeaders()
                            .set("Location", "http://" + upstream.address() + "/nacos/");
                    ScriptedUpstream.answer(exchange, 302, "");
                });

        assertThat(member.send("GET", "/registry/js/main.js", "").equals("200 " + large)).isTrue();
        assertThat(raw("GET /registry HTTP/1.0\r\n\r\n"))
                .contains(" 302", "Location: /registry/\r\n");
    }

    @Test
    void neverPassesOffACutAnswerAsWholeAndNeverRepeatsAWrite() throws Exception {
        upstream.on(
                "/v1/cs/history",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody()
                            .write(new byte[Integer.parseInt(exchange.getRequestURI().getQuery())]);
                    exchange.getResponseBody().flush();
                    throw new IOException("cut");
                });
        upstream.on(
                "/v2/cs/config",
                exchange -> {
                    throw new IOException("cut");
                });

        assertThat(member.send("GET", "/registry/v1/cs/history?10", ""))
                .startsWith("503 not now")
                .contains("cut its answer off");
        assertThatThrownBy(() -> member.send("GET", "/registry/v1/cs/history?1000000", ""))
                .isInstanceOf(IOException.class);
        assertThat(member.send("POST", "/registry/v2/cs/config?dataId=a&group=G", "content=1"))
                .startsWith("503 outcome unknown");
        assertThat(upstream.requests("/v2/cs/config")).hasSize(1);
    }

    @Test
    void holdsMorePollsThanItHasThreads() throws Exception {
        CountDownLatch changed = new CountDownLatch(1);
        upstream.on(
                "/v1/cs/listener",
                exchange -> {
                    await().atMost(Duration.ofSeconds(60)).until(() -> changed.getCount() == 0);
                    ScriptedUpstream.answer(exchange, 200, "changed");
                });
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest poll =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://"
                                                + member.address()
                                                + "/registry/v1/cs/listener?held"))
                        .build();
        List<CompletableFuture<HttpResponse<String>>> polls = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            int sent = i;
            polls.add(http.sendAsync(poll, HttpResponse.BodyHandlers.ofString()));
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> upstream.requests("?held").size() == sent);
        }

        assertThat(as("reader", "GET", LIST)).startsWith("200 ");
        changed.countDown();
        assertThat(polls).allSatisfy(one -> assertThat(one.join().body()).isEqualTo("changed"));
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/v1/cs/ops/derby?sql=x, 403",
        "/registry/v1/cs/configs/../ops/derby, 403",
        "/registry/v1/cs/configs/%2e%2e/ops/derby, 403",
        "/registry/v1/cs/configs/..;/ops/derby, 403",
        "/registry/v1/cs/configs/%252e%252e/ops/derby, 400",
        "/registry/v1/cs/configs/a%3Fderby, 400",
        "/registry/js/../v1/core/derby, 403"
    })
    void noPathLeavesTheAllowList(String path, int status) throws IOException {
        assertThat(raw("GET " + path + " HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 " + status);
        assertThat(upstream.requests("derby")).isEmpty();
    }

    @Test
    void refusesAnOversizedUploadUnreadAndACallThatGoesInCircles() throws Exception {
        assertThat(raw("POST " + CONFIG + " HTTP/1.0\r\nContent-Length: 20000000\r\n\r\n"))
                .contains(" 413", "split the upload");
        assertThat(member.send("GET", CONFIG, "", UpstreamClient.RELAYED, "true"))
                .startsWith("503 ")
                .contains("catamaran.config.upstream");
    }

    private static String raw(String request) throws IOException {
        try (Socket socket =
                new Socket(
                        InetAddress.getLoopbackAddress(),
                        URI.create("http://" + member.address()).getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void withoutItsUpstreamItRefusesConfigurationAndServesNamingAlsoAfterARestart()
            throws Exception {
        upstream.on(
                "/v1/cs/health",
                exchange -> ScriptedUpstream.answer(exchange, 404, "another context path"));
        try {
            await().until(() -> member.send("GET", CONFIG, "").startsWith("503 not now"));
            member = member.restart();
            awaitReady();

            assertThat(member.send("GET", CONFIG, ""))
                    .startsWith("503 not now")
                    .contains(upstream.address());
            assertThat(as("reader", "POST", INSTANCE)).startsWith("403 ");
        } finally {
            upstream.on("/v1/cs/health", "UP");
            await().until(() -> !member.bean(UpstreamWatch.class).get().forWrites().isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "writer, POST, " + INSTANCE + ", 200",
        "reader, POST, " + INSTANCE + ", 403",
        "reader, GET, " + LIST + ", 200",
        "stranger, GET, " + LIST + ", 403",
        "stranger, GET, " + LIST + "&namespaceId=dev, 200",
        "stranger, GET, /nacos/v1/ns/instance/list?serviceName=orders, 403",
        "stranger, GET, /registry/v1/ns/api/srvIPXT?dom=orders, 403",
        "stranger, GET, /registry/v2/ns/service/list, 403",
        "writer, GET, /catamaran/v1/status, 403",
        "root, GET, /catamaran/v1/status, 200",
        "writer, PUT, /registry/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false, 403",
        "writer, GET, /registry/v1/ns/operator/push/state?reset=true, 403",
        "writer, POST, /catamaran/v1/phase, 403"
    })
    void checksEachCallersRights(String user, String method, String path, int status)
            throws Exception {
        assertThat(as(user, method, path)).startsWith(status + " ");
    }

    @Test
    void takesCredentialsInEveryFormAndRefusesInNacosWords() throws Exception {
        String expired = Tokens.sign("HS256", Tokens.KEY, "root", Instant.now().minusSeconds(60));
        upstream.on("/v1/auth/users/login", "{\"accessToken\":\"" + Tokens.of("reader") + "\"}");

        assertThat(member.send("GET", LIST, ""))
                .startsWith("403 ")
                .contains("\"message\":\"user not found!\"");
        assertThat(member.send("GET", LIST + "&accessToken=x", ""))
                .contains("\"message\":\"token invalid!\"");
        assertThat(member.send("GET", LIST, "", "accessToken", expired))
                .contains("\"message\":\"token expired!\"");
        assertThat(member.send("GET", LIST, "", "User-Agent", "Nacos-Server")).startsWith("403 ");
        assertThat(member.send("GET", LIST + "&accessToken=%ff", "", "who", "other"))
                .startsWith("400 ");
        assertThat(member.send("GET", LIST, "", "who", "me")).startsWith("200 ");
        assertThat(member.send("GET", LIST + "&accessToken=" + Tokens.of("reader"), ""))
                .startsWith("200 ");
        assertThat(member.send("GET", LIST + "&username=reader&password=p", "")).startsWith("200 ");
        assertThat(upstream.requests("/login").get(0).headers().get("who")).isNull();
    }

    @Test
    void theNamesForOldClientsKeepToTheNamespaceThatWasChecked() throws Exception {
        assertThat(as("stranger", "GET", "/registry/v1/ns/api/allDomNames?namespaceId=dev"))
                .startsWith("200 ")
                .doesNotContain("orders");
        assertThat(as("reader", "GET", "/registry/v1/ns/api/allDomNames")).contains("orders");
    }

    @ParameterizedTest
    @CsvSource({"same-origin, 200", "same-site, 403"})
    void believesTheBrowserWhenAProxyDropsThePortFromHost(String site, int status)
            throws Exception {
        assertThat(
                        member.send(
                                "GET",
                                "/catamaran/v1/status",
                                "",
                                "Authorization",
                                "Bearer " + ADMIN_TOKEN,
                                "Origin",
                                "https://proxy.invalid:8443",
                                "Sec-Fetch-Site",
                                site))
                .startsWith(status + " ");
    }

    @Test
    void stalledUploadsReserveNoMemory() throws Exception {
        upstream.on("/v1/cs/configs", "true");
        String head =
                "POST "
                        + CONFIG
                        + " HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n";
        // more than the member has threads
        long count = 100;
        List<Socket> uploads = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                Socket upload =
                        new Socket(
                                InetAddress.getLoopbackAddress(),
                                URI.create("http://" + member.address()).getPort());
                uploads.add(upload);
                upload.setSoTimeout(20_000);
                upload.getOutputStream().write(head.getBytes(UTF_8));
                assertThat(new String(upload.getInputStream().readNBytes(17), UTF_8))
                        .isEqualTo("HTTP/1.1 100 \r\n\r\n");
            }
            for (Socket upload : uploads) {
                upload.getOutputStream().write("1\r\na\r\n0\r\n\r\n".getBytes(UTF_8));
            }
            for (Socket upload : uploads) {
                assertThat(new String(upload.getInputStream().readNBytes(12), UTF_8))
                        .isEqualTo("HTTP/1.1 200");
            }
        } finally {
            for (Socket upload : uploads) {
                upload.close();
            }
        }
    }

    @Test
    void listsPrometheusTargetsUnderNacosLoginRule() throws Exception {
        String instance =
                "/registry/v1/ns/instance?namespaceId=dev&groupName=G&serviceName=scraped"
                        + "&ip=127.0.0.9&port=81&clusterName=C&ephemeral=false&enabled=false";
        assertThat(as("stranger", "POST", instance + "&metadata=a.b-c=d.e")).isEqualTo("200 ok");
        upstream.on("/v1/auth/users/login", "{\"accessToken\":\"" + Tokens.of("reader") + "\"}");
        String target =
                "{\"targets\":[\"127.0.0.9:81\"],\"labels\":{\"__meta_clusterName\":\"C\",\"a_b_c\":\"d.e\"}}";
        String all = "/registry/prometheus";
        String basic = "Basic " + Base64.getEncoder().encodeToString("reader:p".getBytes(UTF_8));

        await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> member.send("GET", all + "/namespaceId/dev/service/scraped", ""),
                        ("200 [" + target + "]")::equals);
        assertThat(member.send("GET", all + "/namespaceId/dev", "")).contains(target);
        assertThat(member.send("GET", all + "/namespaceId/none", "")).isEqualTo("200 []");
        assertThat(member.send("GET", all, "", "Authorization", basic)).contains(target);
        assertThat(member.send("GET", all, "")).startsWith("403 ");
        assertThat(member.send("GET", all, "", "Authorization", "Basic !")).startsWith("403 ");
        assertThat(as("stranger", "DELETE", instance)).isEqualTo("200 ok");
    }

    @Test
    void checksGrpcRequestsToo() {
        String register =
                "{\"serviceName\":\"grpc\",\"type\":\"registerInstance\",\"instance\":{\"ip\":\"127.0.0.9\",\"port\":80}}";
        try (RpcCaller client =
                new RpcCaller(
                        URI.create("http://" + member.address()).getPort() + RpcPort.FOR_CLIENTS)) {
            client.stream().onNext(Payload.of("ConnectionSetupRequest", "{\"abilityTable\":{}}"));
            await().until(() -> !client.told().isEmpty());

            Payload refused =
                    client.ask(
                            "InstanceRequest",
                            register,
                            Map.of("accessToken", Tokens.of("reader")));

            assertThat(refused.type()).isEqualTo("InstanceResponse");
            assertThat(RpcCaller.json(refused).path("errorCode").asInt()).isEqualTo(403);
            assertThat(RpcCaller.json(refused).path("success")).hasToString("false");
            // parsing this would end in 400
            String flood = "[" + "{},".repeat(30_000) + "{}]";
            assertThat(
                            RpcCaller.json(client.ask("InstanceRequest", flood))
                                    .path("errorCode")
                                    .asInt())
                    .isEqualTo(403);
            assertThat(Replies.isOk(client.ask("ServiceQueryRequest", register))).isFalse();
            assertThat(
                            Replies.isOk(
                                    client.ask(
                                            "InstanceRequest",
                                            register,
                                            Map.of("accessToken", Tokens.of("writer")))))
                    .isTrue();
        }
    }

    @Test
    void showsACheckersPasswordOnlyToThoseWhoMayWrite() throws Exception {
        String checker =
                java.net.URLEncoder.encode(
                        "{\"type\":\"MYSQL\",\"user\":\"u\",\"pwd\":\"s3cret\",\"cmd\":\"select"
                                + " 1\"}",
                        UTF_8);
        assertThat(
                        as(
                                "writer",
                                "PUT",
                                "/registry/v1/ns/cluster?serviceName=orders&clusterName=db&checkPort=1&useInstancePort4Check=false&healthChecker="
                                        + checker))
                .isEqualTo("200 ok");

        for (String route :
                List.of(
                        "v1/ns/service",
                        "v2/ns/service",
                        "v1/ns/catalog/service",
                        "v1/ns/upgrade/ops/service")) {
            String path = "/registry/" + route + "?ver=v1&serviceName=orders";
            assertThat(as("writer", "GET", path)).contains("s3cret");
            assertThat(as("reader", "GET", path)).startsWith("200 ").doesNotContain("s3cret");
        }
    }

    @Test
    void anOrderNeedsAnAdminOfThisOriginAndTheAuditHasTheProvedName() throws Exception {
        String order = "{\"reason\":\"test\",\"by\":\"somebody else\"}";
        String root = "Bearer " + Tokens.of("root");

        assertThat(
                        member.send(
                                "POST",
                                "/catamaran/v1/hold",
                                order,
                                "Authorization",
                                root,
                                "Origin",
                                "http://other.invalid"))
                .startsWith("403 ");
        await().atMost(Duration.ofSeconds(30))
                .until(
                        () ->
                                member.send(
                                                "POST",
                                                "/catamaran/v1/hold",
                                                order,
                                                "Authorization",
                                                root,
                                                "Origin",
                                                "http://" + member.address())
                                        .startsWith("200 "));
        assertThat(as("root", "GET", "/catamaran/v1/explain"))
                .contains("root")
                .doesNotContain("somebody else");
        assertThat(
                        member.send(
                                "POST",
                                "/catamaran/v1/release",
                                "{}",
                                "Authorization",
                                "Bearer " + ADMIN_TOKEN))
                .startsWith("200 ");

        await().untilAsserted(
                        () ->
                                assertThat(as("root", "GET", "/catamaran/v1/audit"))
                                        .contains(
                                                "\"root\"", "\"admin-token\"", "\"proved\":true"));
    }

    @Test
    void theConsoleGetsTheUpstreamsSwitchesWithoutItsFunctionMode() throws Exception {
        upstream.on(
                "/v1/console/server/state",
                "{\"function_mode\":\"config\",\"login_page_enabled\":\"true\"}");

        assertThat(member.send("GET", "/registry/v1/console/server/state", ""))
                .contains("\"function_mode\":null", "\"login_page_enabled\":\"true\"");
    }

    @Test
    void everyRouteHasAnAccessRule() {
        List<String> withoutRule = new ArrayList<>();
        member.bean(RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .keySet()
                .forEach(
                        route -> {
                            List<String> named =
                                    route.getMethodsCondition().getMethods().stream()
                                            .map(Enum::name)
                                            .toList();
                            for (String path : route.getPatternValues()) {
                                for (String method :
                                        named.isEmpty() ? List.of("GET", "POST") : named) {
                                    if (AccessRules.find(
                                                    method,
                                                    path.replaceFirst("\\{name:.*", "dashboard.js"))
                                            .isEmpty()) {
                                        withoutRule.add(method + " " + path);
                                    }
                                }
                            }
                        });

        // the answer for unknown naming routes, which is for admins like all that is not listed
        assertThat(withoutRule)
                .containsExactlyInAnyOrder("GET /nacos/v1/ns/**", "POST /nacos/v1/ns/**");
    }
}
