package dev.catamaran.tool.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class SecurityProbeTest {

    /**
     * Probes a server of 2.5 that serves the requests which it admits, and else has this status.
     */
    private static SecurityState probe(Predicate<Headers> admits, int refusal, String routes)
            throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/nacos/v1/console/server/state",
                call -> answer(call, 200, "{\"version\":\"2.5.2\"}"));
        server.createContext(
                "/nacos/actuator",
                call -> answer(call, 200, "{\"_links\":{\"self\":{}" + routes + "}}"));
        server.createContext(
                "/nacos/v1/cs/configs",
                call -> {
                    boolean admitted = admits.test(call.getRequestHeaders());
                    answer(
                            call,
                            admitted ? 404 : refusal,
                            admitted ? "config data not exist" : "no");
                });
        server.createContext("/", call -> answer(call, 403, "unknown user"));
        server.start();
        try {
            return SecurityProbe.read(
                    new ServerAddress(
                            "http://127.0.0.1:" + server.getAddress().getPort(), "/nacos"),
                    "");
        } finally {
            server.stop(0);
        }
    }

    private static void answer(HttpExchange call, int status, String body) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Test
    void aServerThatRefusesEverythingHasNoExposure() throws IOException {
        SecurityState state = probe(headers -> false, 403, ",\"health\":{},\"health-path\":{}");

        assertThat(state.exposures()).isEmpty();
        assertThat(state.monitoringRoutes()).containsExactly("health");
    }

    @Test
    void eachAdmittedCredentialIsItsOwnExposure() throws IOException {
        assertThat(probe(headers -> headers.containsKey("Authorization"), 403, "").exposures())
                .containsExactly(Exposure.TOKEN_SECRET);
        assertThat(
                        probe(
                                        headers ->
                                                "security"
                                                        .equals(headers.getFirst("serverIdentity")),
                                        403,
                                        "")
                                .exposures())
                .containsExactly(Exposure.SERVER_IDENTITY);
        assertThat(
                        probe(
                                        headers ->
                                                "Nacos-Server"
                                                        .equals(headers.getFirst("User-Agent")),
                                        500,
                                        "")
                                .exposures())
                .containsExactly(Exposure.USER_AGENT);
    }

    @Test
    void anOpenServerProvesNothingAboutItsSecrets() throws IOException {
        assertThat(probe(headers -> true, 403, ",\"heapdump\":{}").exposures())
                .containsExactly(Exposure.NO_AUTHENTICATION, Exposure.ACTUATOR);
    }

    @Test
    void aMissingRouteIsNotTakenForDisabledAuthentication() {
        assertThatThrownBy(() -> probe(headers -> false, 404, "")).isInstanceOf(IOException.class);
    }

    @Test
    void aServerThatIsNotReadyIsNotCalledSecure() {
        assertThatThrownBy(() -> probe(headers -> false, 503, "")).isInstanceOf(IOException.class);
    }
}
