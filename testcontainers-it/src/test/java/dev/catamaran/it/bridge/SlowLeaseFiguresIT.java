package dev.catamaran.it.bridge;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * What copies cost a Nacos 2.x cluster at rest. Each address is a client of its own there, which
 * its owner verifies with every peer every 5 s.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class SlowLeaseFiguresIT {

    private static final int MOST = Integer.getInteger("catamaran.it.instances", 4_000);
    private static final Duration RENEWAL = Duration.ofSeconds(50);
    private static final String TIMEOUTS =
            "{\"preserved.heart.beat.timeout\":\"170000\",\"preserved.ip.delete.timeout\":\"170000\"}";

    private final AtomicInteger failures = new AtomicInteger();

    @Test
    void onThreeMembers() throws Exception {
        ScheduledExecutorService renewals = Executors.newScheduledThreadPool(8);
        try (ServerCluster cluster = NacosServer.of("2.5.0").heap(512).cluster(3)) {
            cluster.start();
            cluster.awaitUp();
            NacosApi api = cluster.node(0).api();
            int registered = 0;
            for (int leases : List.of(0, MOST / 4, MOST)) {
                IntStream.range(registered, leases)
                        .parallel()
                        .forEach(number -> register(api, number, renewals));
                registered = leases;
                Registry.idle(Duration.ofSeconds(20));
                measure(cluster, leases);
            }
        } finally {
            renewals.shutdownNow();
        }
    }

    private void register(NacosApi api, int number, ScheduledExecutorService renewals) {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        "s" + number / 10,
                        "ip",
                        Measurements.ip(number),
                        "port",
                        "80");
        Map<String, String> withTimeouts = new HashMap<>(instance);
        withTimeouts.put("metadata", TIMEOUTS);
        send(api, "POST", "/v1/ns/instance", withTimeouts, "ok");
        renewals.scheduleAtFixedRate(
                () -> send(api, "PUT", "/v1/ns/instance/beat", instance, "10200"),
                ThreadLocalRandom.current().nextLong(RENEWAL.toMillis()),
                RENEWAL.toMillis(),
                MILLISECONDS);
    }

    private void send(
            NacosApi api,
            String method,
            String path,
            Map<String, String> parameters,
            String expected) {
        try {
            if (!api.send(method, path, parameters).text().contains(expected)) {
                failures.incrementAndGet();
            }
        } catch (IOException e) {
            failures.incrementAndGet();
        }
    }

    private void measure(ServerCluster cluster, int leases) throws IOException {
        long before = cpuMillis(cluster);
        long start = System.nanoTime();
        Registry.idle(Duration.ofSeconds(30));
        double cores = (cpuMillis(cluster) - before) * 1e6 / (System.nanoTime() - start);
        System.err.printf(
                "FIGURE %,d slow leases: %.2f cores for three members, %d MB of heap on one, %d"
                        + " failed calls; load %.1f%n",
                leases,
                cores,
                Measurements.liveMegabytes(cluster.node(1).pid()),
                failures.getAndSet(0),
                Measurements.load());
        for (ServerNode node : cluster.nodes()) {
            String metrics =
                    node.api().get("/v1/ns/operator/metrics", Map.of("onlyStatus", "false")).text();
            assertThat(JsonMapper.shared().readTree(metrics).get("instanceCount").asInt())
                    .as(metrics)
                    .isEqualTo(leases);
        }
    }

    private static long cpuMillis(ServerCluster cluster) {
        return cluster.nodes().stream().mapToLong(node -> Measurements.cpuMillis(node.pid())).sum();
    }
}
