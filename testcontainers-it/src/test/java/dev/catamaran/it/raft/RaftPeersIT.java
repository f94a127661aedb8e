package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Members of ours in the 1.x raft of real servers: real 2.0 and 2.1 run the code of 1.4 (spec:
 * legacy-raft, head), and stay on it while they take their own version for 1.3.2. {@code
 * -Dcatamaran.it.minutes=30} leads for that long.
 */
@InSuite(Suite.JOINS_A_REAL_CLUSTER)
class RaftPeersIT {

    private static final int MINUTES = Integer.getInteger("catamaran.it.minutes", 2);

    /** Real servers took 200 s to start at a load of 40; then come elections of up to 20 s each. */
    private static final Duration ELECTED = Duration.ofMinutes(8);

    private static final Duration PAUSE =
            Duration.ofMillis(Integer.getInteger("catamaran.it.pause-ms", 200));

    /** A new leader is whoever asks first; after so many deaths of real ones it was ours. */
    private static final int MAX_ELECTIONS = 8;

    @Test
    @Tag("full")
    void oursFollowsTwoRealServersAndAllAgree() throws Exception {
        try (Room room = new Room("2.0.4", 2)) {
            room.start(room.reals());
            String leader = room.awaitLeader(room.reals());
            room.start(room.ours());

            assertThat(room.awaitLeader(room.seats)).isEqualTo(leader);
            room.write(Duration.ofSeconds(10));

            room.awaitAgreement();
        }
    }

    @Test
    @Tag("full")
    void oursIsElectedBesideTwoRealServersAndLeads() throws Exception {
        try (Room room = new Room("2.0.4", 2)) {
            room.start(room.seats);
            room.awaitLeader(room.seats);
            room.startWriters(room.seats);
            room.letOursLead();
            for (int part = 0; part < 3; part++) {
                room.leadFor(Duration.ofMinutes(MINUTES).dividedBy(3));
                if (part < 2) {
                    room.killLeaderAndBack();
                    room.letOursLead();
                }
            }
            room.stopWriters();
            room.awaitAgreement();
        }
    }

    /** Three members, some of them ours, and a client of each. */
    private static final class Room implements AutoCloseable {

        private final ServerCluster cluster;
        private final List<RaftSeat> seats;
        private final List<RaftWriter> writers = new ArrayList<>();
        private int made;

        Room(String version, int real) throws IOException {
            NacosServer old = RealServers.nacos(version).keepingLegacyRaft();
            CatamaranServer ours = new CatamaranServer(Distribution.here().server(), List.of());
            List<ServerKind> kinds = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                kinds.add(i < real ? old : ours);
            }
            cluster = ClusterPlan.of(kinds).prepare();
            seats = cluster.nodes().stream().map(RaftSeat::new).toList();
        }

        List<RaftSeat> reals() {
            return seats.stream()
                    .filter(seat -> seat.node().kind() instanceof NacosServer)
                    .toList();
        }

        List<RaftSeat> ours() {
            return seats.stream()
                    .filter(seat -> seat.node().kind() instanceof CatamaranServer)
                    .toList();
        }

        void start(List<RaftSeat> some) throws IOException {
            for (RaftSeat seat : some) {
                seat.node().start();
            }
        }

        /** The one whom all of these take for the leader. */
        String awaitLeader(List<RaftSeat> some) {
            return await("a leader of " + some)
                    .atMost(ELECTED)
                    .until(() -> agreedLeader(some), Optional::isPresent)
                    .orElseThrow();
        }

        private static Optional<String> agreedLeader(List<RaftSeat> some) {
            List<Optional<String>> leaders =
                    some.stream().map(RaftSeat::leader).distinct().toList();
            return leaders.size() == 1 ? leaders.get(0) : Optional.empty();
        }

        private boolean isOurs(String address) {
            return ours().stream().anyMatch(seat -> seat.address().equals(address));
        }

        void letOursLead() throws Exception {
            for (int i = 0; i < MAX_ELECTIONS && !isOurs(awaitLeader(seats)); i++) {
                killLeaderAndBack();
            }
            assertThat(isOurs(awaitLeader(seats))).as("ours leads in the end").isTrue();
        }

        /** The leader dies, the others elect another, and it comes back and follows. */
        void killLeaderAndBack() throws IOException {
            String leader = awaitLeader(seats);
            RaftSeat dying =
                    seats.stream()
                            .filter(seat -> seat.address().equals(leader))
                            .findFirst()
                            .orElseThrow();
            List<RaftSeat> rest = seats.stream().filter(seat -> seat != dying).toList();
            dying.node().kill();
            await("another leader than " + dying)
                    .atMost(ELECTED)
                    .until(
                            () -> agreedLeader(rest).filter(next -> !next.equals(leader)),
                            Optional::isPresent);
            dying.node().start();
            awaitLeader(seats);
        }

        void startWriters(List<RaftSeat> through) {
            for (RaftSeat seat : through) {
                writers.add(RaftWriter.start(seat, makeService(seat), PAUSE));
            }
        }

        /**
         * A service that every member knows. A real server that could not store a new one once
         * never tries again, and a server that does not know a service answers {@code ok} when an
         * instance of it is to be removed, and removes nothing.
         */
        private String makeService(RaftSeat seat) {
            return await("a service of " + seat)
                    .atMost(ELECTED)
                    .until(
                            () -> {
                                String service = "written-" + made++;
                                return seat.make(service) ? service : "";
                            },
                            service -> !service.isEmpty() && known(service));
        }

        private boolean known(String service) {
            await("all to know " + service)
                    .atMost(ELECTED)
                    .untilAsserted(
                            () -> {
                                for (RaftSeat seat : seats) {
                                    assertThat(seat.knows(service)).as("at %s", seat).isTrue();
                                }
                            });
            return true;
        }

        void stopWriters() throws InterruptedException {
            for (RaftWriter writer : writers) {
                writer.end();
            }
        }

        /**
         * Under a real leader, which cannot read a lone percent sign that a real follower passes
         * on.
         */
        void write(Duration time) throws Exception {
            startWriters(
                    seats.stream()
                            .map(
                                    seat ->
                                            isOurs(seat.address())
                                                    ? seat
                                                    : new RaftSeat(seat.node(), "plain"))
                            .toList());
            await("every client is served")
                    .pollDelay(time)
                    .atMost(ELECTED)
                    .until(
                            () ->
                                    writers.stream()
                                            .allMatch(writer -> writer.acknowledgements() > 0));
            stopWriters();
        }

        /** Ours leads all the time, and every member's client is heard. */
        void leadFor(Duration time) {
            String leader = awaitLeader(seats);
            List<Integer> before = writers.stream().map(RaftWriter::acknowledgements).toList();
            long end = System.nanoTime() + time.toNanos();
            await("leading")
                    .pollInterval(2, TimeUnit.SECONDS)
                    .atMost(time.plusSeconds(60))
                    .until(
                            () -> {
                                assertThat(seats)
                                        .allSatisfy(
                                                seat ->
                                                        assertThat(seat.leader())
                                                                .as(seat + " follows")
                                                                .contains(leader));
                                return System.nanoTime() > end;
                            });
            for (int i = 0; i < writers.size(); i++) {
                assertThat(writers.get(i).acknowledgements())
                        .as("acknowledged to the client of " + seats.get(i))
                        .isGreaterThan(before.get(i));
            }
        }

        /** All hold the same, and it is what was acknowledged. */
        void awaitAgreement() {
            await("agreement")
                    .atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> {
                                for (RaftWriter writer : writers) {
                                    assertAgreed(writer);
                                    writer.assertServedBy(seats);
                                }
                            });
            int acknowledged = writers.stream().mapToInt(RaftWriter::acknowledgements).sum();
            System.err.println("RAFT PEERS: acknowledged " + acknowledged + ", none lost");
            assertThat(acknowledged).isPositive();
        }

        /** Says of each copy what is wrong with it: one of them, or all alike. */
        private void assertAgreed(RaftWriter writer) throws IOException {
            Set<Map<String, String>> lists = new HashSet<>();
            List<String> found = new ArrayList<>();
            boolean wrong = false;
            for (RaftSeat seat : seats) {
                RaftSeat.Copy copy = seat.copy(writer.service());
                List<String> held = writer.missedBy(copy.instances().keySet());
                List<String> served = writer.missedBy(seat.served(writer.service()));
                wrong |= !held.isEmpty() || !served.isEmpty();
                lists.add(copy.instances());
                found.add(
                        "%s, version %d, %d instances: wrong in its copy %s, in its answers %s"
                                .formatted(
                                        seat,
                                        copy.version(),
                                        copy.instances().size(),
                                        brief(held),
                                        brief(served)));
            }
            assertThat(wrong || lists.size() > 1)
                    .as(
                            "%s differs or lacks changes\n%s",
                            writer.service(), String.join("\n", found))
                    .isFalse();
        }

        private static String brief(List<String> wrong) {
            return wrong.size() + " " + wrong.stream().limit(5).toList();
        }

        @Override
        public void close() throws IOException {
            try {
                stopWriters();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            cluster.close();
        }
    }
}
