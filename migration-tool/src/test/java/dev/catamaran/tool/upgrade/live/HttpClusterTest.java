package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpClusterTest {
    @ParameterizedTest
    @CsvSource({"1.3.2,/nacos/v1/ns/service", "1.4.8,/nacos/v1/ns/service", "2.5.1,''"})
    void onlyNacos1IsAskedToStoreAService(String version, String path) throws IOException {
        List<String> updated = new CopyOnWriteArrayList<>();
        byte[] state =
                """
                {"version":"%s","standalone_mode":"standalone","status":"UP"}
                """
                        .formatted(version)
                        .getBytes(UTF_8);
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/nacos",
                exchange -> {
                    if (exchange.getRequestMethod().equals("PUT")) {
                        updated.add(exchange.getRequestURI().getPath());
                    }
                    exchange.sendResponseHeaders(200, state.length);
                    exchange.getResponseBody().write(state);
                    exchange.close();
                });
        server.start();
        try (HttpCluster cluster = new HttpCluster("/nacos", Credentials.NONE, "")) {
            cluster.storeService("127.0.0.1:" + server.getAddress().getPort(), Canary.LOCK);
        } finally {
            server.stop(0);
        }

        assertThat(String.join(",", updated)).isEqualTo(path);
    }

    @Test
    void heartbeatsTellHttpInstancesApartAtAServerWithoutAListOfClients() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/nacos",
                exchange -> {
                    String request =
                            exchange.getRequestURI()
                                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    byte[] body =
                            """
                            {"version":"2.0.3","standalone_mode":"standalone","status":"UP","code":%d}
                            """
                                    .formatted(request.contains("127.0.0.2") ? 10200 : 20404)
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(request.contains("/v2/") ? 404 : 200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        ServiceKey service = ServiceKey.of("public", "DEFAULT_GROUP", "app");
        InstanceRecord http = Instances.plain(service, "127.0.0.2", 80, true, Map.of());
        InstanceRecord grpc = Instances.plain(service, "127.0.0.3", 80, true, Map.of());
        String address = "127.0.0.1:" + server.getAddress().getPort();
        try (HttpCluster cluster = new HttpCluster("/nacos", Credentials.NONE, "")) {
            assertThat(cluster.restarts().registeredOverHttp(address, List.of(http, grpc)))
                    .containsExactly(http);
        } finally {
            server.stop(0);
        }
    }
}
