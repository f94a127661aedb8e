package dev.catamaran.server.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;

class BodyDeadlineValveTest {
    private final List<Socket> sockets = new ArrayList<>();
    private WebServer server;

    private static final class Form extends HttpServlet {
        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) {
            response.setStatus("1".equals(request.getParameter("a")) ? 200 : 422);
        }
    }

    @BeforeEach
    void start() {
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        new BodyDeadlineValve(Duration.ofMillis(500), 1).install(factory);
        server =
                factory.getWebServer(
                        context -> context.addServlet("form", new Form()).addMapping("/"));
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.stop();
        server.destroy();
    }

    private Socket post(int length, String sent) throws IOException {
        return send("POST", length, sent);
    }

    /** Tomcat reads only the form of a POST. */
    private Socket send(String method, int length, String sent) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        socket.setTcpNoDelay(true);
        socket.getOutputStream()
                .write(
                        (method
                                        + " / HTTP/1.1\r\n"
                                        + "Host: a\r\n"
                                        + "Content-Type: application/x-www-form-urlencoded\r\n"
                                        + "Content-Length: "
                                        + length
                                        + "\r\n\r\n"
                                        + sent)
                                .getBytes(UTF_8));
        return socket;
    }

    /** Tomcat closes the connection without an answer when it cannot read a form. */
    private static String status(Socket socket) throws IOException {
        String line = new String(socket.getInputStream().readNBytes(12), UTF_8);
        return line.isEmpty() ? "closed" : line.substring(9);
    }

    @Test
    void aStalledBodyTimesOutAndItsSenderThenGetsFewThreads() throws IOException {
        assertThat(status(post(100, "a="))).isEqualTo("closed");

        List<Socket> stalled = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            stalled.add(post(100, "a="));
        }

        assertThat(status(post(3, "a=1"))).isEqualTo("200");
        List<String> statuses = new ArrayList<>();
        for (Socket socket : stalled) {
            statuses.add(status(socket));
        }
        assertThat(statuses).containsOnly("closed", "503");
    }

    @Test
    void aLateBodyThatNobodyReadsLeavesTheConnectionUsable() throws IOException {
        Socket socket = send("GET", 3, "");
        assertThat(status(socket)).isEqualTo("422");

        socket.getOutputStream().write("abcGET /?a=1 HTTP/1.0\r\n\r\n".getBytes(UTF_8));

        assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                .contains("HTTP/1.1 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "GET"})
    void aBodyThatTricklesInTimesOut(String method) throws IOException {
        Socket slow = send(method, 100_000, "a=");

        await().pollInterval(Duration.ofMillis(20))
                .untilAsserted(
                        () ->
                                assertThatIOException()
                                        .isThrownBy(() -> slow.getOutputStream().write('1')));
    }
}
