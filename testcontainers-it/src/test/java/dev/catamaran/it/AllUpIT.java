package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.ServiceHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One member of ours in the groups of two real servers: each of the three takes all for up, minute
 * after minute, and what is registered at any is read at all. {@code -Dcatamaran.it.minutes=10}
 * looks for that long.
 */
@InSuite(Suite.JOINS_A_REAL_CLUSTER)
@Tag("full")
class AllUpIT {

    private static final Duration UP = Duration.ofMinutes(10);
    private static final Duration LOOK =
            Duration.ofMinutes(Integer.getInteger("catamaran.it.minutes", 1));
    private static final Duration BETWEEN = Duration.ofSeconds(1);
    private static final int TRIES = 3;

    @ParameterizedTest
    @ValueSource(strings = {"2.1.2", "2.4.3"})
    void allSeeAllUpAndEachTakesRegistrations(String version) throws Exception {
        NacosServer real = RealServers.nacos(version).withExternalDatabase();
        List<String> all = Addresses.free(3);
        CatamaranServer ours =
                new CatamaranServer(Distribution.here().server(), List.of())
                        .setting("catamaran.planned", all.get(2))
                        .setting("catamaran.join", "yes");
        try (ServerCluster cluster = ClusterPlan.of(List.of(real, real, ours)).at(all).prepare()) {
            begin(cluster, version);
            awaitAllUp(cluster);
            watch(cluster, version);
            assertThat(
                            Files.readString(cluster.node(2).logs().resolve("catamaran.log"))
                                    .contains("reports-over-grpc"))
                    .as("%s has taken reports over gRPC", version)
                    .isEqualTo(!real.hasUpgrade());
            // members in containers check nothing
            if (all.get(2).startsWith("127.")) {
                awaitOurShareChecked(cluster);
            }
            for (ServerNode node : cluster.nodes()) {
                node.stop();
                node.start();
                node.awaitUp(UP);
                awaitAllUp(cluster);
            }
            register(cluster, "again");
            if (version.startsWith("2.0.")) {
                for (ServerNode node : cluster.nodes().subList(0, 2)) {
                    assertThat(new RealSeat(node).falls()).as("falls of %s", node).isZero();
                }
            }
        }
    }

    private static void begin(ServerCluster cluster, String version) throws Exception {
        List<ServerNode> real = cluster.nodes().subList(0, 2);
        for (ServerNode node : real) {
            node.list(real.stream().map(ServerNode::address).toList());
            node.start();
        }
        for (ServerNode node : real) {
            node.awaitUp(UP);
            if (version.startsWith("2.0.")) {
                new RealSeat(node).awaitUpgraded();
            }
        }
        ServerNode ours = cluster.node(2);
        ours.start();
        ours.awaitUp(UP);
        for (ServerNode node : real) {
            node.list(cluster.nodes().stream().map(ServerNode::address).toList());
        }
    }

    private static void awaitAllUp(ServerCluster cluster) {
        await("all see all up")
                .atMost(UP)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(notUp(cluster)).isEmpty());
    }

    private static void watch(ServerCluster cluster, String version) throws IOException {
        Map<String, Integer> seen = new TreeMap<>();
        int looks = 0;
        long end = System.nanoTime() + LOOK.toNanos();
        while (System.nanoTime() < end) {
            notUp(cluster).forEach(one -> seen.merge(one, 1, Integer::sum));
            looks++;
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
        register(cluster, "watched");
        System.out.printf("all-up: version=%s looks=%d not-up=%s%n", version, looks, seen);
        assertThat(seen).as("of %d looks", looks).isEmpty();
        assertThat(looks).isGreaterThan(10);
    }

    /** Who says of whom that it is not up, and what instead. */
    private static List<String> notUp(ServerCluster cluster) throws IOException {
        List<String> found = new ArrayList<>();
        for (ServerNode node : cluster.nodes()) {
            JsonNode members =
                    JsonMapper.shared()
                            .readTree(node.api().get("/v1/core/cluster/nodes", Map.of()).text())
                            .path("data");
            if (members.size() != cluster.nodes().size()) {
                found.add(node + " lists " + members.size());
            }
            for (JsonNode member : members) {
                String state = member.path("state").asString("");
                if (!state.equals("UP")) {
                    found.add(node + " says " + state + " of " + member.path("address"));
                }
            }
        }
        return found;
    }

    /** Each takes some, also those that real servers pass on to another by their hash. */
    private static void register(ServerCluster cluster, String service) {
        ServiceHistory history = new ServiceHistory("", service);
        for (int i = 0; i < 12; i++) {
            ServerNode node = cluster.node(i % 3);
            String ip = "127.7.0." + (i + 1);
            Map<String, String> instance =
                    Map.of("serviceName", service, "ip", ip, "port", "80", "ephemeral", "false");
            history.note(
                    node.address(),
                    ip,
                    true,
                    () -> {
                        assertThatNoException().isThrownBy(() -> register(node, instance));
                        return true;
                    });
        }
        await("all list " + service)
                .atMost(UP)
                .ignoreExceptions()
                .untilAsserted(() -> history.assertWhole(cluster.nodes()));
    }

    /**
     * A real server waits 2 s for the member to which it passes a call on; the first call of a JVM
     * on a busy machine takes longer. That alone is tried again, as often as clients do.
     */
    private static void register(ServerNode node, Map<String, String> instance) throws IOException {
        String answer;
        int tries = 0;
        do {
            answer = node.api().send("POST", "/v1/ns/instance", instance).text();
        } while (answer.contains("Read timed out") && ++tries < TRIES);
        assertThat(answer).as("%s of %s", node, instance).isEqualTo("ok");
    }

    /**
     * Nobody listens at these instances, so all turn unhealthy on all three servers; two of them
     * only if the Catamaran member checks the share that Nacos leaves to it.
     */
    private static void awaitOurShareChecked(ServerCluster cluster) throws IOException {
        NacosApi real = cluster.node(0).api();
        List<Integer> share = new ArrayList<>();
        for (int port = 1; port <= 6; port++) {
            Map<String, String> instance =
                    Map.of(
                            "serviceName",
                            "checked",
                            "ip",
                            "127.0.0.1",
                            "port",
                            Integer.toString(port),
                            "ephemeral",
                            "false");
            register(cluster.node(0), instance);
            String owner = real.get("/v1/ns/operator/distro/client", instance).text();
            if (owner.contains(cluster.node(2).address())) {
                share.add(port);
            }
        }
        assertThat(share).hasSize(2);
        for (ServerNode node : cluster.nodes()) {
            await(node + " knows what ours has checked")
                    .atMost(Duration.ofMinutes(2))
                    .untilAsserted(
                            () -> assertThat(unhealthy(node)).containsExactly(1, 2, 3, 4, 5, 6));
        }
    }

    private static List<Integer> unhealthy(ServerNode node) throws IOException {
        String text =
                node.api().get("/v1/ns/instance/list", Map.of("serviceName", "checked")).text();
        return JsonMapper.shared()
                .readTree(text)
                .path("hosts")
                .valueStream()
                .filter(host -> !host.path("healthy").asBoolean(true))
                .map(host -> host.path("port").asInt())
                .sorted()
                .toList();
    }
}
