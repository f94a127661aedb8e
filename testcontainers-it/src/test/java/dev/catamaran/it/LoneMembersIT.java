package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Members that were started without a list are clusters by themselves. Given a common list later,
 * they must not become one at the cost of what clients had written to them.
 */
@InSuite(Suite.SCALE_OUT_IN)
@Tag("full")
class LoneMembersIT {

    private static final Duration UP = Duration.ofMinutes(3);

    /** Whoever starts later can ask the earlier ones; those that cannot find out while they run. */
    @Test
    void threeThatHoldRecordsAreNotMadeOneByAList() throws Exception {
        try (ServerCluster cluster = alone(3)) {
            for (ServerNode node : cluster.nodes()) {
                write(node);
            }
            cluster.stop();
            cluster.list(cluster.addresses());
            cluster.start();
            for (ServerNode node : cluster.nodes()) {
                await(node + " says why it does not serve")
                        .atMost(UP)
                        .ignoreExceptions()
                        .until(() -> !node.isAlive() || keepsApart(node));
            }
            // longer than elections and changes of voters would take to do their harm
            await().atMost(UP).pollDelay(Duration.ofSeconds(15)).until(() -> true);
            assertStillThere(cluster);
        }
    }

    /** What happens to most: clients found one of them. */
    @Test
    void oneThatHoldsRecordsLetsTwoInThatHoldNone() throws Exception {
        try (ServerCluster cluster = alone(3)) {
            ServerNode written = cluster.node(1);
            write(written);
            String id = clusterId(written);
            cluster.stop();
            cluster.list(cluster.addresses());
            cluster.start();
            for (ServerNode node : cluster.nodes()) {
                node.awaitUp(UP);
                // one that came with nothing is not ready before the leader has sent it all
                assertHolds(node, written);
                await(node + " knows its cluster")
                        .atMost(UP)
                        .until(() -> clusterId(node), id::equals);
            }
        }
    }

    /** One by one, while the others still run alone: whoever comes can ask them. */
    @Test
    void oneIsToldWhatTheOthersHold() throws Exception {
        try (ServerCluster cluster = alone(2)) {
            ServerNode first = cluster.node(0);
            ServerNode second = cluster.node(1);
            write(first);
            write(second);
            first.stop();
            first.list(cluster.addresses());
            first.start();
            await(first + " refuses").atMost(UP).until(() -> !first.isAlive());
            assertThat(first.tail())
                    .contains(second.address() + " belongs to cluster " + clusterId(second))
                    .contains("holds 1 service");
            assertStillThere(cluster);
        }
    }

    private static boolean keepsApart(ServerNode node) throws IOException {
        JsonNode status = status(node);
        return !status.path("ready").asBoolean(true)
                && status.path("listNotTaken").asString("").contains("belongs to cluster");
    }

    @Test
    void membersThatHoldNothingBecomeOneWithoutAWord() throws Exception {
        try (ServerCluster cluster = alone(3)) {
            cluster.stop();
            cluster.list(cluster.addresses());
            cluster.start();
            cluster.awaitUp();
            Set<String> ids = new HashSet<>();
            for (ServerNode node : cluster.nodes()) {
                ids.add(
                        await(node + " knows its cluster")
                                .atMost(UP)
                                .until(() -> clusterId(node), known -> !known.isEmpty()));
            }
            assertThat(ids).hasSize(1);
        }
    }

    /** Members that run, each alone and ready. */
    private static ServerCluster alone(int count) throws IOException {
        ServerCluster cluster = ClusterPlan.of(ours(), count).prepare();
        cluster.list(List.of());
        for (ServerNode node : cluster.nodes()) {
            node.start();
        }
        for (ServerNode node : cluster.nodes()) {
            node.awaitUp(UP);
            await(node + " has decided").atMost(UP).until(() -> !clusterId(node).isEmpty());
        }
        return cluster;
    }

    private static CatamaranServer ours() throws IOException {
        return new CatamaranServer(Distribution.here().server(), List.of());
    }

    /** Each is started alone again and holds what was written to it. */
    private static void assertStillThere(ServerCluster cluster) throws IOException {
        cluster.stop();
        for (ServerNode node : cluster.nodes()) {
            node.become(ours().setting("catamaran.members", node.address()));
            node.start();
        }
        for (ServerNode node : cluster.nodes()) {
            node.awaitUp(UP);
            assertHolds(node, node);
        }
    }

    private static void write(ServerNode node) throws IOException {
        NacosApi.Reply reply =
                node.api()
                        .send(
                                "POST",
                                "/v1/ns/instance",
                                Map.of(
                                        "serviceName", service(node),
                                        "ip", "127.8.0.1",
                                        "port", "80",
                                        "ephemeral", "false"));
        assertThat(reply).hasToString("200 ok");
    }

    private static void assertHolds(ServerNode node, ServerNode writtenTo) throws IOException {
        assertThat(
                        node.api()
                                .get(
                                        "/v1/ns/instance/list",
                                        Map.of("serviceName", service(writtenTo)))
                                .text())
                .as("%s has what was written to %s", node, writtenTo)
                .contains("127.8.0.1");
    }

    private static String service(ServerNode node) {
        return "kept-" + node.address().replace(':', '-');
    }

    private static String clusterId(ServerNode node) throws IOException {
        return status(node).path("clusterId").asString("");
    }

    private static JsonNode status(ServerNode node) throws IOException {
        URI url = URI.create("http://" + node.address() + "/catamaran/v1/status");
        try (InputStream answer = url.toURL().openStream()) {
            return JsonMapper.shared().readTree(answer);
        }
    }
}
