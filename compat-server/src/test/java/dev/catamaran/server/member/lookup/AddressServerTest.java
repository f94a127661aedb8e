package dev.catamaran.server.member.lookup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.server.member.ListSource;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The address server of ours, asked by the members' own source. */
class AddressServerTest {

    private static final Duration AT_ONCE = Duration.ofMillis(1);

    @TempDir private Path home;
    private final AtomicReference<String> text = new AtomicReference<>("");
    private AddressServer server;

    @BeforeEach
    void start() throws IOException {
        server = listen(0);
    }

    private AddressServer listen(int port) throws IOException {
        return new AddressServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), text::get);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private ListSource at(String path) {
        return new AddressServerList(URI.create("http://" + server.address() + path));
    }

    @Test
    void tellsTheLastGoodListUntilThereIsABetterOne() throws IOException {
        try (ListSource list = at("/nacos/serverlist")) {
            assertThatThrownBy(list::read)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("status 503");

            text.set("# ours\n10.0.0.2, 10.0.0.1:8848\n");
            assertThat(list.read()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");

            for (String spoilt : List.of("", "<html>", "localhost:8848,127.0.0.1:8848")) {
                text.set(spoilt);
                assertThat(list.read()).as(spoilt).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");
            }
            text.set("10.0.0.1\n10.0.0.2\n10.0.0.3");
            assertThat(list.read()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n10.0.0.3:8848\n");
        }
        try (ListSource wrong = at("/nacos/v1/ns/instance")) {
            assertThatThrownBy(wrong::read).hasMessageContaining("status 404");
        }
    }

    @Test
    void aMemberStartsWithItsLastListWhileTheServerIsAway() throws IOException {
        text.set("10.0.0.1\n10.0.0.2");
        int port = URI.create("http://" + server.address()).getPort();
        try (CachedList list = new CachedList(at("/nacos/serverlist"), home, 8848, AT_ONCE)) {
            assertThat(list.first()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");
            CachedList.keepNow(home, List.of("10.0.0.1:8848", "10.0.0.2:8848"));

            text.set("10.0.0.1");
            assertThat(list.first()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");
            server.close();
            assertThat(list.first()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");

            text.set("10.0.0.1\n10.0.0.2\n10.0.0.3");
            server = listen(port);
            assertThat(list.first()).contains("10.0.0.3:8848");
        }
    }

    @Test
    void aMemberThatNeverHadAListSaysWhyItHasNone() throws IOException {
        text.set("10.0.0.1");
        server.close();
        try (CachedList list = new CachedList(at("/nacos/serverlist"), home, 8848, AT_ONCE)) {
            assertThatThrownBy(list::first)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("it does not answer");
        }
    }

    @Test
    void anAnswerWithoutAnEndIsNoList() throws IOException {
        HttpServer endless =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endless.createContext("/", this::answerMuch);
        endless.start();
        URI url = URI.create("http://127.0.0.1:" + endless.getAddress().getPort() + "/list");
        try (ListSource list = new AddressServerList(url)) {
            assertThatThrownBy(list::read)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("longer than 1048576 bytes");
        } finally {
            endless.stop(0);
        }
    }

    private void answerMuch(HttpExchange call) throws IOException {
        call.sendResponseHeaders(200, 0);
        byte[] lines = "10.0.0.1:8848\n".repeat(10_000).getBytes(UTF_8);
        try (OutputStream out = call.getResponseBody()) {
            for (int i = 0; i < 1_000; i++) {
                out.write(lines);
            }
        } catch (IOException nobodyListens) {
            // as it should be
        }
    }

    @Test
    void halfAQuestionKeepsNobodyWaiting() throws IOException {
        text.set("10.0.0.1\n10.0.0.2");
        URI at = URI.create("http://" + server.address());
        List<Socket> halves = new ArrayList<>();
        try (ListSource list = at("/nacos/serverlist")) {
            for (int i = 0; i < 8; i++) {
                Socket half = new Socket(at.getHost(), at.getPort());
                halves.add(half);
                half.getOutputStream().write("GET /nacos/serverlist HTTP/1.1\r\n".getBytes(UTF_8));
            }
            assertThat(list.read()).isEqualTo("10.0.0.1:8848\n10.0.0.2:8848\n");
        } finally {
            for (Socket half : halves) {
                half.close();
            }
        }
    }
}
