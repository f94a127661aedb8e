package dev.catamaran.it.raft;

import static dev.catamaran.it.raft.OurCluster.climb;
import static dev.catamaran.it.raft.OurCluster.seats;
import static dev.catamaran.it.raft.OurCluster.started;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.members.MemberApi;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Figures of the double write, as rows for docs/benchmarks.md: what it costs, how long a switch
 * holds up clients that go on writing, how far the copy is behind, how fast the first one is made.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class MirrorFiguresIT {

    private static final int INSTANCES = Integer.getInteger("catamaran.it.instances", 100_000);
    private static final int EACH = 10;

    /** Registrations a second; more than some hundreds are more than two cores can do. */
    private static final int[] RATES =
            Arrays.stream(System.getProperty("catamaran.it.rates", "20,200,2000").split(","))
                    .mapToInt(Integer::parseInt)
                    .toArray();

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration BEFORE = Duration.ofSeconds(8);
    private static final Duration AFTER = Duration.ofSeconds(2);
    private static final Duration WARM_UP = Duration.ofSeconds(15);

    @Test
    void registrationsInEachPhase() throws Exception {
        try (ServerCluster cluster = started(OurCluster.lasting())) {
            List<RaftSeat> seats = seats(cluster);
            // what is compiled later must not count for the first phase
            new WriteRate("warm", 50).measure(seats, 16);
            for (Phase phase :
                    List.of(Phase.LEGACY, Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
                climb(cluster.addresses(), phase);
                for (int clients : new int[] {1, 16}) {
                    // in services of its own: a long list is slower to write in 1.x
                    WriteRate rate = new WriteRate(phase + "-" + clients, 50);
                    WriteRate.Result seen = rate.measure(seats, clients);
                    row(
                            "registrations in %s, %d clients | %.0f a second, p50 %.0f ms, p99 %.0f"
                                    + " ms, not acknowledged %d",
                            phase,
                            clients,
                            seen.perSecond(),
                            seen.p50Ms(),
                            seen.p99Ms(),
                            seen.failed());
                }
            }
        }
    }

    @Test
    void switchesWhileWritesGoOn() throws Exception {
        try (ServerCluster cluster = started(OurCluster.lasting())) {
            climb(cluster.addresses(), Phase.MIRRORING);
            // each way and each stack once, so that what is compiled later does not count
            for (Phase phase : List.of(Phase.JRAFT, Phase.MIRRORING)) {
                new WriteRate("warm-" + phase, 50).measure(seats(cluster), 16, WARM_UP, WARM_UP);
                climb(cluster.addresses(), phase);
            }
            for (int perSecond : RATES) {
                change(cluster, Phase.JRAFT, perSecond);
                change(cluster, Phase.MIRRORING, perSecond);
            }
        }
    }

    private static void change(ServerCluster cluster, Phase to, int perSecond) throws Exception {
        // as many services as get some ten instances each while this goes on
        WriteRate rate = new WriteRate(to + "-" + perSecond, Math.max(50, perSecond));
        long ordered;
        long lagMs;
        Map<String, Long> arrived;
        SteadyWrites writes = SteadyWrites.start(rate, seats(cluster), perSecond);
        try (writes) {
            TimeUnit.NANOSECONDS.sleep(BEFORE.toNanos());
            lagMs = lagMs(cluster.addresses());
            ordered = System.nanoTime();
            arrived = order(cluster.addresses(), to);
            TimeUnit.NANOSECONDS.sleep(AFTER.toNanos());
        }
        long first = arrived.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        long last = arrived.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        row(
                "to %s at %d writes a second | all there after %d ms, members apart %d ms; the copy"
                        + " was %d ms behind",
                to, perSecond, ms(last - ordered), ms(last - first), lagMs);
        row("— before it | %s", writes.between(ordered - BEFORE.toNanos() / 2, ordered));
        row("— in it | %s", writes.between(ordered, last + AFTER.toNanos() / 2));
    }

    /** How far the mirror is behind, as the one member tells that runs it. */
    private static long lagMs(List<String> members) throws IOException {
        long lagMs = 0;
        try (MemberApi api = new MemberApi()) {
            for (String member : members) {
                lagMs = Math.max(lagMs, api.status(member).lagMs());
            }
        }
        return lagMs;
    }

    /** When each member was first seen in the phase, by {@link System#nanoTime}. */
    private static Map<String, Long> order(List<String> members, Phase to) throws Exception {
        Map<String, Long> arrived = new ConcurrentHashMap<>();
        try (MemberApi api = new MemberApi()) {
            List<Thread> watches =
                    members.stream()
                            .map(member -> new Thread(() -> arrival(api, member, to, arrived)))
                            .toList();
            watches.forEach(Thread::start);
            long end = System.nanoTime() + LONG.toNanos();
            // a fence that fell back, or a mirror that is behind, is asked for again
            while (arrived.isEmpty() && System.nanoTime() < end) {
                api.order(members.get(0), to, false);
                TimeUnit.MILLISECONDS.sleep(200);
            }
            for (Thread watch : watches) {
                watch.join();
            }
        }
        assertThat(arrived).hasSize(members.size());
        return arrived;
    }

    private static void arrival(MemberApi api, String member, Phase to, Map<String, Long> arrived) {
        long end = System.nanoTime() + LONG.toNanos();
        while (!arrived.containsKey(member) && System.nanoTime() < end) {
            try {
                if (api.status(member).phase() == to) {
                    arrived.put(member, System.nanoTime());
                } else {
                    TimeUnit.MILLISECONDS.sleep(20);
                }
            } catch (IOException e) {
                // asked again
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    @Test
    void theFirstCopy() throws Exception {
        try (ServerCluster cluster = ClusterPlan.of(OurCluster.lasting(), 3).prepare();
                MemberApi api = new MemberApi()) {
            ManyServices.write(cluster.homes(), INSTANCES / EACH, EACH);
            cluster.start();
            for (ServerNode node : cluster.nodes()) {
                // each takes over the files of 1.x first
                node.awaitUp(LONG);
            }
            SteadyWrites writes =
                    SteadyWrites.start(new WriteRate("beside", 50), seats(cluster), 20);
            long ordered;
            long equal;
            try (writes) {
                TimeUnit.NANOSECONDS.sleep(BEFORE.toNanos());
                ordered = System.nanoTime();
                climb(cluster.addresses(), Phase.MIRRORING);
                await().atMost(LONG)
                        .pollInterval(Duration.ofMillis(25))
                        .ignoreExceptions()
                        // between two of the writes that go on
                        .until(() -> api.status(cluster.addresses().get(0)).equal());
                equal = System.nanoTime();
            }
            row(
                    "first copy of %d instances in %d services | %d ms, %.0f instances a second",
                    INSTANCES,
                    INSTANCES / EACH,
                    ms(equal - ordered),
                    INSTANCES * 1e9 / (equal - ordered));
            row("— before it | %s", writes.between(ordered - BEFORE.toNanos() / 2, ordered));
            row("— in it | %s", writes.between(ordered, equal));
        }
    }

    private static long ms(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private static void row(String format, Object... values) {
        System.out.printf("| " + format + " |%n", values);
    }
}
