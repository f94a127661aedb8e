package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.dump.RegistryDump;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.ClusterStatus;
import dev.catamaran.tool.live.admin.MemberApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of ours move to new addresses: phase, epoch and every record stay. */
@InSuite(Suite.REBUILD_AFTER_ADDRESS_CHANGE)
@Tag("full")
class OwnHomeRebuildIT {

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void phaseEpochAndRecordsMoveToNewAddressesWithTheHomes(int count) throws Exception {
        // a group must keep its leader on a busy machine: this is not about elections
        CatamaranServer ours =
                new CatamaranServer(Distribution.here().server(), List.of())
                        .setting("catamaran.jraft.election-timeout", "10s");
        List<Path> homes = new ArrayList<>();
        for (int node = 1; node <= count; node++) {
            homes.add(Files.createDirectories(folder.resolve("n" + node)));
        }
        List<String> old = Addresses.free(count);
        RegistryDump expected = GoldenLoad.expected();
        ClusterStatus before;
        try (MemberApi api = new MemberApi()) {
            MemberCluster members = new MemberCluster(api);
            try (ServerCluster cluster =
                    ClusterPlan.of(ours, count).onHomes(homes).at(old).prepare()) {
                cluster.start();
                cluster.awaitUp();
                GoldenLoad.into(cluster.node(0).api());
                members.climb(old, Phase.MIRRORING);
                members.climb(old, Phase.JRAFT);
                LiveClusters.assertAllSay(cluster, expected);
                before = members.statusOf(old.get(0));
                cluster.stop();
            }

            List<String> now = Addresses.free(count);
            ToolRun tool = new ToolRun(folder, Optional.of(GoldenHomes.rocksdbOfOurs()));
            tool.planned(ToolRun.maps(old, now), homes);
            tool.verified(homes);

            try (ServerCluster cluster =
                    ClusterPlan.of(ours, count).onHomes(homes).at(now).prepare()) {
                long started = System.nanoTime();
                cluster.start();
                cluster.awaitUp();
                for (String address : now) {
                    ClusterStatus after = members.statusOf(address);
                    assertThat(after.phase()).as(address).isEqualTo(Phase.JRAFT);
                    assertThat(after.epoch()).as(address).isEqualTo(before.epoch());
                    assertThat(after.jraftDigest()).as(address).isEqualTo(before.jraftDigest());
                }
                LiveClusters.assertAllSay(cluster, expected);
                if (count > 1) {
                    Witness.figure(
                            RealBaselinesIT.ADDRESSES,
                            "ours, rebuilt",
                            expected.instances() + " left, every field and the digest equal");
                }
                System.err.printf(
                        "REBUILT %d homes of ours: phase %s, epoch %d, all say all after %d s%n",
                        count,
                        before.phase(),
                        before.epoch(),
                        Duration.ofNanos(System.nanoTime() - started).toSeconds());
                LiveClusters.assertAllSay(
                        cluster, GoldenLoad.oneMore(cluster.node(count - 1).api(), expected));
            }
        }
    }
}
