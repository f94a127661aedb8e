package dev.catamaran.tool.bridge.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Serves a bridge's state to Prometheus at {@code /metrics}. */
public final class MetricsServer implements AutoCloseable {

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final HttpServer server;
    private final Bridge bridge;

    /** Starts to listen. */
    public MetricsServer(InetSocketAddress address, Bridge bridge, ClusterPair pair)
            throws IOException {
        this.bridge = bridge;
        server = HttpServer.create(address, 0);
        gauge("active", "1 if this bridge writes, 0 on standby", status -> status.active() ? 1 : 0);
        gauge("services", "Services known in either cluster", BridgeStatus::services);
        gauge("problems", "Services that cannot be bridged as they are", BridgeStatus::problems);
        register(pair.older(), BridgeStatus::oldCluster);
        register(pair.newer(), BridgeStatus::newCluster);
        server.createContext("/metrics", this::scrape);
        server.setExecutor(threads);
        server.start();
    }

    private void register(BridgedCluster cluster, Function<BridgeStatus, BridgeStatus.Side> side) {
        String[] tags = {"cluster", cluster.side()};
        gauge(
                "up",
                "1 if the cluster answers",
                status -> side.apply(status).answering() ? 1 : 0,
                tags);
        gauge(
                "holding",
                "1 while the removal of the copies of its instances waits",
                status -> side.apply(status).holding() ? 1 : 0,
                tags);
        gauge("copies", "Copies in the cluster", status -> side.apply(status).copies(), tags);
        gauge(
                "held",
                "Copies in the cluster whose removal waits",
                status -> side.apply(status).held(),
                tags);
        gauge(
                "pending",
                "Writes that the lists of the cluster do not show yet",
                status -> side.apply(status).pending(),
                tags);
        FunctionCounter.builder("catamaran.bridge.calls", cluster, BridgedCluster::calls)
                .description("Naming calls sent to the cluster")
                .tags(tags)
                .register(registry);
    }

    private void gauge(
            String name, String help, ToDoubleFunction<BridgeStatus> value, String... tags) {
        Gauge.builder("catamaran.bridge." + name, () -> value.applyAsDouble(bridge.status()))
                .description(help)
                .tags(tags)
                .register(registry);
    }

    private void scrape(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = registry.scrape().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        registry.close();
    }
}
