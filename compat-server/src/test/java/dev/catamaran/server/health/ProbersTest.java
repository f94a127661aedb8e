package dev.catamaran.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.health.Evidence.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every way to knock, at doors of this test. */
class ProbersTest {

    private static final HealthChecker TCP = new HealthChecker.Tcp();
    private static final HealthChecker MYSQL = new HealthChecker.Mysql("u", "p", "select 1");

    private final Probers probers = new Probers(Thread::new);

    @AfterEach
    void close() {
        probers.close();
    }

    @Test
    void tellsAnOpenDoorFromAClosedOne() throws Exception {
        int port;
        try (ServerSocket open = silent()) {
            port = open.getLocalPort();
            assertThat(verdict(TCP, "127.0.0.1", port)).isEqualTo(Verdict.GOOD);
            assertThat(verdict(TCP, "localhost", port)).isEqualTo(Verdict.GOOD);
            assertThat(verdict(http("/"), "127.0.0.1", port)).isEqualTo(Verdict.BAD);
            assertThat(verdict(MYSQL, "127.0.0.1", port)).isEqualTo(Verdict.BAD);
        }
        for (HealthChecker checker : List.of(TCP, http("/"), MYSQL)) {
            assertThat(verdict(checker, "127.0.0.1", port))
                    .as("%s", checker)
                    .isEqualTo(Verdict.DEAD);
        }
    }

    @Test
    void asksForThePageWithTheHeadersAndGoesByTheStatus() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    seen.add(
                            exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("X-Who"));
                    String path = exchange.getRequestURI().getPath();
                    exchange.sendResponseHeaders(Integer.parseInt(path.substring(1)), 0);
                    exchange.close();
                });
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(verdict(http("/200?full=yes"), "127.0.0.1", port)).isEqualTo(Verdict.GOOD);
            assertThat(verdict(http("204"), "127.0.0.1", port))
                    .as("Nacos ignores the expected code")
                    .isEqualTo(Verdict.DEAD);
            assertThat(verdict(http("http://127.0.0.1:" + port + "/200?名=a b"), "127.0.0.2", 1))
                    .as("a whole URL")
                    .isEqualTo(Verdict.GOOD);
            assertThat(seen.get(2)).isEqualTo("/200?%E5%90%8D=a%20b me");
            assertThat(verdict(http("file:/200"), "127.0.0.1", port)).isEqualTo(Verdict.BAD);
            assertThat(verdict(http("/503"), "127.0.0.1", port)).isEqualTo(Verdict.BAD);
            assertThat(verdict(http("/404"), "127.0.0.1", port)).isEqualTo(Verdict.DEAD);
            assertThat(seen.get(0)).isEqualTo("/200?full=yes me");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void dropsTheHeadersThatNacosDrops() {
        assertThat(HttpProber.headers("A: b|Host:a:80|C:")).containsOnlyKeys("A");
    }

    @Test
    void keepsWhatAnInstanceAnsweredOnOneLineOfTheLog() {
        assertThat(new Evidence(Verdict.DEAD, 0, "no\nINFO forged").because()).hasLineCount(1);
    }

    private static HealthChecker http(String path) {
        return new HealthChecker.Http(path, "X-Who: me|nonsense", 204);
    }

    /** Accepts and never says a word. */
    private static ServerSocket silent() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private Verdict verdict(HealthChecker checker, String ip, int port) throws Exception {
        InstanceKey key = new InstanceKey(ServiceKey.of("", "", "s"), ip, port, "");
        return probers.probe(new CheckTarget(key, checker, port))
                .get(20, TimeUnit.SECONDS)
                .verdict();
    }
}
