package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.server.boot.FaultPlanter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that are broken on purpose turn suites with real servers red. */
@InSuite(Suite.PLANTED_FAULTS)
@Tag("full")
@Tag("control")
class PlantedAmongRealIT {

    /** Several times what it takes beside a whole member. */
    private static final Duration ENOUGH = Duration.ofSeconds(90);

    private static final String GROUP = "naming_persistent_service_v2";

    /** What {@link RealMembersIT} begins with. */
    @Test
    void realServersDoNotUpgradeBesideAMemberThatReportsNoVersion() throws Exception {
        List<String> all = Addresses.free(3);
        NacosServer real = RealServers.nacos("2.0.4");
        CatamaranServer broken =
                new CatamaranServer(
                                Distribution.here().brokenServer(FaultPlanter.REPORTS_NO_VERSION),
                                List.of())
                        .setting("catamaran.planned", all.get(0));
        try (ServerCluster cluster =
                ClusterPlan.of(List.of(broken, real, real)).at(all).prepare()) {
            new OursSeat(cluster.node(0)).start();
            RealSeat seat = new RealSeat(cluster.node(1));
            seat.start();
            cluster.node(2).start();
            seat.awaitUp();
            seat.awaitState(all.get(0), "UP");

            assertThatThrownBy(() -> seat.awaitUpgraded(ENOUGH)).hasMessageContaining("upgraded");
        }
    }

    /** What {@link JoiningIT} does when a real server has lost its disk. */
    @Test
    void aRealServerDoesNotLoadASnapshotWithAWrongChecksum() throws Exception {
        List<String> all = Addresses.free(3);
        NacosServer real = RealServers.nacos("2.4.3").withExternalDatabase();
        CatamaranServer ours =
                new CatamaranServer(Distribution.here().server(), List.of())
                        .setting("catamaran.planned", all.get(2))
                        .setting("catamaran.join", "yes");
        try (ServerCluster cluster = ClusterPlan.of(List.of(real, real, ours)).at(all).prepare()) {
            List<ServerNode> there = cluster.nodes().subList(0, 2);
            JoiningIT.begin(there, real.version());
            GoldenLoad.into(there.get(0).api());
            cluster.node(2).start();
            cluster.node(2).awaitUp(Duration.ofMinutes(4));
            for (ServerNode node : there) {
                node.list(all);
            }
            ServerNode empty = cluster.node(0);
            JoiningIT.leadAll(cluster.node(2), new RaftGroups(empty));
            empty.stop();
            JoiningIT.wipeRecords(empty);
            RegistryDump expected =
                    JoiningIT.cutLogs(cluster.nodes().subList(1, 3), GoldenLoad.expected());
            breakChecksum(cluster.node(2));

            empty.start();
            await("the real server to refuse the snapshot")
                    .atMost(Duration.ofMinutes(8))
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .until(() -> hasLogged(empty, "Snapshot checksum failed"));
            assertThatThrownBy(() -> LiveClusters.assertSaysAfterStart(empty, expected))
                    .isInstanceOf(ConditionTimeoutException.class);
        }
    }

    private static boolean hasLogged(ServerNode node, String words) throws IOException {
        try (Stream<Path> files = Files.list(node.logs())) {
            for (Path log : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(words)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Of the snapshot that is there, in the text that goes with it to whoever loads it. */
    private static void breakChecksum(ServerNode node) throws IOException {
        Path snapshots = node.home().resolve("data/protocol/raft/" + GROUP + "/snapshot");
        try (Stream<Path> files = Files.walk(snapshots)) {
            for (Path meta : files.filter(file -> file.endsWith("__raft_snapshot_meta")).toList()) {
                String text = Files.readString(meta, StandardCharsets.ISO_8859_1);
                int checksum = text.indexOf("checksum");
                assertThat(checksum).as("the checksum in %s", meta).isPositive();
                int digit = text.indexOf(':', checksum) + 2;
                String other = text.charAt(digit) == '0' ? "1" : "0";
                Files.writeString(
                        meta,
                        text.substring(0, digit) + other + text.substring(digit + 1),
                        StandardCharsets.ISO_8859_1);
            }
        }
    }
}
