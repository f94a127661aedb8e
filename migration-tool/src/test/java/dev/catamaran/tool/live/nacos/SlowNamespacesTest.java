package dev.catamaran.tool.live.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Nacos counts the configs of every namespace before it lists them. */
class SlowNamespacesTest {

    @Test
    void aListThatOutlastsTheUsualLimitIsAskedForOnce() throws IOException {
        Duration usual = Duration.ofMillis(200);
        byte[] list = "{\"data\":[{\"namespace\":\"default\",\"type\":0}]}".getBytes(UTF_8);
        AtomicInteger calls = new AtomicInteger();
        HttpServer nacos =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        nacos.createContext(
                "/nacos/v1/console/namespaces",
                exchange -> {
                    calls.incrementAndGet();
                    LockSupport.parkNanos(usual.multipliedBy(4).toNanos());
                    exchange.sendResponseHeaders(200, list.length);
                    exchange.getResponseBody().write(list);
                    exchange.close();
                });
        nacos.start();
        ServerAddress address =
                new ServerAddress("http://127.0.0.1:" + nacos.getAddress().getPort(), "/nacos");
        try (LiveServer server = new LiveServer(address, Credentials.NONE, usual, usual)) {
            assertThat(new Namespaces(server, ServerKind.ANY_WITH_V1).defaultId())
                    .contains("default");
        } finally {
            nacos.stop(0);
        }

        assertThat(calls).hasValue(1);
    }
}
