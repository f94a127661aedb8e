package dev.catamaran.testcontainers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Needs no Docker engine. The tests on real servers are in the project {@code example}. */
class NacosContainerTest {
    @Test
    void theHostPortsAreAThousandApart() {
        NacosContainer nacos = new NacosContainer("nacos/nacos-server:v2.5.2");
        nacos.configure();
        nacos.configure();
        List<Integer> ports =
                nacos.getPortBindings().stream()
                        .map(binding -> Integer.valueOf(binding.split(":", -1)[0]))
                        .sorted()
                        .toList();
        assertThat(ports).containsExactly(ports.get(0), ports.get(0) + 1000);
    }

    @Test
    void reuseIsRefused() {
        NacosContainer nacos = new NacosContainer("nacos/nacos-server:v2.5.2").withReuse(true);

        assertThatThrownBy(nacos::start).hasMessageContaining("static field");
    }

    @Test
    void theAdminApiIsOpenedByTheKeyOfNacosItself() {
        assertThat(new NacosContainer("nacos/nacos-server:v3.0.0").getEnvMap())
                .containsEntry("NACOS_CORE_AUTH_ADMIN_ENABLED", "false");
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> new NacosContainer("redis:7"))
                .hasMessageContaining("asCompatibleSubstituteFor");
        NacosCluster cluster = new NacosCluster("nacos/nacos-server:v2.5.2");
        assertThatThrownBy(() -> cluster.withAuthentication(" "))
                .hasMessageContaining("blank password");
        assertThatThrownBy(() -> cluster.killServer(3)).hasMessageContaining("0, 1 and 2");
        assertThatThrownBy(() -> cluster.killServer(0)).hasMessageContaining("start()");
    }

    @Test
    void aFailedStartQuotesTheCauseWithoutTheScriptsTrace() {
        assertThat(
                        ServerErrors.in(
                                """
                                + TOKEN=secret
                                ERROR failed
                                \tat a.B
                                Caused by: No DataSource set
                                bye
                                """))
                .isEqualTo("\n  Caused by: No DataSource set");
        assertThat(ServerErrors.in("+ TOKEN=secret\nInvalid maximum heap size\n"))
                .isEqualTo("\n  Invalid maximum heap size");
    }

    @Test
    void aServerWithoutARaftLeaderIsNotReady() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/nacos/v3",
                exchange -> {
                    boolean persistent =
                            exchange.getRequestURI().toString().contains("ephemeral=false");
                    byte[] body =
                            (persistent
                                            ? "{\"code\":30000,\"data\":\"no leader\"}"
                                            : "{\"code\":0}")
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        try {
            assertThatThrownBy(
                            new ReadinessProbe(
                                            "http://127.0.0.1:"
                                                    + server.getAddress().getPort()
                                                    + "/nacos",
                                            "")
                                    ::run)
                    .hasMessageContaining("no leader");
        } finally {
            server.stop(0);
        }
    }
}
