package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterStateTest {

    private static NodeState server(String address, String ofInstances, String ofMetadata) {
        return new NodeState(
                address,
                Software.NACOS_3,
                "3.2.4",
                List.of(),
                Map.of("a", "UP", "b", "UP"),
                Map.of("instances", ofInstances, "metadata", ofMetadata),
                Optional.empty());
    }

    private static List<String> unready(NodeState... nodes) {
        return new ClusterState(List.of(nodes)).unready(Set.of(Software.NACOS_3));
    }

    @Test
    void aServerThatHasMissedTheNewsOfOneLeaderIsReady() {
        assertThat(unready(server("a", "a", "a"), server("b", "", "a"))).isEmpty();
    }

    @Test
    void aServerThatKnowsNoLeaderAtAllIsNotReady() {
        assertThat(unready(server("a", "a", "a"), server("b", "", ""))).hasSize(2);
    }

    @Test
    void aGroupThatNoServerLeadsIsNotReady() {
        assertThat(unready(server("a", "b", "a"), server("b", "", "a")))
                .containsExactly("b knows no leader of the raft group instances");
    }
}
