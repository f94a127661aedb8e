package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiClientTest {

    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private ApiClient api;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    requests.add(
                            String.join(
                                    " ",
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI().toString(),
                                    exchange.getRequestHeaders().getFirst("Authorization"),
                                    exchange.getRequestHeaders().getFirst("Content-Type"),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
                    exchange.sendResponseHeaders(statuses.remove(), 0);
                    exchange.getResponseBody().write("{\"message\":\"配额已满\"}".getBytes(UTF_8));
                    exchange.close();
                });
        server.start();
        api =
                new ApiClient(
                        SSLContext.getDefault(),
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                        Files.writeString(folder.resolve("token"), "abc\n"),
                        new Kubernetes(
                                "",
                                "shop",
                                "nacos",
                                false,
                                "",
                                "",
                                "",
                                "",
                                "",
                                "",
                                Map.of(),
                                Map.of(),
                                TargetPlugins.NONE,
                                false),
                        Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aBusyApiServerGetsTheSameRequestAgain() throws Exception {
        statuses.addAll(List.of(429, 503, 200));

        api.patch(Kind.POD, "nacos-0", Json.of(List.of("订单")), true);

        assertThat(requests)
                .hasSize(3)
                .containsOnly(
                        "PATCH"
                            + " /api/v1/namespaces/shop/pods/nacos-0?fieldManager=catamaran&dryRun=All"
                            + " Bearer abc application/json-patch+json [\"订单\"]");
    }

    @Test
    void aRefusalIsNotRepeatedAndSaysWhy() {
        statuses.add(403);

        assertThatThrownBy(() -> api.delete(Kind.POD, "nacos-0"))
                .hasMessage("Kubernetes refuses DELETE /api/v1/namespaces/shop/pods/nacos-0: 配额已满");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aMissingObjectIsNoError() throws Exception {
        statuses.add(404);

        assertThat(api.find(Kind.POD, "nacos-0")).isEmpty();
    }

    @Test
    void anInterruptedDriverChangesNothing() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> api.delete(Kind.POD, "nacos-0"))
                .isInstanceOf(InterruptedException.class);
        assertThat(requests).isEmpty();
    }
}
