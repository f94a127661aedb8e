package dev.catamaran.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.writers.Writers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of official images; where they cannot be had, of a stand-in with their layout. */
@InSuite(Suite.SERVERS_UNDER_TEST)
@Tag("full")
class OfficialImageIT {

    private static final Duration UP = Duration.ofMinutes(5);

    private final String repository = System.getProperty(Images.REPOSITORY, Images.OFFICIAL);

    @TempDir Path folder;

    @AfterEach
    void forgetTheStandIn() {
        System.setProperty(Images.REPOSITORY, repository);
    }

    @Test
    void aClusterKeepsItsDataAndFollowsItsMemberList() throws IOException {
        NacosServer server = RealServers.nacos("2.2.3");
        ClusterPlan plan = ClusterPlan.of(server, 3).isolated(ServerMode.DOCKER);
        standInFor(server);
        try (ServerCluster cluster = plan.prepare()) {
            ServerNode node = cluster.node(0);
            assertThat(node.source()).isEqualTo(ServerSource.OFFICIAL_IMAGE);
            cluster.start();
            cluster.awaitUp();
            try (Writers writers =
                    Writers.start(
                            cluster.addresses(), List.of("a", "b", "c"), List.of(), 1, folder)) {
                writers.judge("the start");
                node.kill();
                assertThat(node.home().resolve("data/protocol/raft")).isNotEmptyDirectory();
                node.start();
                node.awaitUp(UP);
                writers.judge("a kill");
            }
            String absent = Containers.here().addresses(1).get(0);
            node.list(Stream.concat(cluster.addresses().stream(), Stream.of(absent)).toList());
            await("the longer list")
                    .atMost(UP)
                    .until(
                            () -> node.api().get("/v1/core/cluster/nodes", Map.of()).text(),
                            nodes -> nodes.contains(absent));
        }
    }

    @Test
    void oursTakesASeatAmongThemAndGivesItBack() throws IOException {
        NacosServer server = RealServers.nacos("2.4.3").withExternalDatabase();
        ClusterPlan plan = ClusterPlan.of(server, 3).isolated(ServerMode.DOCKER);
        standInFor(server);
        try (ServerCluster cluster = plan.prepare()) {
            ServerNode node = cluster.node(0);
            assertThat(node.source()).isEqualTo(ServerSource.OFFICIAL_IMAGE);
            cluster.start();
            cluster.awaitUp();
            assertThat(node.home().resolve("data/protocol/raft/nacos_config")).doesNotExist();
            ServerKind ours =
                    OurCluster.kind()
                            .setting("catamaran.planned", node.address())
                            .setting("catamaran.join", "yes");
            try (Writers writers =
                    Writers.start(
                            cluster.addresses(), List.of("a", "b", "c"), List.of(), 1, folder)) {
                writers.judge("the start");
                for (ServerKind next : List.of(ours, server)) {
                    node.stop();
                    node.become(next);
                    node.start();
                    node.awaitUp(UP);
                    writers.judge("the start of " + node);
                }
            }
        }
    }

    private static void standInFor(NacosServer server) throws IOException {
        if (!Images.isAvailable(Images.official(server))) {
            System.setProperty(Images.REPOSITORY, ReleaseImage.of(server).image().split(":", 2)[0]);
        }
    }
}
