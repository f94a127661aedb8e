package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real servers that keep their configurations themselves, in the raft group in which members of
 * ours do not vote (ADR 0009): one of three can be replaced, the second is refused, and no
 * configuration is lost either way.
 */
@InSuite(Suite.HANDOVER)
@Tag("full")
class ConfigGroupIT {

    private static final Duration UP = Duration.ofMinutes(4);
    private static final String CONFIGS = "/v1/cs/configs";

    @Test
    void oneOfThreeSeatsCanBeTakenAndTheSecondIsRefused() throws Exception {
        NacosServer real = RealServers.nacos("2.4.3");
        try (ServerCluster cluster = ClusterPlan.of(real, 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            ServerNode stays = cluster.node(0);
            publish(stays, "before");

            ServerNode first = cluster.node(2);
            first.stop();
            first.become(ours(first));
            first.start();
            first.awaitUp(UP);
            publish(stays, "with one of ours");
            awaitRead(cluster.node(1), "with one of ours");

            ServerNode second = cluster.node(1);
            second.stop();
            second.become(ours(second));
            second.start();
            assertThatThrownBy(() -> second.awaitUp(UP))
                    .hasMessageContaining("embedded storage")
                    .hasMessageContaining("catamaran.config-group=give-up");

            assertThat(takes(stays, "with one of ours")).as("what the refusal is for").isFalse();
            second.become(real);
            second.start();
            second.awaitUp(UP);
            awaitRead(second, "with one of ours");
            publish(second, "after");
            awaitRead(stays, "after");
        }
    }

    private static CatamaranServer ours(ServerNode seat) throws IOException {
        return new CatamaranServer(Distribution.here().server(), List.of())
                .setting("catamaran.config-group", "keep")
                .setting("catamaran.planned", seat.address())
                .setting("catamaran.join", "yes");
    }

    private static boolean takes(ServerNode node, String content) {
        Map<String, String> config =
                Map.of("dataId", "a", "group", "DEFAULT_GROUP", "content", content);
        try {
            return node.api().send("POST", CONFIGS, config).text().equals("true");
        } catch (IOException unanswered) {
            return false;
        }
    }

    private static void publish(ServerNode node, String content) {
        await(node + " takes a configuration").atMost(UP).until(() -> takes(node, content));
    }

    private static void awaitRead(ServerNode node, String content) {
        Map<String, String> asked = Map.of("dataId", "a", "group", "DEFAULT_GROUP");
        await(node + " has the configuration")
                .atMost(UP)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(node.api().get(CONFIGS, asked).text()).isEqualTo(content));
    }
}
