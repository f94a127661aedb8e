package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control of an unreported group on a standalone server: Nacos can elect itself before its
 * state machine knows the node, and then never reports that raft group. Catamaran takes no part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class StandaloneStartIT {

    /** Nacos loses the race in about one start of fifty. */
    private static final int MAX_STARTS = 200;

    private static final Duration UP = Duration.ofMinutes(4);
    private static final List<String> GROUPS =
            List.of(
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata");

    @Test
    void aRestartCanLeaveARaftGroupUnreported() throws Exception {
        try (ServerCluster cluster = RealServers.nacos("2.0.4").standalone()) {
            ServerNode server = cluster.node(0);
            int starts = 0;
            boolean reported = true;
            while (reported && starts < MAX_STARTS) {
                server.stop();
                server.start();
                server.awaitUp(UP);
                starts++;
                reported = reportsEveryGroupInTime(server);
            }

            System.out.printf("start %d reported every group: %b%n", starts, reported);
            assertThat(reported).as("every group was reported after %d starts", starts).isFalse();
            assertThat(server.logs().resolve("alipay-jraft.log"))
                    .content()
                    .contains("NullPointerException", "NacosStateMachine.onLeaderStart");

            cluster.awaitUp();
            assertThat(reportsEveryGroupInTime(server)).as("after the harness's restart").isTrue();
        }
    }

    private static boolean reportsEveryGroupInTime(ServerNode server) {
        try {
            await().atMost(Duration.ofSeconds(15)).until(() -> reportsEveryGroup(server));
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }

    private static boolean reportsEveryGroup(ServerNode server) throws IOException {
        String self = server.api().get("/v1/core/cluster/self", Map.of()).text();
        return GROUPS.stream().allMatch(self::contains);
    }
}
