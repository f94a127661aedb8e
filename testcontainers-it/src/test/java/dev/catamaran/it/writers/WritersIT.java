package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The judge of the rolls turns red, and says why. */
@InSuite(Suite.PLANTED_FAULTS)
@Tag("full")
class WritersIT {

    @TempDir private Path folder;

    @Test
    void aMemberThatIsGoneAndOneThatHasForgottenAreNamed() throws IOException {
        try (ServerCluster cluster = ClusterPlan.of(OurCluster.kind(), 1).prepare()) {
            ServerNode node = cluster.node(0);
            cluster.start();
            cluster.awaitUp();
            try (Writers writers =
                    Writers.start(cluster.addresses(), List.of("a"), List.of(), 1, folder)) {
                for (int round = 0; round < 10; round++) {
                    writers.judge("the start");
                }
                writers.within(Duration.ofSeconds(10));

                node.kill();
                assertThatThrownBy(() -> writers.judge("a kill"))
                        .hasMessageContaining(node.address())
                        .hasMessageContaining("Connect");

                writers.holding(
                        () -> {
                            node.wipe();
                            cluster.start();
                            cluster.awaitUp();
                        });
                assertThatThrownBy(() -> writers.judge("a new disk"))
                        .hasMessageContaining("all members and clients have a")
                        .hasMessageContaining("LOST");
            }
        }
    }
}
