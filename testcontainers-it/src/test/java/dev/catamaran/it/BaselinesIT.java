package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.Digests;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What made real servers lose acknowledged writes, played on members of ours with the same calls:
 * plain registrations, one attempt each, whatever the member asked is about.
 *
 * <ul>
 *   <li>three 2.0.3 servers, all upgraded; one is stopped, another restarted. It fell back to 1.x
 *       by itself, and 2 of 2 writes that were acknowledged then were gone 2 s later.
 *   <li>three 1.4.2 servers replaced by 2.0.3, one after the other, and upgraded, while one client
 *       wrote: 5 of 577 acknowledged writes were missing everywhere.
 * </ul>
 */
@InSuite(Suite.BASELINES)
@Tag("full")
class BaselinesIT {

    /** Acknowledged writes of the second story. */
    private static final int WRITES = 577;

    /** The real ones removed what they had acknowledged within 2.5 s. */
    private static final long LATER_MS = 5_000;

    private static final Duration SOON = Duration.ofMinutes(4);

    @Test
    void aRestartWhileAnotherIsDownLosesNothing() throws Exception {
        try (ServerCluster cluster = started();
                Registrations client = new Registrations()) {
            climb(cluster, Phase.MIRRORING, Phase.JRAFT);
            GoldenLoad.into(cluster.node(0).api());
            ServerNode first = cluster.node(0);
            ServerNode second = cluster.node(1);
            ServerNode third = cluster.node(2);

            third.stop();
            first.stop();
            first.start();
            first.awaitUp(SOON);
            assertThat(client.register(first)).isTrue();
            assertThat(client.register(second)).isTrue();
            client.goRound(List.of(first, second));
            RealBaselinesIT.awaitSome(client);
            client.stop();
            assertWhole(client, List.of(first, second));

            third.start();
            third.awaitUp(SOON);
            assertThat(cluster.nodes()).allMatch(client::register);
            assertWhole(client, cluster.nodes());
            for (ServerNode node : cluster.nodes()) {
                assertThat(phase(node)).isEqualTo(Phase.JRAFT);
            }
            LiveClusters.assertAllSayAfterStart(cluster, GoldenLoad.expected());
            Witness.figure(
                    RealBaselinesIT.RESTART, "ours", "0 of " + client.acknowledged() + " lost");
        }
    }

    @Test
    void aRollingUpgradeLosesNothing() throws Exception {
        try (ServerCluster cluster = started();
                RollClients clients = new RollClients()) {
            GoldenLoad.into(cluster.node(0).api());
            clients.start(cluster.nodes());
            for (ServerNode node : cluster.nodes()) {
                assertThat(node.stop()).as("%s ends by itself", node).isTrue();
                node.start();
                node.awaitUp(SOON);
            }
            climb(cluster, Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED);
            await("enough writes").atMost(SOON).until(() -> clients.acknowledged() >= WRITES);
            clients.stop();

            for (Registrations client : clients.each()) {
                assertWhole(client, cluster.nodes());
            }
            LiveClusters.assertAllSayAfterStart(cluster, GoldenLoad.expected());
            Witness.figure(
                    RealBaselinesIT.ROLLING,
                    "ours, restarted in turn and moved up to FINALIZED",
                    "0 of " + clients.acknowledged() + " lost");
        }
    }

    private static void assertWhole(Registrations client, List<ServerNode> nodes) throws Exception {
        TimeUnit.MILLISECONDS.sleep(LATER_MS);
        Digests.assertEqual(nodes.stream().map(ServerNode::address).toList());
        for (ServerNode node : nodes) {
            assertThat(client.judge(node)).isEmpty();
        }
    }

    private static Phase phase(ServerNode node) throws IOException {
        try (MemberApi api = new MemberApi()) {
            return api.status(node.address()).phase();
        }
    }

    private static ServerCluster started() throws IOException {
        CatamaranServer ours = new CatamaranServer(Distribution.here().server(), List.of());
        ServerCluster cluster = ClusterPlan.of(ours, 3).prepare();
        cluster.start();
        cluster.awaitUp();
        return cluster;
    }

    private static void climb(ServerCluster cluster, Phase... phases) {
        try (MemberApi api = new MemberApi()) {
            for (Phase phase : phases) {
                new MemberCluster(api).climb(cluster.addresses(), phase);
            }
        }
    }
}
