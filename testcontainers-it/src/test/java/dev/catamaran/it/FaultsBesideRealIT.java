package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.RaftGroups;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.tool.members.LaunchSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member of ours that leads two real servers is killed, halted, without disk or out of time while
 * clients write at all three: nothing acknowledged is lost, and it serves again.
 */
@InSuite(Suite.FAULTS)
@Tag("full")
class FaultsBesideRealIT {

    private static final Duration UP = Duration.ofMinutes(10);

    /** Longer than an election of real servers. */
    private static final Duration HURT = Duration.ofSeconds(12);

    /** Something that happens to a member, and its end. */
    private record Harm(String name, Deed begins, Deed ends) {}

    private interface Deed {
        void doTo(ServerNode node) throws IOException;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.5.0"})
    void nothingIsLostWhateverOursSuffers(String version) throws Exception {
        NacosServer real = RealServers.nacos(version).withExternalDatabase();
        List<String> all = Addresses.free(3);
        LaunchSpec server = Distribution.here().server();
        CatamaranServer ours =
                new CatamaranServer(server, List.of())
                        .setting("catamaran.planned", all.get(2))
                        .setting("catamaran.join", "yes");
        try (ServerCluster cluster = ClusterPlan.of(List.of(real, real, ours)).at(all).prepare()) {
            cluster.node(2).faults().installClock();
            begin(cluster, version);
            ServerNode victim = cluster.node(2);
            try (BusyClients clients = BusyClients.of(cluster.nodes())) {
                for (Harm harm : harms()) {
                    lead(cluster.node(0), victim);
                    clients.awaitMore("led by ours, before " + harm.name());
                    harm.begins().doTo(victim);
                    await(harm.name()).pollDelay(HURT).atMost(UP).until(() -> true);
                    harm.ends().doTo(victim);
                    victim.awaitUp(UP);
                    clients.awaitMore("after " + harm.name());
                }
                clients.stop();

                clients.assertServedBy(cluster.nodes());
            }
        }
    }

    private static List<Harm> harms() {
        List<Harm> harms =
                new ArrayList<>(
                        List.of(
                                new Harm("kill -9", ServerNode::kill, ServerNode::start),
                                new Harm("a halt", ServerNode::pause, ServerNode::resume),
                                new Harm(
                                        "a full disk",
                                        node -> node.faults().fillDisk(),
                                        node -> node.faults().heal())));
        for (long seconds : new long[] {3_600, -3_600}) {
            harms.add(
                    new Harm(
                            "a clock step of " + seconds + " s",
                            node -> node.faults().skewClock(Duration.ofSeconds(seconds)),
                            node -> node.faults().heal()));
        }
        return harms;
    }

    private static void begin(ServerCluster cluster, String version) throws Exception {
        List<ServerNode> real = cluster.nodes().subList(0, 2);
        for (ServerNode node : real) {
            node.list(real.stream().map(ServerNode::address).toList());
            node.start();
        }
        for (ServerNode node : real) {
            node.awaitUp(UP);
            if (version.startsWith("2.0.")) {
                new RealSeat(node).awaitUpgraded();
            }
        }
        cluster.node(2).start();
        cluster.node(2).awaitUp(UP);
        for (ServerNode node : real) {
            node.list(cluster.addresses());
        }
    }

    private static void lead(ServerNode asked, ServerNode leader) {
        String peer = RaftGroups.peer(leader.address());
        RaftGroups seen = new RaftGroups(asked);
        for (String group : RaftGroups.NAMES) {
            seen.order(group, "transferLeader", peer);
            await(leader + " leads " + group)
                    .atMost(UP)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(seen.leader(group)).isEqualTo(peer));
        }
    }
}
