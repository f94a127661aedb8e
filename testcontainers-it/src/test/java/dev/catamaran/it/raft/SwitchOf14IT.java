package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real servers that take themselves for 1.4.2 leave the raft of 1.x for a group of JRaft (spec:
 * legacy-raft 6), and a member of ours goes with them.
 */
@InSuite(Suite.SWITCH_OF_14)
@Tag("full")
class SwitchOf14IT {

    private static final Duration SOON = Duration.ofMinutes(8);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final HttpClient http = HttpClient.newHttpClient();
    private int made;

    @Test
    void theyLeaveWhenOrderedAndNothingIsLostAndThenOursTakeTheirPlacesOneByOne() throws Exception {
        CatamaranServer ours = new CatamaranServer(Distribution.here().server(), List.of());
        ServerKind real = RealServers.nacos("2.0.4").as14().withExternalDatabase();
        try (ServerCluster cluster = ClusterPlan.of(List.of(real, real, ours)).prepare()) {
            List<RaftSeat> seats =
                    cluster.nodes().stream().map(node -> new RaftSeat(node, "plain")).toList();
            RaftSeat member = seats.get(2);
            cluster.start();
            HomeOf14.awaitLeader(cluster.nodes());
            List<RaftWriter> writers = new ArrayList<>();
            for (RaftSeat seat : seats) {
                writers.add(RaftWriter.start(seat, make(seat, seats), PAUSE));
            }
            writeFor(Duration.ofSeconds(20), writers);
            end(writers);
            assertThat(seats).as("without an order they stay").noneMatch(SwitchOf14IT::hasLeft);

            await("the order is taken")
                    .atMost(SOON)
                    .until(() -> order(member), answer -> answer.contains("\"allowed\":true"));
            await("all have left")
                    .atMost(SOON)
                    .until(() -> seats.stream().allMatch(SwitchOf14IT::hasLeft));

            writers.replaceAll(RaftWriter::resume);
            writeFor(Duration.ofSeconds(20), writers);
            member.node().kill();
            member.node().start();
            writeFor(Duration.ofSeconds(20), writers);
            end(writers);
            awaitAgreement(seats, writers);

            for (RaftSeat next : seats.subList(0, 2)) {
                next.node().stop();
                HomeOf14.leaveOutWhat14HasNot(next.node().home());
                next.node().become(ours);
                next.node().start();
                writers.replaceAll(RaftWriter::resume);
                writeFor(Duration.ofSeconds(20), writers);
                end(writers);
                awaitAgreement(seats, writers);
            }
            assertThat(seats).as("the raft of ours").noneMatch(SwitchOf14IT::hasLeft);
        }
    }

    /** A service that every member knows; one that could not be stored once never is. */
    private String make(RaftSeat seat, List<RaftSeat> seats) {
        return await("a service of " + seat)
                .atMost(SOON)
                .until(
                        () -> {
                            String service = "written-" + made++;
                            return seat.make(service) ? service : "";
                        },
                        service -> !service.isEmpty() && awaitKnown(service, seats));
    }

    private static boolean awaitKnown(String service, List<RaftSeat> seats) {
        await("all to know " + service)
                .atMost(SOON)
                .until(() -> seats.stream().allMatch(seat -> knows(seat, service)));
        return true;
    }

    private static boolean knows(RaftSeat seat, String service) {
        try {
            return seat.knows(service);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether it says that the raft of 1.x has stopped, in the words of vector 6 (10). */
    private static boolean hasLeft(RaftSeat seat) {
        return HomeOf14.hasLeft(seat.node());
    }

    private String order(RaftSeat member) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + member.address() + "/catamaran/v1/legacy/switch");
        HttpRequest request =
                HttpRequest.newBuilder(uri)
                        .timeout(Duration.ofSeconds(60))
                        .POST(BodyPublishers.noBody())
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    /** Until each client was told {@code ok} often enough after that time. */
    private static void writeFor(Duration time, List<RaftWriter> writers) {
        await().pollDelay(time).atMost(time.plusSeconds(30)).until(() -> true);
        List<Integer> before = writers.stream().map(RaftWriter::acknowledgements).toList();
        await("every client is served")
                .atMost(SOON)
                .until(
                        () -> {
                            boolean all = true;
                            for (int i = 0; i < writers.size(); i++) {
                                all &= writers.get(i).acknowledgements() > before.get(i) + 5;
                            }
                            return all;
                        });
    }

    private static void end(List<RaftWriter> writers) throws InterruptedException {
        for (RaftWriter writer : writers) {
            writer.end();
        }
    }

    /** What was acknowledged is what a client of each member gets. */
    private static void awaitAgreement(List<RaftSeat> seats, List<RaftWriter> writers) {
        await("agreement")
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> {
                            for (RaftWriter writer : writers) {
                                writer.assertServedBy(seats);
                            }
                        });
        int acknowledged = writers.stream().mapToInt(RaftWriter::acknowledgements).sum();
        System.err.println("SWITCH OF 1.4: acknowledged " + acknowledged + ", none lost");
    }
}
