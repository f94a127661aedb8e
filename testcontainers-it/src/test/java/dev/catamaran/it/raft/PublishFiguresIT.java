package dev.catamaran.it.raft;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How long a persistent registration takes on three members in the raft of 1.x, and how many a
 * second there are: one client at a follower, then sixteen at all members, over fifty services. By
 * each of our rules, and by three real 2.0.4 servers that stay on that raft (docs/benchmarks.md).
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class PublishFiguresIT {

    private static final String REAL = "2.0.4";

    private static final Duration ELECTED = Duration.ofMinutes(2);

    private final WriteRate rate = new WriteRate();

    @ParameterizedTest
    @ValueSource(strings = {"own", "shared", REAL})
    void registrations(String who) throws Exception {
        try (ServerCluster cluster = ClusterPlan.of(kind(who), 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            List<RaftSeat> seats = cluster.nodes().stream().map(RaftSeat::new).toList();
            String leader =
                    await().atMost(ELECTED)
                            .until(() -> seats.get(0).leader(), one -> one.isPresent())
                            .orElseThrow();
            Map<Boolean, List<RaftSeat>> places =
                    seats.stream()
                            .collect(
                                    Collectors.partitioningBy(
                                            seat -> seat.address().equals(leader)));
            makeServices(places.get(true).get(0), seats);
            measure(who, places.get(false).subList(0, 1), 1);
            measure(who, seats, 16);
        }
    }

    /**
     * Before anything is measured: a real server that could not store a new service once never
     * tries again, and then acknowledges nothing in it.
     */
    private void makeServices(RaftSeat leader, List<RaftSeat> seats) {
        await("all to follow " + leader)
                .atMost(ELECTED)
                .until(
                        () ->
                                seats.stream()
                                        .allMatch(
                                                seat ->
                                                        seat.leader()
                                                                .filter(leader.address()::equals)
                                                                .isPresent()));
        for (String service : rate.services()) {
            leader.make(service);
            for (RaftSeat seat : seats) {
                await(service + " at " + seat).atMost(ELECTED).until(() -> seat.knows(service));
            }
        }
    }

    private static ServerKind kind(String who) throws IOException {
        return who.equals(REAL)
                ? RealServers.nacos(REAL).keepingLegacyRaft().withoutHealthChecks()
                : new CatamaranServer(Distribution.here().server(), List.of())
                        .setting("catamaran.legacy.rules", who);
    }

    private void measure(String who, List<RaftSeat> seats, int clients) throws Exception {
        System.err.printf(
                "PUBLISH %s clients=%d: %s%n", who, clients, rate.measure(seats, clients));
    }
}
