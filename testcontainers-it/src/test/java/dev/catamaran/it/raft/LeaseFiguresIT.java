package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three Catamaran members with many beating instances: the heap they take, and that none expires.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class LeaseFiguresIT {

    private static final int PER_SERVICE = 30;
    private static final int SERVICES =
            Math.max(1, Integer.getInteger("catamaran.it.instances", 30_000) / PER_SERVICE);
    private static final int INSTANCES = SERVICES * PER_SERVICE;

    /** With 0, only the heap is measured. */
    private static final Duration BEATING =
            Duration.ofSeconds(Integer.getInteger("catamaran.it.beating-seconds", 600));

    private static final Duration SETTLE_LIMIT = Duration.ofMinutes(3);
    private static final long QUERY_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private final EphemeralRequests requests = EphemeralRequests.withDefaultTimeouts(SERVICES);

    @TempDir Path folder;

    @Test
    void heapPerLeaseAndNoFalseExpiry() throws Exception {
        try (ServerCluster cluster = OurCluster.started(OurCluster.lasting());
                BeatingInstances beating =
                        new BeatingInstances(cluster.addresses(), requests, INSTANCES)) {
            // what a member allocates for its first requests is no part of a lease
            await().atMost(SETTLE_LIMIT).until(() -> allListsHave(0, cluster.addresses()));
            List<Long> before = liveHeaps(cluster);
            beating.start();
            await().atMost(SETTLE_LIMIT).until(() -> beating.registered() == INSTANCES);
            await().atMost(SETTLE_LIMIT)
                    .until(() -> allListsHave(PER_SERVICE, cluster.addresses()));
            List<Long> after = liveHeaps(cluster);
            for (int i = 0; i < after.size(); i++) {
                System.err.printf(
                        "FIGURE heap per lease on member %d, %,d leases: %d bytes%n",
                        i + 1, INSTANCES, (after.get(i) - before.get(i)) / INSTANCES);
            }
            if (!BEATING.isZero()) {
                watch(cluster.addresses(), beating);
            }
        }
    }

    /**
     * A heartbeat revives an expired lease, so its answer does not show an expiry. A subscriber at
     * each member is told of every change, and queries check the lists in case no push is sent.
     */
    private void watch(List<String> members, BeatingInstances beating) throws IOException {
        List<NacosClient> clients = new ArrayList<>();
        try {
            List<NacosClient.Subscription> subscriptions = new ArrayList<>();
            for (String member : members) {
                NacosClient client = NacosClient.connect("2.5.2", List.of(member), folder);
                clients.add(client);
                for (int service = 0; service < SERVICES; service++) {
                    subscriptions.add(client.subscribe(requests.service(service)));
                }
            }
            await().atMost(SETTLE_LIMIT)
                    .until(
                            () ->
                                    subscriptions.stream()
                                            .allMatch(
                                                    one ->
                                                            one.events() > 0
                                                                    && one.last().size()
                                                                            == PER_SERVICE));
            int eventsBefore = events(subscriptions);
            System.err.println("WARM-UP " + beating.takeCounts());

            Queries queries = query(members);

            BeatingInstances.Counts beats = beating.takeCounts();
            int changes = events(subscriptions) - eventsBefore;
            System.err.printf(
                    "FIGURE %,d instances for %d s: %,d heartbeats/s, %d failed, longest gap %d ms;"
                            + " %d changes pushed; %d of %,d queries lacked a healthy instance%n",
                    INSTANCES,
                    BEATING.toSeconds(),
                    beats.acknowledged() / BEATING.toSeconds(),
                    beats.failed(),
                    beats.longestGapMs(),
                    changes,
                    queries.incomplete(),
                    queries.sent());
            assertThat(changes).as("changes pushed, with %s", beats).isZero();
            assertThat(queries.incomplete()).as("incomplete lists, with %s", beats).isZero();
            assertThat(beats.failed()).as("failed heartbeats").isZero();
        } finally {
            for (NacosClient client : clients) {
                client.close();
            }
        }
    }

    private record Queries(int sent, int incomplete) {}

    private Queries query(List<String> members) {
        List<LoadConnection> connections = members.stream().map(LoadConnection::new).toList();
        long endNanos = System.nanoTime() + BEATING.toNanos();
        int sent = 0;
        int incomplete = 0;
        for (; System.nanoTime() < endNanos; sent++) {
            LoadConnection connection = connections.get(sent % connections.size());
            if (requests.countHealthy(connection, sent / connections.size()).orElse(0)
                    != PER_SERVICE) {
                incomplete++;
            }
            LockSupport.parkNanos(QUERY_EVERY_NANOS);
        }
        connections.forEach(LoadConnection::close);
        return new Queries(sent, incomplete);
    }

    private static int events(List<NacosClient.Subscription> subscriptions) {
        return subscriptions.stream().mapToInt(NacosClient.Subscription::events).sum();
    }

    private boolean allListsHave(int healthy, List<String> members) {
        for (String member : members) {
            try (LoadConnection connection = new LoadConnection(member)) {
                for (int service = 0; service < SERVICES; service++) {
                    if (!requests.countHealthy(connection, service).equals(Optional.of(healthy))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Bytes of reachable objects on each member, after a full collection. */
    private static List<Long> liveHeaps(ServerCluster cluster) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        List<Long> bytes = new ArrayList<>();
        for (ServerNode node : cluster.nodes()) {
            Process process =
                    new ProcessBuilder(jcmd, Long.toString(node.pid()), "GC.class_histogram")
                            .redirectErrorStream(true)
                            .start();
            String histogram =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Matcher total = TOTAL.matcher(histogram);
            assertThat(total.find()).as("jcmd printed: %s", histogram).isTrue();
            bytes.add(Long.parseLong(total.group(1)));
        }
        return bytes;
    }
}
