package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.judgement.Phase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Request rates and push latency for ephemeral instances, on three Catamaran members and then on
 * three Nacos servers. It prints rows for docs/benchmarks.md and fails only if nothing is served.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class EphemeralFiguresIT {

    private static final String NACOS = System.getProperty("catamaran.it.real", "2.4.3");

    /** Of the Catamaran members. Nacos servers go on getting faster, and get twice as long. */
    private static final Duration WARM_UP =
            Duration.ofSeconds(Integer.getInteger("catamaran.it.warm-up-seconds", 75));

    private static final Duration MEASURED =
            Duration.ofSeconds(Integer.getInteger("catamaran.it.measured-seconds", 10));

    private static final Duration WARM_UP_TURN = Duration.ofSeconds(5);
    private static final Duration PUSH_WARM_UP = Duration.ofSeconds(2);
    private static final int SERVICES = 500;
    private static final int PER_SERVICE = 10;
    private static final int INSTANCES = SERVICES * PER_SERVICE;
    private static final List<String> SUBSCRIBERS = List.of("2.5.2", "1.4.7");
    private static final String PUSH = "registration to a subscriber on client ";

    @TempDir Path folder;

    @Test
    void ratesAndPushLatencyBesideNacos() throws Exception {
        Map<String, WriteRate.Result> catamaran;
        try (ServerCluster cluster = OurCluster.started(OurCluster.lasting())) {
            for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
                OurCluster.climb(cluster.addresses(), phase);
            }
            catamaran = measure("Catamaran", cluster.addresses(), WARM_UP);
        }
        Map<String, WriteRate.Result> nacos;
        NacosServer server =
                NacosServer.of(NACOS)
                        .withExternalDatabase()
                        .heap(1024)
                        // without health checks Nacos expires nothing
                        .jvmOption("-Dcatamaran.health.checks=true")
                        .jvmOption("-XX:TieredStopAtLevel=4")
                        .jvmOption(OurCluster.HUGE_PAGES);
        try (ServerCluster cluster = OurCluster.started(server)) {
            nacos = measure("Nacos", cluster.addresses(), WARM_UP.multipliedBy(2));
        }
        System.err.println(table(catamaran, nacos));
    }

    private Map<String, WriteRate.Result> measure(
            String name, List<String> members, Duration warmUp) throws Exception {
        Map<String, ClosedLoop> loops = registeredLoops(members);
        long warmNanos = System.nanoTime() + warmUp.toNanos();
        while (System.nanoTime() < warmNanos) {
            for (var loop : loops.entrySet()) {
                double perSecond = loop.getValue().run(WARM_UP_TURN).perSecond();
                System.err.printf("WARM-UP %s, %s: %.0f/s%n", name, loop.getKey(), perSecond);
            }
        }
        Map<String, WriteRate.Result> results = new LinkedHashMap<>();
        for (var loop : loops.entrySet()) {
            results.put(loop.getKey(), loop.getValue().run(MEASURED));
        }
        int firstInstance = INSTANCES;
        for (String version : SUBSCRIBERS) {
            Path cache = folder.resolve(name + version);
            try (PushLatency push = new PushLatency(members, version, firstInstance, cache)) {
                push.measure(PUSH_WARM_UP);
                results.put(PUSH + version, push.measure(MEASURED));
            }
            firstInstance += 1_000_000;
        }
        results.forEach(
                (what, result) -> {
                    assertThat(result.tookNanos()).as("%s, %s", name, what).isNotEmpty();
                    System.err.printf("FIGURE %s, %s: %s%n", name, what, result);
                });
        return results;
    }

    /** Registers every instance once, and returns the three kinds of request for them. */
    private static Map<String, ClosedLoop> registeredLoops(List<String> members)
            throws InterruptedException {
        EphemeralRequests requests = EphemeralRequests.withLongTimeouts(SERVICES);
        // A new weight each time makes every registration a change, while both clusters hold the
        // same number of instances however fast they are.
        ClosedLoop registrations =
                new ClosedLoop(
                        members,
                        (connection, n) ->
                                requests.register(
                                        connection, n % INSTANCES, 1 + n / INSTANCES % 1_000));
        while (registrations.sent() < INSTANCES) {
            registrations.run(Duration.ofSeconds(1));
        }
        Map<String, ClosedLoop> loops = new LinkedHashMap<>();
        loops.put(
                "heartbeats",
                new ClosedLoop(
                        members, (connection, n) -> requests.beat(connection, n % INSTANCES)));
        loops.put(
                "list queries",
                new ClosedLoop(
                        members,
                        (connection, n) ->
                                requests.countHealthy(connection, n).orElse(0) == PER_SERVICE));
        // last, so that the replication that follows them slows no other measurement
        loops.put("registrations", registrations);
        return loops;
    }

    private static String table(
            Map<String, WriteRate.Result> catamaran, Map<String, WriteRate.Result> nacos) {
        StringBuilder table = new StringBuilder();
        table.append(
                "%n| What | Catamaran | Nacos %s | Ratio |%n|---|---|---|---|%n".formatted(NACOS));
        for (var row : catamaran.entrySet()) {
            boolean rate = !row.getKey().startsWith(PUSH);
            WriteRate.Result other = nacos.get(row.getKey());
            String ratio = "%.1f".formatted(row.getValue().perSecond() / other.perSecond());
            table.append(
                    "| %s | %s | %s | %s |%n"
                            .formatted(
                                    row.getKey(),
                                    cell(row.getValue(), rate),
                                    cell(other, rate),
                                    rate ? ratio : ""));
        }
        return table.toString();
    }

    private static String cell(WriteRate.Result result, boolean rate) {
        return (rate ? "%,.0f/s, ".formatted(result.perSecond()) : "")
                + "p50 %.1f ms, p99 %.1f ms, %d failed"
                        .formatted(result.ms(50), result.ms(99), result.failed());
    }
}
