package dev.catamaran.it.raft;

import static dev.catamaran.it.raft.OurCluster.seats;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Figures of clusters on the groups of 2.x, as rows of docs/benchmarks.md: three members of ours
 * and, right after them, three real servers, each with the compilers that a server has which runs
 * for long; then ours with many instances. Nothing but a failure to serve at all fails here.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class JRaftFiguresIT {

    private static final String GROUP = "naming_persistent_service_v2";
    private static final String REAL = System.getProperty("catamaran.it.real", "2.4.3");
    private static final int INSTANCES = Integer.getInteger("catamaran.it.instances", 100_000);
    private static final int[] WRITERS = {1, 16, 64};

    /** Enough for both compilers to see at once what is worth their while. */
    private static final int WARMING = 64;

    /** On two cores the compilers of three servers are at work for minutes. */
    private static final Duration WARM_UP = Duration.ofMinutes(3);

    /** Real servers still get faster after three. */
    private static final Duration REAL_WARM_UP = Duration.ofMinutes(5);

    /** The same few again and again, so that the faster cluster is not measured with more. */
    private static final int WARMED_WITH = 20_000;

    private static final Duration CHANGE = Duration.ofSeconds(3);
    private static final Duration MEASURED = Duration.ofSeconds(15);

    /** So many that each has some tens or hundreds of instances, as services do. */
    private static final int SERVICES = 1_000;

    private static final Duration LONG = Duration.ofMinutes(10);

    private final List<String> rows = new ArrayList<>();

    @Test
    void writesBesideRealServersAndManyInstances() throws Exception {
        List<WriteRate.Result> ours;
        try (ServerCluster cluster = OurCluster.started(OurCluster.lasting())) {
            for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
                OurCluster.climb(cluster.addresses(), phase);
            }
            WriteRate rate = new WriteRate("figures", SERVICES);
            ours = writes(cluster, rate, WARM_UP);
            many(cluster, rate);
            rows.add("| ours, leader killed | %d ms |".formatted(killLeader(cluster, rate)));
        }
        List<WriteRate.Result> real;
        try (ServerCluster cluster = OurCluster.started(real())) {
            WriteRate rate = new WriteRate("figures", SERVICES);
            real = writes(cluster, rate, REAL_WARM_UP);
            rows.add("| real, leader killed | %d ms |".formatted(killLeader(cluster, rate)));
        }
        System.err.println(table(ours, real) + String.join(System.lineSeparator(), rows));
    }

    private static ServerKind real() {
        return NacosServer.of(REAL)
                .heap(512)
                .withoutHealthChecks()
                .jvmOption("-XX:TieredStopAtLevel=4")
                .jvmOption(OurCluster.HUGE_PAGES);
    }

    /** One result for each number of {@link #WRITERS}. */
    private static List<WriteRate.Result> writes(
            ServerCluster cluster, WriteRate rate, Duration warmUp) throws Exception {
        List<RaftSeat> seats = seats(cluster);
        rate.warmUp(seats, WARMING, WARMED_WITH, warmUp);
        List<WriteRate.Result> rates = new ArrayList<>();
        for (int writers : WRITERS) {
            // two of three members do not lead, and one client asks one member
            List<RaftSeat> asked = writers == 1 ? List.of(follower(cluster)) : seats;
            WriteRate.Result result = rate.measure(asked, writers, CHANGE, MEASURED);
            System.err.printf("FIGURE %s writers=%d: %s%n", cluster.node(0), writers, result);
            rates.add(result);
        }
        return rates;
    }

    private static RaftSeat follower(ServerCluster cluster) throws IOException {
        String leader = new RaftGroups(cluster.node(0)).leader(GROUP);
        return seats(cluster).stream()
                .filter(seat -> !leader.equals(RaftGroups.peer(seat.address())))
                .findFirst()
                .orElseThrow();
    }

    private static String table(List<WriteRate.Result> ours, List<WriteRate.Result> real) {
        StringBuilder table = new StringBuilder("%n".formatted());
        table.append("| Writers | ours | real %s | times |%n|---|---|---|---|%n".formatted(REAL));
        for (int i = 0; i < WRITERS.length; i++) {
            WriteRate.Result one = ours.get(i);
            WriteRate.Result other = real.get(i);
            table.append(
                    "| %d | %s | %s | %.1f |%n"
                            .formatted(
                                    WRITERS[i], one, other, one.perSecond() / other.perSecond()));
        }
        return table.append("%n| What | Time |%n|---|---|%n".formatted()).toString();
    }

    /** Loads instances if there are fewer, saves a snapshot, and starts a member with all of it. */
    private void many(ServerCluster cluster, WriteRate rate) throws Exception {
        rate.load(seats(cluster), INSTANCES);
        ServerNode node = cluster.node(1);
        long began = System.nanoTime();
        new RaftGroups(node).order(GROUP, "doSnapshot", RaftGroups.peer(node.address()));
        rows.add("| snapshot of %,d instances | %d ms |".formatted(rate.sent(), sinceMs(began)));
        node.stop();
        began = System.nanoTime();
        node.start();
        node.awaitUp(LONG);
        rows.add("| start with %,d instances | %d ms |".formatted(rate.sent(), sinceMs(began)));
    }

    /** From the death of the member that leads to the first write that a survivor acknowledges. */
    private static long killLeader(ServerCluster cluster, WriteRate rate) throws IOException {
        String leader = new RaftGroups(cluster.node(0)).leader(GROUP);
        ServerNode dies =
                cluster.nodes().stream()
                        .filter(node -> leader.equals(RaftGroups.peer(node.address())))
                        .findFirst()
                        .orElseThrow();
        List<LoadConnection> left =
                seats(cluster).stream()
                        .filter(seat -> !seat.node().equals(dies))
                        .map(seat -> new LoadConnection(seat.address()))
                        .toList();
        dies.kill();
        long died = System.nanoTime();
        for (int i = 0; !rate.register(left.get(i % left.size())); i++) {
            assertThat(System.nanoTime() - died).isLessThan(LONG.toNanos());
        }
        left.forEach(LoadConnection::close);
        return sinceMs(died);
    }

    private static long sinceMs(long began) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }
}
