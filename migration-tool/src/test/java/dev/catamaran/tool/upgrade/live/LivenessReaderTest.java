package dev.catamaran.tool.upgrade.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.watch.Liveness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two of three servers list an instance; the answers have the form of Nacos 2.5's. */
class LivenessReaderTest {

    private static final String INSTANCE =
            new InstanceKey(ServiceKey.of("public", "G", "a/b"), "127.0.0.7", 80, "").toString();

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private String address(int server) {
        return "127.0.0.1:" + servers.get(server).getAddress().getPort();
    }

    private void start(Function<String, String> answers) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/nacos",
                call -> {
                    byte[] answer =
                            answers.apply(
                                            call.getRequestURI()
                                                    .getPath()
                                                    .replaceFirst("/nacos/v\\d", ""))
                                    .replace('\'', '"')
                                    .getBytes(StandardCharsets.UTF_8);
                    call.sendResponseHeaders(200, answer.length);
                    call.getResponseBody().write(answer);
                    call.close();
                });
        server.start();
        servers.add(server);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "its owner lists it, 127.0.0.7:80#true, 0, 0, true",
        "its owner has dropped it, 127.0.0.7:80#true, 2, 0, false",
        "its owner lists it without heartbeats, 127.0.0.7:80#true, 0, 60, false",
        "its connection is open, 17_client, 1, 0, true",
        "its connection has deregistered it, 17_client, 2, 0, false",
        "its connection is gone, 17_client, -1, 0, false"
    })
    void theOwnerDecides(String name, String client, int owner, int silentSeconds, boolean alive)
            throws IOException {
        for (int number : List.of(0, 1, 2)) {
            start(
                    route ->
                            switch (route) {
                                case "/core/loader/current" ->
                                        number == owner
                                                ? "{'17_client':{'metaInfo':{'connectionId':'17_client'}}}"
                                                : "{}";
                                case "/ns/client/service/publisher/list" ->
                                        "{'code':0,'data':[{'clientId':'%s'}]}".formatted(client);
                                case "/ns/client" ->
                                        "{'code':0,'data':{'lastUpdatedTime':%d}}"
                                                .formatted(
                                                        System.currentTimeMillis()
                                                                - silentSeconds * 1000L);
                                case "/ns/operator/distro/client" ->
                                        "{'responsibleServer':'%s'}".formatted(address(owner));
                                case "/ns/catalog/service" ->
                                        "{'service':{'name':'a/b','groupName':'G'},'clusters':[]}";
                                default ->
                                        "{'version':'2.5.1','standalone_mode':'standalone','status':'UP'}";
                            });
        }
        try (HttpCluster cluster = new HttpCluster("/nacos", Credentials.NONE, "")) {
            Liveness found =
                    cluster.liveness(
                                    Set.of(INSTANCE),
                                    Map.of(
                                            address(0),
                                            Set.of(INSTANCE),
                                            address(1),
                                            Set.of(INSTANCE),
                                            address(2),
                                            Set.of()))
                            .get(INSTANCE);
            assertThat(found.inService()).as(name).isEqualTo(alive);
        }
    }
}
