package dev.catamaran.tool.bridge.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ServiceState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An answer that is not whole must never read as a service with fewer instances. */
class CatalogTest {

    private static final ServiceKey SERVICE = ServiceKey.of("", "", "orders");
    private static final String DETAIL = "/nacos/v1/ns/catalog/service";
    private static final String INSTANCES = "/nacos/v1/ns/catalog/instances";

    private record Answer(int status, String body) {}

    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private HttpServer server;
    private BridgedServer member;

    @BeforeEach
    void start() throws IOException {
        answers.put("/nacos/v1/console/server/state", new Answer(200, "{\"version\":\"1.4.6\"}"));
        answers.put(
                DETAIL, new Answer(200, "{\"service\":{},\"clusters\":[{\"name\":\"DEFAULT\"}]}"));
        answers.put(
                INSTANCES,
                new Answer(
                        200,
                        "{\"list\":[{\"ip\":\"127.0.0.2\",\"port\":80,\"ephemeral\":true}],\"count\":1}"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        Answer answer =
                                answers.getOrDefault(
                                        exchange.getRequestURI().getPath(), new Answer(404, ""));
                        exchange.sendResponseHeaders(answer.status(), 0);
                        exchange.getResponseBody().write(answer.body().getBytes(UTF_8));
                    }
                });
        server.start();
        member =
                new BridgedServer(
                        new ServerAddress(
                                "http://127.0.0.1:" + server.getAddress().getPort(), "/nacos"),
                        Credentials.NONE);
    }

    @AfterEach
    void stop() {
        member.close();
        server.stop(0);
    }

    @Test
    void aServiceIsEmptyOnlyInTheWordsOfNacos() throws IOException {
        assertThat(member.catalog().read(SERVICE).instances()).hasSize(1);

        answers.put(
                DETAIL, new Answer(500, "caused: service DEFAULT_GROUP@@orders is not found!;"));

        assertThat(member.catalog().read(SERVICE)).isEqualTo(ServiceState.ABSENT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200|''",
                "200|null",
                "200|{}",
                "200|{\"list\":[],\"count\":1}",
                "200|{\"list\":[{\"ip\":\"127.0.0.2\",\"port\":80}],\"count\":1}",
                "200|{\"list\":[{\"ip\":\"127.0",
                "404|<h1>404 page not found</h1>",
                "403|authorization failed",
                "503|server is STARTING now"
            })
    void aPartialAnswerFails(int status, String body) {
        for (String path : List.of(INSTANCES, DETAIL)) {
            answers.put(path, new Answer(status, body));

            assertThatThrownBy(() -> member.catalog().read(SERVICE))
                    .as(path)
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aListingOfExactlyOnePageEnds() throws IOException {
        String services =
                IntStream.range(0, 500)
                        .mapToObj(i -> "{\"name\":\"s" + i + "\"}")
                        .collect(joining(","));
        answers.put(
                DETAIL + "s",
                new Answer(200, "{\"serviceList\":[" + services + "],\"count\":500}"));

        assertThat(member.catalog().summaries("public", false, labels -> false)).hasSize(500);
    }
}
