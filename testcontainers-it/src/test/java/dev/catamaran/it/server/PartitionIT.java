package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.writers.Writers;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ours lose nothing while their leader is cut off or all links are slow, on either raft. */
@InSuite(Suite.FAULTS)
@Tag("full")
class PartitionIT {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final long SEED = 1;

    @TempDir Path folder;

    private int lastPort;

    @ParameterizedTest
    @EnumSource
    void nothingIsLostUnderPartitionsAndSlowLinks(ServerMode mode) throws IOException {
        Witness.seed(SEED);
        try (ServerCluster cluster =
                ClusterPlan.of(OurCluster.kind(), 3).isolated(mode).prepare()) {
            cluster.start();
            cluster.awaitUp();
            try (Writers writers =
                    Writers.start(
                            cluster.addresses(), List.of("a", "b", "c"), List.of(), SEED, folder)) {
                for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT)) {
                    OurCluster.climb(cluster.addresses(), phase);
                    writers.judge("the move to " + phase);
                    cutOffTheLeader(cluster);
                    writers.judge("a partition in " + phase);
                    for (ServerNode node : cluster.nodes()) {
                        node.faults().throttle(64);
                    }
                    await().pollDelay(Duration.ofSeconds(10)).atMost(SOON).until(() -> true);
                    for (ServerNode node : cluster.nodes()) {
                        node.faults().heal();
                    }
                    writers.judge("slow links in " + phase);
                }
            }
        }
    }

    private void cutOffTheLeader(ServerCluster cluster) throws IOException {
        List<String> members = cluster.addresses();
        try (MemberApi api = new MemberApi()) {
            int seat =
                    await("a leader")
                            .atMost(SOON)
                            .ignoreExceptions()
                            .until(
                                    () ->
                                            members.indexOf(
                                                    api.status(members.get(0)).primaryLeader()),
                                    found -> found >= 0);
            ServerNode leader = cluster.node(seat);
            leader.faults().partitionFrom(cluster.nodes());
            assertThat(writeNew(leader)).as("acknowledged by a minority").isFalse();
            await("the majority writes")
                    .atMost(SOON)
                    .until(() -> writeNew(cluster.node((seat + 1) % 3)));
            assertThat(leader.api().get("/v1/core/cluster/self", Map.of()).text())
                    .as("clients still reach it")
                    .isNotEmpty();
            leader.faults().heal();
        }
    }

    private boolean writeNew(ServerNode node) {
        return FaultVerbsIT.write(node, ++lastPort);
    }
}
