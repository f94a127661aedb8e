package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The servers forward a write under the same URL, as Nacos does. */
class InstanceWriterTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> accepted = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @CsvSource({
        "2.5.2, v1, 3.2.2, v3, owner v3",
        "3.2.2, v3, 2.5.2, v1, owner v1",
        "3.1.1, v1 v3, 3.2.2, v3, owner v3",
        "3.2.2, v1 v3, 2.5.2, v1, entry v1",
        "2.5.2, v1, 3.2.2, v1 v3, entry v1"
    })
    void aCanaryReachesItsOwnerInAMixedCluster(
            String entry, String entryApis, String owner, String ownerApis, String expected)
            throws IOException {
        String responsible = start("owner", owner, ownerApis, ownerApis, "");
        try (HttpCluster cluster = new HttpCluster("/nacos", Credentials.NONE, "")) {
            cluster.write(
                    start("entry", entry, entryApis, ownerApis, responsible),
                    new Canary(Canary.Kind.EPHEMERAL, 1, false),
                    "value");
        }
        assertThat(accepted).containsExactly(expected);
    }

    private String start(String name, String version, String apis, String ownerApis, String owner)
            throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String facts =
                "{\"version\":\"%s\",\"responsibleServer\":\"%s\"}".formatted(version, owner);
        server.createContext(
                "/nacos/v",
                exchange -> {
                    String api = exchange.getRequestURI().getPath().split("/", -1)[2];
                    boolean writes = exchange.getRequestMethod().equals("POST");
                    boolean served = apis.contains(api) && (!writes || ownerApis.contains(api));
                    if (writes && served) {
                        accepted.add(name + " " + api);
                    }
                    String ofV1 = writes ? "ok" : facts;
                    byte[] body =
                            (api.equals("v3") ? "{\"code\":0,\"data\":" + facts + "}" : ofV1)
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(served ? 200 : 501, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
