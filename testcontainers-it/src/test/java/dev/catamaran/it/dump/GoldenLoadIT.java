package dev.catamaran.it.dump;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three real servers of each line take the golden load, say it, and say it again after a restart.
 */
@InSuite(Suite.REBUILD_AFTER_ADDRESS_CHANGE)
@Tag("full")
@Tag("control")
class GoldenLoadIT {

    @ParameterizedTest
    @ValueSource(strings = {"2.0.4", "2.1.2", "2.2.3", "2.3.2", "2.4.1", "2.4.3", "2.5.0"})
    void realServersKeepTheGoldenLoadOverARestart(String version) throws Exception {
        try (ServerCluster cluster = RealServers.nacos(version).cluster(3)) {
            cluster.start();
            cluster.awaitUp();
            LiveClusters.awaitSteady(cluster);
            GoldenLoad.into(cluster.node(0).api());
            if (version.equals("2.0.4")) {
                // Known defect of Nacos 2.0.4: even without a restart, a follower may apply an
                // instance's override first and then show its service as ephemeral. That
                // difference, and no other, is accepted.
                LiveClusters.assertAllSayAfterStart(cluster, GoldenLoad.expected());
            } else {
                LiveClusters.assertAllSay(cluster, GoldenLoad.expected());
            }

            cluster.stop();
            cluster.start();
            cluster.awaitUp();
            LiveClusters.assertAllSayAfterStart(cluster, GoldenLoad.expected());
        }
    }
}
