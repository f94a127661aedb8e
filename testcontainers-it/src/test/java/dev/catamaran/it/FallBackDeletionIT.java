package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.RaftGroups;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control of instances that vanish in a fall back: the fallen server deletes, from the whole
 * cluster, every service that its 1.x store lacks. Catamaran takes no part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class FallBackDeletionIT {

    private static final String GROUP_OF_THE_1X_STORE = "naming_persistent_service";
    private static final String IP = "127.9.1.0";

    @Test
    void aFallenServerDeletesAServiceWhoseDoubleWriteFailed() throws Exception {
        try (ServerCluster cluster = RealServers.nacos("2.0.4").cluster(3)) {
            List<RealSeat> servers =
                    new ArrayList<>(cluster.nodes().stream().map(RealSeat::new).toList());
            cluster.start();
            cluster.awaitUp();
            for (RealSeat server : servers) {
                server.awaitUpgraded();
                server.awaitOldRaftClosed();
            }
            String leader = new RaftGroups(cluster.node(0)).leader(GROUP_OF_THE_1X_STORE);
            RealSeat down =
                    servers.stream()
                            .filter(server -> RaftGroups.peer(server.address()).equals(leader))
                            .findAny()
                            .orElseThrow();
            servers.remove(down);
            RealSeat fallen = servers.get(0);
            RealSeat survivor = servers.get(1);

            // the double write follows a second later, and its retry leaves out the service
            survivor.write(IP);
            survivor.awaitListed(List.of(IP));
            down.node().kill();
            fallen.node().kill();
            await("a retry of the double write")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> doubleWrites(survivor) > 1);
            // without a majority it cannot replay the write, and double-write it, before its fall
            survivor.node().pause();
            fallen.start();
            fallen.awaitFalls(1);
            survivor.node().resume();

            survivor.awaitListed(List.of());
            assertThat(fallen.log()).content().contains("double write removal of service");
        }
    }

    private static long doubleWrites(RealSeat server) throws IOException {
        return Files.readAllLines(server.log()).stream()
                .filter(line -> line.contains("double write for service"))
                .count();
    }
}
