package dev.catamaran.tool.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.FakeNacos.Answer;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Namespaces;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiveServerTest {

    private static final String STATE = "/v1/console/server/state";
    private static final Answer VERSION = Answer.ok("{\"version\":\"2.5.1\"}");
    private static final Answer NOT_FOUND = new Answer(404, "Not Found");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer http;

    @AfterEach
    void stop() {
        if (http != null) {
            http.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://h, https://h:443/nacos",
        "http://h:1/, http://h:1/nacos",
        "http://[::1]:1/a/b/, http://[::1]:1/a/b",
        "http://nacos_1, http://nacos_1:8848/nacos",
        "http://h:1/nacos/index.html#/serviceManagement, http://h:1/nacos"
    })
    void parsesAddressesAsOperatorsWriteThem(String written, String meant) throws Exception {
        ServerAddress address = ServerAddress.parse(written).orElseThrow();

        assertThat(address).hasToString(meant);
        assertThat(ServerCall.of("GET", "/x").uri(address)).hasToString(meant + "/x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://h:0", "http://h:70000", "http://::1:8848", "http://"})
    void rejectsMalformedAddresses(String written) {
        assertThat(ServerAddress.parse(written)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "/, ''", "/, /nacos", "/a/b, /a/b"})
    void findsTheContextPath(String written, String context) throws IOException {
        serve(path -> path.equals(context + STATE) ? VERSION : NOT_FOUND);
        try (LiveServer server = server(written, Credentials.NONE)) {
            assertThat(Detection.of(server).version()).isEqualTo("2.5.1");
            assertThat(server.address().context()).isEqualTo(context);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 503})
    void ignoresWhatAGatewayAnswersOutsideTheContextPath(int status) throws IOException {
        serve(path -> path.equals("/nacos" + STATE) ? VERSION : new Answer(status, "gateway"));
        try (LiveServer server = server("", Credentials.NONE)) {
            assertThat(Detection.of(server).generation()).isEqualTo(Generation.V2X);
        }
    }

    @Test
    void knowsAMemberThatIsOutOfService() throws IOException {
        serve(
                path ->
                        path.startsWith("/catamaran/")
                                ? Answer.ok("{\"phase\":\"LEGACY\"}")
                                : new Answer(503, "out of service"));
        try (LiveServer server = server("", Credentials.NONE)) {
            assertThat(Detection.of(server).generation()).isEqualTo(Generation.CATAMARAN);
        }
    }

    @Test
    void showsWhereARedirectLeads() throws IOException {
        serve(path -> new Answer(301, ""));
        try (LiveServer server = server("", Credentials.NONE)) {
            assertThatThrownBy(() -> Detection.of(server))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("redirects to https://127.0.0.1:1/nacos");
        }
    }

    @Test
    void keepsTokenAndWrittenValuesOutOfUrls() throws IOException {
        serve(path -> Answer.ok("{\"accessToken\":\"t0ken\"}"));
        try (LiveServer server = server("/n", new Credentials("u", "s3cret"))) {
            server.call(ServerCall.of("PUT", "/x").with("pwd", "s3cret").inQuery("a", "b"));
        }
        assertThat(requests)
                .containsExactly(
                        "/n/v3/auth/user/login null username=u&password=s3cret",
                        "/n/x?a=b Bearer t0ken pwd=s3cret");
    }

    @Test
    void repeatsALastingServerErrorOnlyAFewTimes() throws IOException {
        serve(path -> new Answer(500, "caused: illegal weight value;"));
        try (LiveServer server = server("/n", Credentials.NONE)) {
            assertThat(server.call(ServerCall.of("POST", "/x")).status()).isEqualTo(500);
        }
        assertThat(requests).hasSize(4);
    }

    @Test
    void takesOnlyAMissingRouteForHavingNoNamespaces() throws IOException {
        serve(path -> path.contains("/v3/") ? NOT_FOUND : new Answer(400, "broken"));
        try (LiveServer server = server("/n", Credentials.NONE)) {
            assertThat(new Namespaces(server, new ServerKind(Generation.V3X, "")).list()).isEmpty();
            assertThatThrownBy(new Namespaces(server, new ServerKind(Generation.V2X, ""))::list)
                    .hasMessageContaining("broken");
        }
    }

    @Test
    void streamsOnlyGoodAnswers() throws IOException {
        serve(path -> path.endsWith("/x") ? Answer.ok("abc") : NOT_FOUND);
        try (LiveServer server = server("/n", Credentials.NONE)) {
            byte[] body = server.stream(ServerCall.of("GET", "/x"), InputStream::readAllBytes);

            assertThat(body).asString(UTF_8).isEqualTo("abc");
            assertThatThrownBy(
                            () ->
                                    server.stream(
                                            ServerCall.of("GET", "/y"), InputStream::readAllBytes))
                    .hasMessageContaining("404");
        }
    }

    private LiveServer server(String path, Credentials credentials) {
        String url = "http://127.0.0.1:" + http.getAddress().getPort() + path;
        return new LiveServer(ServerAddress.parse(url).orElseThrow(), credentials);
    }

    private void serve(Function<String, Answer> answers) throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(
                "/",
                exchange -> {
                    requests.add(
                            "%s %s %s"
                                    .formatted(
                                            exchange.getRequestURI(),
                                            exchange.getRequestHeaders().getFirst("Authorization"),
                                            new String(
                                                    exchange.getRequestBody().readAllBytes(),
                                                    UTF_8)));
                    Answer answer = answers.apply(exchange.getRequestURI().getPath());
                    exchange.getResponseHeaders().set("Location", "https://127.0.0.1:1/nacos");
                    exchange.sendResponseHeaders(answer.status(), 0);
                    exchange.getResponseBody().write(answer.text().getBytes(UTF_8));
                    exchange.close();
                });
        http.start();
    }
}
