package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.Call;
import dev.catamaran.history.FinalView;
import dev.catamaran.history.Finding;
import dev.catamaran.history.History;
import dev.catamaran.history.HistoryChecker;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * A client at each member that writes all the time, and published clients that read. What all of
 * them see is judged against what was acknowledged.
 */
public final class Writers implements AutoCloseable {

    /** Acknowledged changes of each client without which nothing was shown. */
    private static final int SOME = 5;

    private final History history = new History();
    private final List<SeatWriter> writers = new ArrayList<>();
    private final List<NacosClient> clients = new ArrayList<>();

    /** The clients of a seat are served again, and all copies are alike, within this. */
    private Duration settled = Duration.ofMinutes(5);

    /** What is done while nobody writes. */
    public interface Interlude {
        void run() throws IOException;
    }

    private Writers() {}

    /**
     * Starts them.
     *
     * @param members addresses; each gets a writer
     * @param services one for each member
     * @param versions of the published clients
     * @param seed from which the writers draw what they do
     * @param folder for what published clients keep on disk
     */
    public static Writers start(
            List<String> members,
            List<String> services,
            List<String> versions,
            long seed,
            Path folder)
            throws IOException {
        Writers all = new Writers();
        for (String member : members) {
            int number = all.writers.size();
            all.writers.add(
                    new SeatWriter(member, services.get(number), all.history, seed + number));
        }
        all.writers.forEach(SeatWriter::start);
        for (String version : versions) {
            Witness.part("client " + version);
            all.clients.add(NacosClient.connect(version, members, folder));
        }
        return all;
    }

    /** Gives members less time to settle, where nothing is done to them. */
    void within(Duration limit) {
        settled = limit;
    }

    /** Every client is served, and every member has what was acknowledged. */
    public void judge(String when) {
        judge(when, clients);
    }

    /** The same, as these published clients see it. */
    public void judge(String when, Iterable<NacosClient> readers) {
        List<Integer> before = writers.stream().map(SeatWriter::acknowledged).toList();
        await("every client is served after " + when)
                .atMost(settled)
                .untilAsserted(
                        () -> {
                            for (int i = 0; i < writers.size(); i++) {
                                assertThat(writers.get(i).acknowledged())
                                        .as("changes through %s", writers.get(i))
                                        .isGreaterThanOrEqualTo(before.get(i) + SOME);
                            }
                        });
        for (SeatWriter writer : writers) {
            // no change of this service is under way while its lock is held
            synchronized (writer) {
                await("all members and clients have " + writer.service() + " after " + when)
                        .atMost(settled)
                        .pollInterval(Duration.ofMillis(500))
                        .pollDelay(Duration.ZERO)
                        .ignoreExceptions()
                        .untilAsserted(() -> assertWhole(writer, readers));
            }
        }
    }

    /** All writers wait while the digests of these members of ours are compared. */
    public void compareDigests(List<String> members) throws IOException {
        holding(() -> Digests.assertEqual(members));
    }

    /** All writers wait meanwhile. */
    public void holding(Interlude look) throws IOException {
        holding(0, look);
    }

    private void holding(int from, Interlude look) throws IOException {
        if (from == writers.size()) {
            look.run();
            return;
        }
        synchronized (writers.get(from)) {
            holding(from + 1, look);
        }
    }

    private void assertWhole(SeatWriter writer, Iterable<NacosClient> readers) throws IOException {
        List<Call> calls = history.calls();
        List<FinalView> views = new ArrayList<>();
        Set<Digest> digests = new HashSet<>();
        for (SeatWriter other : writers) {
            JsonNode hosts = writer.listedBy(other);
            views.add(writer.view(other, hosts));
            digests.add(Digests.ofListed(ServiceKey.of("", "", writer.service()), hosts));
        }
        List<Call> own =
                calls.stream()
                        .filter(call -> call.record().service().name().equals(writer.service()))
                        .toList();
        List<String> wrong =
                new HistoryChecker(ServiceHistory.LATE_NS)
                        .judge(own, views).stream()
                                .filter(finding -> finding.kind().fatal())
                                .map(Finding::text)
                                .toList();
        assertThat(wrong).isEmpty();
        assertThat(views.stream().map(FinalView::seen).distinct()).as("equal copies").hasSize(1);
        assertThat(digests).as("one digest").hasSize(1);
        Set<String> shown = new TreeSet<>();
        views.get(0).seen().keySet().forEach(record -> shown.add(record.address()));
        for (NacosClient client : readers) {
            List<String> found = new ArrayList<>();
            client.find(writer.service()).forEach(one -> found.add(one.split(" ", 2)[0]));
            assertThat(found).as("%s", client).containsExactlyInAnyOrderElementsOf(shown);
        }
    }

    /** For servers that outlive the test; it takes real servers minutes after a long one. */
    void removeOwn() {
        writers.forEach(SeatWriter::removeOwn);
    }

    @Override
    public void close() throws IOException {
        long acknowledged = writers.stream().mapToLong(SeatWriter::acknowledged).sum();
        System.out.println("WRITERS: " + acknowledged + " changes acknowledged");
        writers.forEach(SeatWriter::end);
        for (NacosClient client : clients) {
            client.close();
        }
    }
}
