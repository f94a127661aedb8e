package dev.catamaran.tool.bridge.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.ServiceFilter;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.failsafe.RateLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangePollerTest {

    private static final ServiceKey SERVICE = ServiceKey.of("", "", "orders");

    private final List<ServiceKey> changed = new ArrayList<>();
    private final AtomicInteger sweeps = new AtomicInteger();
    private volatile boolean enabled = true;
    private HttpServer server;
    private ClusterPair pair;
    private ChangePoller poller;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        pair =
                new ClusterPair(
                        cluster("old"),
                        cluster("new"),
                        new ServiceFilter(List.of(), List.of()),
                        new CopyMarks("a", "b"),
                        false);
        BridgeContext context =
                new BridgeContext(
                        pair,
                        new ProblemLog(text -> {}),
                        RateLimiter.smoothBuilder(Duration.ofMillis(1)).build());
        poller = new ChangePoller(context, pair.toOld(), changed::add);
        assertThat(nextSweep()).containsExactly(SERVICE);
    }

    @AfterEach
    void stop() {
        pair.close();
        server.stop(0);
    }

    @Test
    void aSweepFindsAChangeThatLeavesTheCountsAlone() {
        assertThat(nextSweep()).isEmpty();

        enabled = false;

        assertThat(nextSweep()).containsExactly(SERVICE);
    }

    /** An instance may be disabled, copied so, and enabled again between two sweeps. */
    @Test
    void aServiceCopiedSinceTheLastSweepIsReportedOnceThoughItLooksTheSame() {
        poller.copied(SERVICE);

        assertThat(nextSweep()).containsExactly(SERVICE);
        assertThat(nextSweep()).isEmpty();
    }

    private List<ServiceKey> nextSweep() {
        changed.clear();
        int before = sweeps.get();
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            poller.poll();
                            return sweeps.get() > before;
                        });
        return changed;
    }

    private BridgedCluster cluster(String side) {
        String root = "http://127.0.0.1:" + server.getAddress().getPort();
        return new BridgedCluster(
                side, List.of(new ServerAddress(root, "/nacos")), Credentials.NONE);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String uri = exchange.getRequestURI().toString();
        String body = "{\"version\":\"1.4.6\"}";
        if (uri.contains("withInstances=true")) {
            sweeps.incrementAndGet();
            body =
                    """
                    [{"serviceName":"orders","clusterMap":{"DEFAULT":{"hosts":[
                      {"ip":"127.0.0.2","port":80,"valid":true,"enabled":%s}]}}}]
                    """
                            .formatted(enabled);
        } else if (uri.contains("withInstances=false")) {
            body =
                    """
                    {"serviceList":[{"name":"orders","ipCount":1,"healthyInstanceCount":1}],"count":1}
                    """;
        }
        try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
