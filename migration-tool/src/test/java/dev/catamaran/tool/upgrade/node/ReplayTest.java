package dev.catamaran.tool.upgrade.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.callers.ReadSample;
import dev.catamaran.tool.upgrade.node.ChannelComparison.Side;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayTest {
    private final Server running = new Server();
    private final Server trial = new Server();

    ReplayTest() throws IOException {
        running.configs.put("a", "one");
    }

    /** Serves the default namespace, but only under the empty ID unless it takes any. */
    private static final class Server {
        final Map<String, String> configs = new ConcurrentHashMap<>();
        final HttpServer http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        final LiveServer client =
                new LiveServer(
                        new ServerAddress("http://127.0.0.1:" + http.getAddress().getPort(), ""),
                        Credentials.NONE);
        volatile boolean takesAnyTenant = true;
        volatile String lastModified = "1";
        volatile int servicesStatus = 200;
        volatile String services = "{}";
        volatile String servicesType = "application/json";

        Server() throws IOException {
            http.createContext("/v1/cs/configs", this::serve);
            http.createContext(
                    "/v1/ns/service/list",
                    exchange -> {
                        exchange.getResponseHeaders().add("Content-Type", servicesType);
                        exchange.sendResponseHeaders(servicesStatus, 0);
                        exchange.getResponseBody().write(services.getBytes(UTF_8));
                        exchange.close();
                    });
            http.start();
        }

        private void serve(HttpExchange exchange) throws IOException {
            String query = exchange.getRequestURI().getQuery();
            String dataId = query.replaceFirst(".*dataId=([^&]*).*", "$1");
            String body = "true";
            switch (exchange.getRequestMethod()) {
                case "POST" ->
                        configs.put(
                                dataId,
                                new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                                        .replace("content=", ""));
                case "DELETE" -> configs.remove(dataId);
                default ->
                        body =
                                takesAnyTenant || query.contains("tenant=&")
                                        ? configs.getOrDefault(dataId, "")
                                        : "";
            }
            exchange.getResponseHeaders().add("Last-Modified", lastModified);
            exchange.sendResponseHeaders(body.isEmpty() ? 404 : 200, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        }
    }

    @AfterEach
    void stop() {
        for (Server server : List.of(running, trial)) {
            server.client.close();
            server.http.stop(0);
        }
    }

    private Replay begin(ConfigKey... stored) throws IOException {
        ReadRequest logged = ReadRequest.of(new ConfigKey("public", "G", "a"));
        return new Replay(
                running.client,
                new ReadSample(List.of(new ReadSample.Read(logged, "called by 127.0.0.5"))),
                List.of(stored),
                new VirtualTime());
    }

    private String compare(Replay replay, boolean inTrial)
            throws IOException, InterruptedException {
        ServerKind kind = ServerKind.ANY_WITH_V1;
        return replay.compare(
                new ConfigClient(running.client, kind), trial.client, kind, key -> inTrial);
    }

    @Test
    void anotherStatusIsRefusedWithItsCallerAndRemedy() throws Exception {
        assertThatThrownBy(() -> compare(begin(), true))
                .hasMessageContainingAll(
                        "dataId=a&group=G&tenant=public gets 404 instead of 200; called by"
                                + " 127.0.0.5",
                        "--accept answers-differ");

        trial.configs.put("a", "one");
        assertThat(compare(begin(), true)).contains("1 of 1");
    }

    @Test
    void aStoredConfigThatALoggedCallReadsIsReplayedOnce() throws Exception {
        ConfigKey key = new ConfigKey("shop", "G", "a");
        ReadSample sample =
                new ReadSample(List.of(new ReadSample.Read(ReadRequest.of(key), "called by b")));
        Replay replay = new Replay(running.client, sample, List.of(key), new VirtualTime());

        assertThatThrownBy(() -> compare(replay, true))
                .hasMessageContainingAll("called by b", "1 of 1 reads differ");
    }

    @Test
    void ciphertextIsRefusedThoughNoLogHasTheRead() {
        running.configs.put("cipher-aes-db", "hunter2");
        trial.configs.putAll(Map.of("a", "one", "cipher-aes-db", "2retnuh"));

        assertThatThrownBy(() -> compare(begin(new ConfigKey("shop", "G", "cipher-aes-db")), true))
                .hasMessageContainingAll("cipher-aes-db", "other content", "encryption plugin")
                .hasMessageNotContainingAny("hunter2", "2retnuh");
    }

    @Test
    void aPublishDuringTheTrialIsNoDifferenceEvenIfItWasReverted() throws Exception {
        Replay replay = begin();
        trial.configs.put("a", "two");
        assertThatThrownBy(() -> compare(replay, true)).hasMessageContaining("other content");

        running.configs.put("a", "three");
        assertThat(compare(replay, true)).contains("no difference");

        running.configs.put("a", "one");
        running.lastModified = "2";
        assertThat(compare(replay, true)).contains("no difference");
    }

    @Test
    void aTrialWithoutTheDefaultNamespaceMustStillTakeItsSpelling() throws Exception {
        assertThat(compare(begin(), false)).contains("1 of 1");

        trial.takesAnyTenant = false;
        assertThatThrownBy(() -> compare(begin(), false))
                .hasMessageContaining("404 instead of 200");
        assertThat(trial.configs).isEmpty();
    }

    @Test
    void fieldsThatTheTrialDropsOrRetypesAreNamed() throws Exception {
        running.services =
                "{\"size\":1,\"kept\":1,\"empty\":null,\"a\":[{\"x\":1}],\"b\":[{\"x\":1}]}";
        trial.services = "{\"size\":\"1\",\"kept\":2,\"added\":1,\"a\":[{\"y\":1}],\"b\":[]}";
        ReadRequest logged = new ReadRequest("/v1/ns/service/list", Map.of());
        ReadSample sample = new ReadSample(List.of(new ReadSample.Read(logged, "")));

        assertThat(compare(new Replay(running.client, sample, List.of(), new VirtualTime()), true))
                .contains("GET /v1/ns/service/list", "field a[].x", "field size")
                .doesNotContain("no difference");
    }

    /** Has both servers answer a route, and replays what a caller with this user agent has sent. */
    private String replay(
            String agent, String path, Map<String, String> parameters, String before, String after)
            throws Exception {
        for (Server server : List.of(running, trial)) {
            server.http.createContext(
                    path,
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write((server == running ? before : after).getBytes(UTF_8));
                        exchange.close();
                    });
        }
        LoggedCall call =
                new LoggedCall(
                        "GET", path, parameters, 200, "127.0.0.5", agent, Optional.empty(), 1);
        return compare(
                new Replay(
                        running.client, ReadSample.of(List.of(call)), List.of(), new VirtualTime()),
                true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    curl/8.1 | /v1/ns/instance/list | {"hosts":[{"valid":true}]} | {"hosts":[{}]} | hosts[].valid
                    ''       | /v1/ns/instance/list | {"allIPs":true} | {"allIps":true} | allIPs (now allIps)
                    Wget/1.2 | /v1/ns/service       | {"size":1}      | {"size":"1"}    | size
                    """)
    void aFieldThatAScriptMayReadBlocks(
            String agent, String path, String before, String after, String field) {
        assertThatThrownBy(() -> replay(agent, path, Map.of("serviceName", "shop"), before, after))
                .isInstanceOf(Replay.AnswersDifferException.class)
                .hasMessageContainingAll(path, field, "127.0.0.5", "--accept answers-differ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Nacos-Java-Client:v1.4.7 | clusters | {"dom":"shop"} | {}
                    ''       | udpPort  | {"dom":"shop"} | {}
                    curl/8.1 | clusters | {"hosts":[{"ip":"a"}]} | {"hosts":[],"added":1}
                    curl/8.1 | clusters | {"selector":{"expression":"a"}} | {"selector":{}}
                    """)
    void aFieldThatNoScriptLosesDoesNotBlock(
            String agent, String parameter, String before, String after) throws Exception {
        assertThat(replay(agent, "/v1/ns/instance/list", Map.of(parameter, "1"), before, after))
                .contains("1 of 1");
    }

    @Test
    void aScriptsReadIsSampledAmongManyOfTheSdk() {
        List<LoggedCall> calls =
                IntStream.range(0, 400)
                        .mapToObj(
                                n ->
                                        new LoggedCall(
                                                "GET",
                                                "/v1/ns/instance/list",
                                                Map.of("serviceName", "s" + n),
                                                200,
                                                "127.0.0.5",
                                                n == 399 ? "curl/8.1" : "Nacos-Java-Client:v1.4.7",
                                                Optional.empty(),
                                                1))
                        .toList();

        assertThat(ReadSample.of(calls).reads()).anyMatch(read -> read.callers().contains("curl"));
    }

    @Test
    void comparingNothingIsNotCalledNoDifference() throws Exception {
        Replay replay =
                new Replay(running.client, new ReadSample(List.of()), List.of(), new VirtualTime());

        assertThat(compare(replay, true)).contains("no reads").doesNotContain("no difference");
    }

    private Replay replayOf(String... paths) throws IOException {
        List<ReadSample.Read> reads =
                Stream.of(paths)
                        .map(path -> new ReadSample.Read(new ReadRequest(path, Map.of()), ""))
                        .toList();
        return new Replay(running.client, new ReadSample(reads), List.of(), new VirtualTime());
    }

    @Test
    void aChangedHeaderARenamedFieldAndASkippedRouteAreNamed() throws Exception {
        running.services = "{\"someIPs\":1}";
        trial.services = "{\"someIps\":1}";
        trial.servicesType = "text/html";

        assertThat(compare(replayOf("/v1/ns/service/list", "/v1/cs/capacity"), true))
                .contains(
                        "changes the header Content-Type to text/html",
                        "someIPs (now someIps)",
                        "Not compared: the logged calls of GET /v1/cs/capacity.");
    }

    @Test
    void aKnownFieldIsNamedAgainWithItsNewName() throws Exception {
        for (Server server : List.of(running, trial)) {
            String answer = server == running ? "{\"allIPs\":true}" : "{\"allIps\":true}";
            server.http.createContext(
                    "/v1/ns/instance/list",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(answer.getBytes(UTF_8));
                        exchange.close();
                    });
        }

        assertThat(compare(replayOf("/v1/ns/instance/list"), true)).contains("allIPs (now allIps)");
    }

    @Test
    void aRouteThatNoTableKnowsMustBeServedToo() throws Exception {
        running.http.createContext(
                "/plugin",
                exchange -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });

        assertThatThrownBy(() -> compare(replayOf("/plugin"), true))
                .hasMessageContaining("GET /plugin gets 404 instead of 200");
    }

    @Test
    void anotherIdOfTheDefaultNamespaceIsRefused() throws Exception {
        for (Server server : List.of(running, trial)) {
            String id = server.equals(running) ? "PUBLIC" : "";
            server.http.createContext(
                    "/v1/console/namespaces",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(
                                        "{\"data\":[{\"namespace\":\"%s\",\"type\":0}]}"
                                                .formatted(id)
                                                .getBytes(UTF_8));
                        exchange.close();
                    });
        }
        Side from = new Side(running.client, ServerKind.ANY_WITH_V1);
        Side to = new Side(trial.client, ServerKind.ANY_WITH_V1);

        TrialComparison.requireDefaultNamespace(from, from);
        assertThatThrownBy(() -> TrialComparison.requireDefaultNamespace(from, to))
                .hasMessageContainingAll("'PUBLIC'", "DBA");
    }

    @Test
    void aRouteThatBeginsToNeedALoginIsRefusedThoughRemovedRoutesAreAccepted() throws Exception {
        ReadRequest logged = new ReadRequest("/v1/ns/service/list", Map.of());
        ReadSample sample =
                new ReadSample(
                        List.of(new ReadSample.Read(logged, "called by b", "", false)),
                        Set.of("route-removed"));
        Replay replay = new Replay(running.client, sample, List.of(), new VirtualTime());

        trial.servicesStatus = 403;
        assertThatThrownBy(() -> compare(replay, true))
                .hasMessageContainingAll("403 instead of 200 without a login", "called by b");
        trial.servicesStatus = 410;
        assertThat(compare(replay, true)).startsWith(Replay.SUMMARY);
    }
}
