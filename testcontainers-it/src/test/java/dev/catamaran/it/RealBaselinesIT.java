package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveDump;
import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.RaftGroups;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The stories of {@link BaselinesIT} and of the rebuild, on real servers alone: what is lost there
 * is their own loss. Two of the losses are races: a run that does not meet its race has shown
 * nothing, and is reported as not run.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class RealBaselinesIT {

    static final String RESTART = "3a: one is stopped, another restarted, and a client writes";
    static final String ROLLING = "3b: three are upgraded in turn while clients write at each";
    static final String ADDRESSES = "3d: every address changes, 20 instances on the disks";

    /** The real ones removed what they had acknowledged within 2.5 s. */
    private static final Duration LATER = Duration.ofSeconds(10);

    private static final Duration UP = Duration.ofMinutes(10);

    /** Acknowledged writes between two steps. */
    private static final int SOME = 20;

    @TempDir Path folder;

    @Test
    void aRestartWhileAnotherIsDownLosesWhatWasAcknowledged() throws Exception {
        try (ServerCluster cluster = RealServers.nacos("2.0.4").cluster(3);
                Registrations client = new Registrations()) {
            cluster.start();
            cluster.awaitUp();
            List<RealSeat> reals = cluster.nodes().stream().map(RealSeat::new).toList();
            reals.forEach(RealSeat::awaitUpgraded);
            awaitWrite(client, cluster.node(0));
            pass(LATER);
            assertThat(client.lostOnAll(cluster.nodes())).as("before the restart").isEmpty();

            cluster.node(2).stop();
            cluster.node(0).restart();
            reals.get(0).awaitFalls(1);
            List<ServerNode> left = cluster.nodes().subList(0, 2);
            cluster.node(0).awaitUp(UP);
            // what is passed to the fallen one is refused; it removes again what the other takes
            client.goRound(left);
            awaitSome(client);

            tellLoss(RESTART, "nacos 2.0.4", client.acknowledged(), lost(List.of(client), left));
        }
    }

    /** 1.4.2 is published nowhere; a 2.0.4 that takes itself for one writes by the code of 1.4. */
    @Test
    void aRollingUpgradeLosesWhatWasAcknowledged() throws Exception {

        NacosServer next = RealServers.nacos("2.0.4");
        try (ServerCluster cluster = next.as14().cluster(3);
                RollClients clients = new RollClients()) {
            cluster.start();
            cluster.awaitUp();
            await("the switch of 1.4")
                    .atMost(UP)
                    .until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
            clients.each().forEach(client -> awaitWrite(client, cluster.node(0)));
            String leader = new RaftGroups(cluster.node(0)).leader("naming_persistent_service");
            List<ServerNode> order = new ArrayList<>(cluster.nodes());
            order.sort(
                    Comparator.comparing(node -> RaftGroups.peer(node.address()).equals(leader)));

            // the leader goes last: nobody writes during an election
            int lost = 0;
            for (ServerNode node : order) {
                clients.start(cluster.nodes());
                awaitSome(clients.each().get(0));
                if (node == order.get(0)) {
                    assertThat(lost(clients.each(), order)).as("before one goes").isZero();
                    clients.start(cluster.nodes());
                }
                node.stop();
                pass(LATER);
                awaitSome(clients.each().get(0));
                lost = lost(clients.each(), order.stream().filter(other -> other != node).toList());
                HomeOf14.assertNeverUpgraded(node);
                if (lost > 0) {
                    break;
                }
                node.become(next);
                node.start();
                await(node + " up")
                        .atMost(UP)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> node.whyNotUp().isEmpty() || hasHalted(cluster));
                assumeTrue(
                        !hasHalted(cluster),
                        "another fault of real 2.0.4 ended the roll: naming_persistent_service"
                                + " halted at an entry without an operation; run it again");
            }
            tellLoss(
                    ROLLING,
                    "nacos 2.0.4 as 1.4.2, up to the first loss",
                    clients.acknowledged(),
                    lost);
        }
    }

    private static boolean hasHalted(ServerCluster cluster) throws IOException {
        for (ServerNode node : cluster.nodes()) {
            Path log = node.logs().resolve("protocol-raft.log");
            if (Files.readString(log).contains("No enum constant")) {
                return true;
            }
        }
        return false;
    }

    private static void awaitWrite(Registrations client, ServerNode node) {
        await("a write through " + node)
                .atMost(UP)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> client.register(node));
    }

    static void awaitSome(Registrations client) {
        int wanted = client.acknowledged() + SOME;
        await("acknowledged writes").atMost(UP).until(() -> client.acknowledged() >= wanted);
    }

    /** Stops the clients; how many of their acknowledged writes are on none of these members. */
    private static int lost(List<Registrations> clients, List<ServerNode> nodes) {
        clients.forEach(Registrations::stop);
        pass(LATER);
        int lost = 0;
        for (Registrations client : clients) {
            lost +=
                    await("the lists of " + nodes)
                            .atMost(UP)
                            .ignoreExceptions()
                            .until(() -> client.lostOnAll(nodes), any -> true)
                            .size();
        }
        return lost;
    }

    private static void tellLoss(String story, String who, int acknowledged, int lost) {
        Witness.figure(story, who + ", its own loss", lost + " of " + acknowledged + " lost");
        assumeTrue(lost > 0, "the real servers did not meet their race this time; run it again");
    }

    @Test
    void newAddressesLeaveNoLeaderAndTheUsualRemedyLeavesNoRecord() throws Exception {
        NacosServer server = RealServers.nacos("2.4.3").withExternalDatabase();
        List<Path> homes = GoldenHomes.unpack("2.4.1", folder);
        try (ServerCluster cluster = ClusterPlan.of(server, 3).onHomes(homes).prepare()) {
            cluster.start();
            for (ServerNode node : cluster.nodes()) {
                Path log = node.logs().resolve("alipay-jraft.log");
                await(node + " finds that it is no voter")
                        .atMost(UP)
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(() -> Files.readString(log).contains("as it is not in conf"));
            }
            pass(LATER);
            for (ServerNode node : cluster.nodes()) {
                assertThat(node.whyNotUp()).as("%s has no leader", node).isPresent();
            }
            cluster.kill();
            for (Path home : homes) {
                remove(home.resolve("data/protocol"));
            }
            cluster.start();
            cluster.awaitUp();
            int left = instances(cluster.node(0));
            Witness.figure(
                    ADDRESSES,
                    "nacos 2.4.3, its own loss",
                    "no leader; " + left + " left once data/protocol is removed");
            assertThat(left).as("what is known of real servers").isZero();
        }
    }

    private static int instances(ServerNode node) throws IOException {
        return new LiveDump(node.api(), GoldenLoad.groups()).read().instances();
    }

    /** For what must not happen, or does so without a sign. */
    private static void pass(Duration time) {
        await().pollDelay(time).atMost(UP).until(() -> true);
    }

    private static void remove(Path tree) throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
