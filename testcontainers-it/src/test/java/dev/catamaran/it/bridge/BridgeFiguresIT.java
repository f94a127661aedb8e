package dev.catamaran.it.bridge;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bridge, and then nacos-sync if its jar is supplied, between the same two standalone servers.
 * The source's health checks are off, so that its instances need no heartbeats: those would take a
 * small machine's whole CPU.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class BridgeFiguresIT {

    private static final int PER_SERVICE = 10;
    private static final int INSTANCES = Integer.getInteger("catamaran.it.instances", 20_000);
    private static final Duration MEASURED =
            Duration.ofSeconds(Integer.getInteger("catamaran.it.beating-seconds", 600));
    private static final String NACOS_SYNC_JAR = System.getProperty("catamaran.it.nacos-sync", "");
    private static final Duration FILL_LIMIT = Duration.ofMinutes(2);
    private static final int PROBES = 10;
    private static final List<String> SERVICES =
            IntStream.range(0, INSTANCES / PER_SERVICE).mapToObj(i -> "service-" + i).toList();

    @TempDir Path folder;

    /** How many of each service's steady instances the target's subscriber is served. */
    private final Map<String, Integer> served = new ConcurrentHashMap<>();

    private final AtomicInteger flaps = new AtomicInteger();
    private volatile Probes toNew;
    private volatile Probes toOld;

    @Test
    void besideNacosSync() throws Exception {
        SuppliedServer logged =
                Registry.supplied(2)
                        .heap(1024)
                        .setting("server.tomcat.accesslog.enabled", "true")
                        .setting("server.tomcat.accesslog.rotate", "false")
                        .setting("server.tomcat.accesslog.pattern", "%{sec}t %{User-Agent}i");
        try (Registry older = new Registry(Registry.supplied(1).heap(1024));
                Registry newer = new Registry(logged)) {
            older.awaitUp();
            newer.awaitUp();
            populate(older);
            toNew = new Probes(older);
            toOld = new Probes(newer);
            try (NacosClient atNew =
                            NacosClient.connect("2.5.2", List.of(newer.address()), folder);
                    NacosClient atOld =
                            NacosClient.connect("1.4.7", List.of(older.address()), folder)) {
                subscribe(atNew, atOld);
                measureBridge(older, newer);
                if (!NACOS_SYNC_JAR.isEmpty()) {
                    measureNacosSync(older, newer);
                }
            }
        }
    }

    private static void populate(Registry older) throws IOException {
        older.send(
                "PUT",
                "/v1/ns/operator/switches",
                "entry",
                "check",
                "value",
                "false",
                "debug",
                "true");
        IntStream.range(0, INSTANCES)
                .parallel()
                .forEach(
                        number -> {
                            try {
                                older.instance(
                                        "POST",
                                        SERVICES.get(number / PER_SERVICE),
                                        Measurements.ip(number),
                                        "metadata",
                                        "{\"preserved.register.source\":\"SPRING_CLOUD\",\"zone\":\"a\"}");
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
    }

    private void subscribe(NacosClient atNew, NacosClient atOld) throws IOException {
        for (String service : SERVICES) {
            atNew.subscribe(
                    service,
                    instances -> {
                        Set<String> addresses = addresses(instances);
                        int steady =
                                (int)
                                        addresses.stream()
                                                .filter(one -> !one.startsWith("127.5."))
                                                .count();
                        Integer before = served.put(service, steady);
                        if (before != null && steady < before) {
                            flaps.addAndGet(before - steady);
                        }
                        toNew.onList(service, addresses);
                    });
        }
        for (String service : SERVICES.subList(0, PROBES)) {
            // the removal of a service's last instance would wait for 5 s
            atNew.registerEphemeral(service, "127.5.2.1", 80);
            atOld.subscribe(service, instances -> toOld.onList(service, addresses(instances)));
        }
    }

    private static Set<String> addresses(List<NacosClient.Instance> instances) {
        return instances.stream()
                .filter(one -> one.healthy() && one.enabled())
                .map(NacosClient.Instance::address)
                .collect(toSet());
    }

    private int servedInstances() {
        return served.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void measureBridge(Registry older, Registry newer) throws Exception {
        try (BridgeProcess bridge =
                new BridgeProcess(folder, "run", older.address(), newer.address())) {
            long start = System.nanoTime();
            awaitFilled("bridge");
            // past the hold on removals with which a bridge starts
            Registry.idle(
                    Duration.ofSeconds(
                            Math.max(5, 55 - NANOSECONDS.toSeconds(System.nanoTime() - start))));
            measure("bridge", "Catamaran", bridge.process().pid(), older, newer, true);
            assertThat(flaps).hasValue(0);
            assertThat(servedInstances()).isEqualTo(INSTANCES);
        }
    }

    private void measureNacosSync(Registry older, Registry newer) throws Exception {
        // a restart removes the bridge's copies at once
        newer.node().kill();
        newer.node().start();
        try (NacosSync sync = new NacosSync(Path.of(NACOS_SYNC_JAR), folder)) {
            newer.awaitUp();
            Registry.eventually("the subscriber to be back").until(() -> servedInstances() == 0);
            toNew = new Probes(older);
            sync.sync(older, newer, SERVICES);
            awaitFilled("nacos-sync");
            measure("nacos-sync", "Nacos-Java-Client:v1", sync.pid(), older, newer, false);
        }
    }

    private void awaitFilled(String tool) {
        long start = System.nanoTime();
        await().forever()
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () ->
                                servedInstances() == INSTANCES
                                        || System.nanoTime() - start > FILL_LIMIT.toNanos());
        System.err.printf(
                "FIGURE %s: %,d of %,d instances served after %d s%n",
                tool,
                servedInstances(),
                INSTANCES,
                NANOSECONDS.toSeconds(System.nanoTime() - start));
    }

    private void measure(
            String tool, String agent, long pid, Registry older, Registry newer, boolean bothWays)
            throws Exception {
        flaps.set(0);
        long[] pids = {pid, older.node().pid(), newer.node().pid()};
        long[] cpu = LongStream.of(pids).map(Measurements::cpuMillis).toArray();
        long from = Instant.now().getEpochSecond();
        long start = System.nanoTime();
        probe(start + MEASURED.toNanos(), bothWays);
        double millis = (System.nanoTime() - start) / 1e6;
        System.err.printf(
                "FIGURE %s, %,d instances for %.0f s: %d flaps, %,d served at the end, "
                        + "cores: tool %.2f, source %.2f, target %.2f; %d threads, %d"
                        + " sockets, %d MB of heap; load %.1f%n",
                tool,
                INSTANCES,
                millis / 1000,
                flaps.get(),
                servedInstances(),
                (Measurements.cpuMillis(pids[0]) - cpu[0]) / millis,
                (Measurements.cpuMillis(pids[1]) - cpu[1]) / millis,
                (Measurements.cpuMillis(pids[2]) - cpu[2]) / millis,
                Measurements.threads(pid),
                Measurements.sockets(pid),
                Measurements.liveMegabytes(pid),
                Measurements.load());
        System.err.printf(
                "FIGURE %s: %d calls/s to the target%n",
                tool, calls(newer, agent, from) / MEASURED.toSeconds());
        System.err.printf("FIGURE %s, old to new: %s%n", tool, toNew.summary());
        if (bothWays) {
            System.err.printf("FIGURE %s, new to old: %s%n", tool, toOld.summary());
        }
    }

    private void probe(long end, boolean bothWays) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Callable<Probes>> tasks = new ArrayList<>();
        for (int i = 0; i < PROBES; i++) {
            int share = (SERVICES.size() - PROBES) / PROBES;
            tasks.add(
                    task(
                            toNew,
                            SERVICES.subList(PROBES + i * share, PROBES + (i + 1) * share),
                            "127.5.0." + (i + 1),
                            end));
            if (bothWays) {
                tasks.add(task(toOld, List.of(SERVICES.get(i)), "127.5.1." + (i + 1), end));
            }
        }
        try {
            for (Future<Probes> done : threads.invokeAll(tasks)) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Callable<Probes> task(
            Probes probes, List<String> services, String ip, long end) {
        return () -> {
            probes.run(services, ip, end);
            return probes;
        };
    }

    /** The requests of a user agent in the target's access log, during the measured time. */
    private static long calls(Registry newer, String agent, long fromSecond) throws IOException {
        // the log is flushed every 10 s
        Registry.idle(Duration.ofSeconds(11));
        try (Stream<String> lines =
                Files.lines(newer.node().home().resolve("tomcat/logs/access_log.log"))) {
            return lines.filter(line -> line.matches("\\d+ " + agent + ".*"))
                    .mapToLong(
                            line ->
                                    Long.parseLong(line.substring(0, line.indexOf(' ')))
                                            - fromSecond)
                    .filter(second -> second >= 0 && second < MEASURED.toSeconds())
                    .count();
        }
    }
}
