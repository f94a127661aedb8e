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
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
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
 * Figures of the double write, as rows for docs/benchmarks.md: how long a switch holds up clients
 * that go on writing, how far the copy is behind, how fast the first one is made.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class MirrorFiguresIT {

    private static final int INSTANCES = Integer.getInteger("catamaran.it.instances", 100_000);
    private static final int EACH = 10;
    private static final List<Phase> THERE_AND_BACK = List.of(Phase.JRAFT, Phase.MIRRORING);

    /** Registrations a second. */
    private static final int[] RATES =
            Arrays.stream(System.getProperty("catamaran.it.rates", "20,200,2000").split(","))
                    .mapToInt(Integer::parseInt)
                    .toArray();

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration BEFORE = Duration.ofSeconds(8);
    private static final Duration ORDERED_FOR = Duration.ofSeconds(20);
    private static final Duration AFTER = Duration.ofSeconds(2);

    /** For each stack: on two cores the compilers of three members are at work for so long. */
    private static final Duration WARM_UP = Duration.ofSeconds(100);

    /** New instances before that: the compilers must have seen both loads. */
    private static final int WARMED_WITH = 2_000;

    /** 20 services of 10 instances; each call changes the weight of one. */
    private static WriteRate changes() {
        return new WriteRate("changes", 20, 20 * EACH);
    }

    /** Each call makes an instance, in services that were not there before. */
    private static WriteRate newInstances(int services) {
        return new WriteRate("new-" + System.nanoTime(), services);
    }

    private static void warmUp(ServerCluster cluster, WriteRate rate) throws InterruptedException {
        newInstances(50).load(seats(cluster), WARMED_WITH);
        rate.loadFor(seats(cluster), 128, WARM_UP.dividedBy(2));
        rate.loadFor(seats(cluster), 8, WARM_UP.dividedBy(2));
    }

    @Test
    void switchesWhileWritesGoOn() throws Exception {
        try (ServerCluster cluster = started(OurCluster.lasting())) {
            climb(cluster.addresses(), Phase.MIRRORING);
            WriteRate changes = changes();
            for (Phase phase : THERE_AND_BACK) {
                warmUp(cluster, changes);
                climb(cluster.addresses(), phase);
            }
            for (int perSecond : RATES) {
                for (Phase to : THERE_AND_BACK) {
                    change(cluster, to, "changes", changes, perSecond);
                }
            }
            for (int perSecond : RATES) {
                for (Phase to : THERE_AND_BACK) {
                    // as many services as get some ten instances each while this goes on
                    change(
                            cluster,
                            to,
                            "new instances",
                            newInstances(Math.max(50, perSecond)),
                            perSecond);
                }
            }
        }
    }

    private static void change(
            ServerCluster cluster, Phase to, String what, WriteRate rate, int perSecond)
            throws Exception {
        long ordered;
        long lagMs;
        Map<String, Long> arrived = new ConcurrentHashMap<>();
        String answer;
        SteadyWrites writes = SteadyWrites.start(rate, seats(cluster), perSecond);
        try (writes) {
            TimeUnit.NANOSECONDS.sleep(BEFORE.toNanos());
            lagMs = lagMs(cluster.addresses());
            ordered = System.nanoTime();
            answer = order(cluster.addresses(), to, arrived);
            TimeUnit.NANOSECONDS.sleep(AFTER.toNanos());
        }
        if (to == Phase.MIRRORING && arrived.isEmpty() && answer.contains("mirror-behind")) {
            // the store of 1.x cannot take this load; how long that bars the way is told first
            long stopped = System.nanoTime();
            climb(cluster.addresses(), to);
            row(
                    "to %s at %d %s a second | REFUSED, mirror-behind; there %d ms after the load",
                    to, perSecond, what, ms(System.nanoTime() - stopped));
        }
        assertThat(arrived)
                .as("members in %s; the last answer was %s", to, answer)
                .hasSameSizeAs(cluster.addresses());
        long first = arrived.values().stream().mapToLong(Long::longValue).min().orElseThrow();
        long last = arrived.values().stream().mapToLong(Long::longValue).max().orElseThrow();
        row(
                "to %s at %d %s a second | all there after %d ms, members apart %d ms; the copy"
                        + " was %d ms behind",
                to, perSecond, what, ms(last - ordered), ms(last - first), lagMs);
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

    /**
     * The last answer to the order.
     *
     * @param arrived gets when each member was first seen in the phase, by {@link System#nanoTime}
     */
    private static String order(List<String> members, Phase to, Map<String, Long> arrived)
            throws Exception {
        String answer = "none";
        try (MemberApi api = new MemberApi()) {
            List<Thread> watches =
                    members.stream()
                            .map(member -> new Thread(() -> arrival(api, member, to, arrived)))
                            .toList();
            watches.forEach(Thread::start);
            long end = System.nanoTime() + ORDERED_FOR.toNanos();
            // a fence that fell back, or a mirror that is behind, is asked for again
            while (arrived.isEmpty() && System.nanoTime() < end) {
                answer = api.order(members.get(0), to, false).text();
                TimeUnit.MILLISECONDS.sleep(200);
            }
            for (Thread watch : watches) {
                watch.join();
            }
        }
        return answer;
    }

    private static void arrival(MemberApi api, String member, Phase to, Map<String, Long> arrived) {
        long end = System.nanoTime() + ORDERED_FOR.toNanos();
        while (!arrived.containsKey(member) && System.nanoTime() < end) {
            try {
                if (api.status(member).phase() == to) {
                    arrived.put(member, System.nanoTime());
                } else {
                    // a status costs a member as much as dozens of writes
                    TimeUnit.MILLISECONDS.sleep(100);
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
            long started = System.nanoTime();
            cluster.start();
            await().atMost(LONG)
                    .until(
                            () ->
                                    cluster.addresses().stream()
                                            .anyMatch(member -> answers(api, member)));
            long answered = System.nanoTime();
            for (ServerNode node : cluster.nodes()) {
                // each takes over the files of 1.x first
                node.awaitUp(LONG);
            }
            WriteRate beside = new WriteRate("beside", 50);
            for (String member : cluster.addresses()) {
                try (LoadConnection connection = new LoadConnection(member)) {
                    await().atMost(LONG).until(() -> beside.register(connection));
                }
            }
            long writable = System.nanoTime();
            row(
                    "first start on these homes | a member answers after %d ms, all take writes %d"
                            + " ms later",
                    ms(answered - started), ms(writable - answered));
            SteadyWrites writes = SteadyWrites.start(beside, seats(cluster), 20);
            long ordered;
            long equal;
            try (writes) {
                TimeUnit.NANOSECONDS.sleep(BEFORE.toNanos());
                ordered = System.nanoTime();
                climb(cluster.addresses(), Phase.MIRRORING);
                await().atMost(LONG)
                        // a status counts all records that differ: asked often, it slows the copy
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(() -> isCopied(api, cluster.addresses()));
                equal = System.nanoTime();
            }
            for (String member : cluster.addresses()) {
                await().atMost(LONG).until(() -> api.status(member).equal());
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

    private static boolean answers(MemberApi api, String member) {
        try {
            api.status(member);
            return true;
        } catch (IOException starting) {
            return false;
        }
    }

    /** All but the writes that go on; only the member that runs the mirror tells a lag. */
    private static boolean isCopied(MemberApi api, List<String> members) throws IOException {
        for (String member : members) {
            ClusterStatus status = api.status(member);
            if (status.equal() || (status.lagRecords() > 0 && status.lagRecords() < 500)) {
                return true;
            }
        }
        return false;
    }

    private static long ms(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private static void row(String format, Object... values) {
        System.out.printf("| " + format + " |%n", values);
    }
}
