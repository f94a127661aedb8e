package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.Canary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
}
