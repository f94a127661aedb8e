package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.dump.RegistryDump;
import dev.catamaran.it.raft.RaftGroups;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members of ours join running real servers, follow and lead, send and take snapshots, die and are
 * taken out again; every record is equal on all members throughout.
 */
@InSuite(Suite.JOINS_A_REAL_CLUSTER)
@Tag("full")
class JoiningIT {

    private static final Duration UP = Duration.ofMinutes(10);

    /** The groups that {@link GoldenLoad#oneMore} writes. */
    private static final List<String> WRITTEN = RaftGroups.NAMES.subList(0, 3);

    private final Registrations client = new Registrations();

    @ParameterizedTest
    @ValueSource(strings = {"2.0.4", "2.3.2"})
    void oneOfOursJoinsTwoRealServers(String version) throws Exception {
        join(version, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.2.3", "2.5.0"})
    @InSuite(value = Suite.JOINS_A_REAL_CLUSTER, containers = true)
    void twoOfOursJoinOneRealServer(String version) throws Exception {
        join(version, 2);
    }

    private void join(String version, int joining) throws Exception {
        NacosServer real = RealServers.nacos(version).withExternalDatabase();
        List<String> all = Addresses.free(3);
        int first = all.size() - joining;
        CatamaranServer ours =
                new CatamaranServer(Distribution.here().server(), List.of())
                        .setting("catamaran.planned", String.join(",", all.subList(first, 3)))
                        .setting("catamaran.join", "yes");
        List<ServerKind> kinds = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            kinds.add(i < first ? real : ours);
        }
        try (ServerCluster cluster = ClusterPlan.of(kinds).at(all).prepare()) {
            List<ServerNode> there = cluster.nodes().subList(0, first);
            begin(there, version);
            GoldenLoad.into(there.get(0).api());
            client.changeAndJudge(there);
            RegistryDump expected = cutLogs(there, GoldenLoad.expected());

            for (ServerNode joiner : cluster.nodes().subList(first, 3)) {
                joiner.start();
                joiner.awaitUp(UP);
                LiveClusters.assertSaysAfterStart(joiner, expected);
                assertGotSnapshots(joiner);
            }
            for (ServerNode node : there) {
                node.list(all);
            }
            expected = oursLeads(cluster, expected);
            expected = killEach(cluster, version, expected);
            takeOut(cluster, expected);
        }
    }

    static void begin(List<ServerNode> real, String version) throws Exception {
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
    }

    /**
     * Makes sure that who comes next needs a snapshot. A leader's log is cut up to the snapshot
     * before the last, so it takes two, and writes in between.
     */
    static RegistryDump cutLogs(List<ServerNode> nodes, RegistryDump before) throws IOException {
        RegistryDump expected = before;
        for (int round = 0; round < 2; round++) {
            expected = GoldenLoad.oneMore(nodes.get(0).api(), expected);
            for (ServerNode node : nodes) {
                for (String group : WRITTEN) {
                    new RaftGroups(node)
                            .order(group, "doSnapshot", RaftGroups.peer(node.address()));
                }
            }
        }
        return expected;
    }

    /** None of these servers makes a snapshot by itself within half an hour. */
    private static void assertGotSnapshots(ServerNode node) throws IOException {
        for (String group : WRITTEN) {
            Path snapshots = node.home().resolve("data/protocol/raft/" + group + "/snapshot");
            try (Stream<Path> files = Files.list(snapshots)) {
                assertThat(files.map(file -> file.getFileName().toString()))
                        .as("snapshots of %s on %s", group, node)
                        .anyMatch(name -> name.startsWith("snapshot_"));
            }
        }
    }

    /** Ours takes over all groups, serves writes through real servers, and heals an empty one. */
    private RegistryDump oursLeads(ServerCluster cluster, RegistryDump before) throws Exception {
        ServerNode real = cluster.node(0);
        ServerNode ours = cluster.node(2);
        leadAll(ours, new RaftGroups(real));
        RegistryDump expected = GoldenLoad.oneMore(real.api(), before);
        real.stop();
        wipeRecords(real);
        expected = cutLogs(cluster.nodes().subList(1, 3), expected);
        real.start();
        real.awaitUp(UP);
        assertGotSnapshots(real);
        GoldenLoad.touch(ours.api(), expected);
        assertAllSay(cluster.nodes(), expected);
        return expected;
    }

    /** Makes a member lead every group. */
    static void leadAll(ServerNode next, RaftGroups seen) {
        String peer = RaftGroups.peer(next.address());
        for (String group : RaftGroups.NAMES) {
            seen.order(group, "transferLeader", peer);
            await(next + " leads " + group)
                    .atMost(UP)
                    .ignoreExceptions()
                    .until(() -> seen.leader(group).equals(peer));
        }
    }

    /**
     * Empties its disk but for one mark: without that a server of 2.0 takes itself for one of 1.x,
     * among real ones as well.
     */
    static void wipeRecords(ServerNode real) throws IOException {
        Path mark = new RealSeat(real).stateFile();
        String before = Files.exists(mark) ? Files.readString(mark) : "";
        real.wipe();
        if (!before.isEmpty()) {
            Files.createDirectories(mark.getParent());
            Files.writeString(mark, before);
        }
    }

    private RegistryDump killEach(ServerCluster cluster, String version, RegistryDump before)
            throws Exception {
        RegistryDump expected = before;
        for (ServerNode victim : cluster.nodes()) {
            if (version.startsWith("2.0.")) {
                cluster.nodes()
                        .subList(0, 2)
                        .forEach(real -> new RealSeat(real).awaitAllVersions());
            }
            victim.kill();
            ServerNode other = cluster.node((cluster.nodes().indexOf(victim) + 1) % 3);
            expected = GoldenLoad.oneMore(other.api(), expected);
            client.changeThrough(List.of(other));
            victim.start();
            victim.awaitUp(UP);
            GoldenLoad.touch(cluster.node(2).api(), expected);
            assertAllSay(cluster.nodes(), expected);
        }
        return expected;
    }

    /** As the runbook has it: stop it first, then take it out of every list. */
    private void takeOut(ServerCluster cluster, RegistryDump before) throws Exception {
        ServerNode leaves = cluster.node(2);
        List<ServerNode> stay = cluster.nodes().subList(0, 2);
        assertThat(leaves.stop()).as("ours ends by itself").isTrue();
        for (ServerNode node : stay) {
            node.list(stay.stream().map(ServerNode::address).toList());
        }
        String gone = RaftGroups.peer(leaves.address());
        for (String group : RaftGroups.NAMES) {
            await(gone + " has left " + group)
                    .atMost(UP)
                    .ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    assertThat(new RaftGroups(stay.get(0)).voters(group))
                                            .hasSize(2)
                                            .doesNotContain(gone));
        }
        assertAllSay(stay, GoldenLoad.oneMore(stay.get(1).api(), before));
    }

    private void assertAllSay(List<ServerNode> nodes, RegistryDump expected) throws IOException {
        client.changeAndJudge(nodes);
        for (ServerNode node : nodes) {
            LiveClusters.assertSaysAfterStart(node, expected);
        }
    }
}
