package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ServiceEndpointsTest {

    private static final List<String> PODS = List.of("nacos-0", "nacos-1", "nacos-2");

    private final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();

    /** The pods of the clients' Service after each change. */
    private final List<List<String>> history = new CopyOnWriteArrayList<>();

    private HttpServer server;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        objects.put("nacos", Fixtures.plain());
        PODS.forEach(this::createPod);
        for (String service : List.of("peers", "clients")) {
            objects.put(
                    service,
                    Fixtures.yaml(
                            "{metadata: {name: %s}, spec: {selector: {app: nacos}}}"
                                    .formatted(service)));
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                call -> {
                    String name = call.getRequestURI().getPath().replaceAll(".*/", "");
                    if (call.getRequestMethod().equals("PATCH")) {
                        patch(
                                objects.get(name),
                                JsonMapper.shared().readTree(call.getRequestBody()).get(0));
                    }
                    call.sendResponseHeaders(200, 0);
                    JsonMapper.shared()
                            .writeValue(
                                    call.getResponseBody(),
                                    name.equals("services")
                                            ? Map.of(
                                                    "items",
                                                    List.of(
                                                            objects.get("peers"),
                                                            objects.get("clients")))
                                            : objects.get(name));
                    call.close();
                });
        server.start();
        api =
                new ApiClient(
                        SSLContext.getDefault(),
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                        Files.writeString(folder.resolve("token"), "abc"),
                        Fixtures.TARGET,
                        Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void createPod(String name) {
        objects.put(
                name, Fixtures.yaml("metadata: {name: %s, labels: {app: nacos}}".formatted(name)));
    }

    private void patch(ObjectNode object, JsonNode operation) {
        FakeKubernetes.patch(object, operation);
        history.add(endpoints("clients"));
    }

    private List<String> endpoints(String service) {
        return PODS.stream()
                .filter(pod -> Fixtures.selects(objects.get(service), objects.get(pod)))
                .toList();
    }

    private boolean restrictInANewRun(Access access) throws Exception {
        return new ServiceEndpoints(() -> api, Fixtures.TARGET, Fixtures.NODES)
                .setServing(Fixtures.NODES.get(1), access == Access.EVERYONE);
    }

    @Test
    void onlyTheReplacedPodLeavesTheClientsServiceAndNothingRemains() throws Exception {
        String before = objects.toString();

        assertThat(restrictInANewRun(Access.PEERS)).isTrue();
        createPod("nacos-1");
        assertThat(endpoints("clients")).containsExactly("nacos-0", "nacos-2");
        assertThat(endpoints("peers")).isEqualTo(PODS);

        restrictInANewRun(Access.EVERYONE);
        assertThat(objects).hasToString(before);
        assertThat(history).allSatisfy(pods -> assertThat(pods).contains("nacos-0", "nacos-2"));
    }
}
