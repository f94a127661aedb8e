package dev.catamaran.server.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.http.ResponseEntity;

class AsyncResponseTest {

    /** More than sockets hold; many short answers that nobody reads come to the same. */
    private static final int LENGTH = 12_000_000;

    private final CompletableFuture<ResponseEntity<String>> answer = new CompletableFuture<>();
    private final CountDownLatch asked = new CountDownLatch(1);

    @Test
    void aClientThatDoesNotReadDoesNotHoldUpTheThreadThatKnowsItsAnswer() throws Exception {
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getLoopbackAddress());
        WebServer server =
                factory.getWebServer(
                        context -> {
                            ServletRegistration.Dynamic late =
                                    context.addServlet("late", new Late());
                            late.setAsyncSupported(true);
                            late.addMapping("/");
                        });
        server.start();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            client.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();

            assertTimeoutPreemptively(
                    Duration.ofSeconds(15),
                    () -> answer.complete(Responses.text(200, "x".repeat(LENGTH))));

            assertThat(new String(client.getInputStream().readNBytes(200), StandardCharsets.UTF_8))
                    .contains("Content-Length: " + LENGTH);
        } finally {
            server.stop();
            server.destroy();
        }
    }

    private final class Late extends HttpServlet {
        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) {
            AsyncResponse.send(request, response, answer);
            asked.countDown();
        }
    }
}
