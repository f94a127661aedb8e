package dev.catamaran.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosClient.Subscription;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.writers.Writers;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Published clients of every generation at three members of ours, connected all the time while the
 * cluster goes from 1.x to 2.x and back: what one registers all find, and those that subscribed are
 * told. {@code -Dcatamaran.it.clients=1.4.7,2.5.2} keeps to some.
 */
@InSuite(Suite.REAL_CLIENTS)
@Tag("full")
class RealClientsIT {

    private static final String VERSIONS = "1.1.4,1.4.7,2.0.4,2.1.2,2.2.4,2.3.3,2.4.3,2.5.2,3.2.1";
    private static final Duration LONG = Duration.ofMinutes(2);

    private static final List<Phase> WAY =
            List.of(
                    Phase.LEGACY,
                    Phase.MIRRORING,
                    Phase.JRAFT,
                    Phase.MIRRORING,
                    Phase.JRAFT,
                    Phase.FINALIZED);

    @TempDir private Path folder;

    private final Map<NacosClient, Subscription> clients = new LinkedHashMap<>();

    @Test
    void whatOneRegistersAllFindInEachPhase() throws Exception {
        try (ServerCluster cluster = OurCluster.started(OurCluster.kind())) {
            List<String> versions =
                    List.of(System.getProperty("catamaran.it.clients", VERSIONS).split(",", -1));
            List<String> members = cluster.addresses();
            try (Writers writers =
                    Writers.start(members, List.of("w1", "w2", "w3"), List.of(), 1, folder)) {
                for (String version : versions) {
                    Witness.part("client " + version);
                    NacosClient client = NacosClient.connect(version, cluster.addresses(), folder);
                    clients.put(client, client.subscribe("everybody"));
                }
                for (Phase phase : WAY) {
                    OurCluster.climb(members, phase);
                    everyoneRegisters(phase.name());
                    writers.judge(phase.name(), clients.keySet());
                    writers.compareDigests(members);
                }
            } finally {
                for (NacosClient client : clients.keySet()) {
                    client.close();
                }
            }
        }
    }

    /** Each registers one instance and removes it again; the label must arrive as it was sent. */
    private void everyoneRegisters(String label) throws IOException {
        Map<String, String> labels = Map.of("in", label + " a+b %41");
        List<String> all = new ArrayList<>();
        int number = 1;
        for (NacosClient client : clients.keySet()) {
            client.register("everybody", "127.8.0." + number, 80, labels);
            all.add("127.8.0." + number++ + ":80 " + labels);
        }
        awaitAll(label, Set.copyOf(all));
        number = 1;
        for (NacosClient client : clients.keySet()) {
            client.deregister("everybody", "127.8.0." + number++, 80);
        }
        for (NacosClient client : clients.keySet()) {
            await(client + " to find nothing in " + label)
                    .atMost(LONG)
                    .untilAsserted(() -> assertThat(client.find("everybody")).isEmpty());
        }
    }

    private void awaitAll(String label, Set<String> all) {
        clients.forEach(
                (client, subscription) -> {
                    await(client + " to find all in " + label)
                            .atMost(LONG)
                            .untilAsserted(
                                    () -> assertThat(client.find("everybody")).isEqualTo(all));
                    await(client + " to be told of all in " + label)
                            .atMost(LONG)
                            .untilAsserted(() -> assertThat(subscription.last()).isEqualTo(all));
                });
    }
}
