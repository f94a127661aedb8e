package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code catamaran upgrade} on servers from Maven Central: a Nacos 2.0.4 that runs the code of 1.4,
 * and 2.5.0. It stops after the first Nacos 2.x, except in {@code -Pfull}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
class ShortDriverIT {

    private static final boolean TO_THE_END = Boolean.getBoolean("catamaran.full");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir Path folder;

    @Test
    void oneCommandTakesAClusterOf14ToNacos2() throws IOException {
        NacosServer old = RealServers.nacos("2.0.4").withExternalDatabase().as14();
        NacosServer next =
                RealServers.nacos("2.5.0")
                        .withExternalDatabase()
                        // as upgrade home for-nacos2 sets it
                        .setting("nacos.core.param.check.enabled", "false");
        try (ServerCluster cluster = ClusterPlan.of(old, 3).prepare();
                Operator operator = new Operator(folder, cluster.nodes(), Map.of())) {
            cluster.start();
            describe(operator, cluster, old, next);
            cluster.awaitUp();
            await().atMost(LIMIT).until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
            String service = HomeOf14.known("orders", cluster.nodes());
            await().atMost(LIMIT).until(() -> registers(cluster.node(0), service));

            Tool driver =
                    operator.run(
                            0, "--yes", "--json", "--until", TO_THE_END ? "compare" : "nacos2-1");

            assertThat(driver.json().path("outcome").asString())
                    .isEqualTo(TO_THE_END ? "UPGRADED" : "PAUSED");
            assertThat(cluster.nodes().stream().filter(node -> node.kind().equals(next)))
                    .hasSize(TO_THE_END ? 3 : 1);
            for (ServerNode node : cluster.nodes()) {
                assertThat(
                                node.api()
                                        .get("/v1/ns/instance/list", Map.of("serviceName", service))
                                        .text())
                        .contains("127.0.0.9");
            }
            assertThat(Files.readString(Path.of(driver.json().path("report").asString())))
                    .contains("nacos2-1", "1 of 1 persistent");
        }
    }

    private static boolean registers(ServerNode node, String service) throws IOException {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        service,
                        "ip",
                        "127.0.0.9",
                        "port",
                        "9",
                        "ephemeral",
                        "false");
        return node.api().send("POST", "/v1/ns/instance", instance).text().equals("ok");
    }

    static void describe(Operator operator, ServerCluster cluster, ServerKind old, ServerKind next)
            throws IOException {
        operator.set("soak", "0s");
        operator.set("settle", "0s");
        Map<String, ServerKind> kinds =
                Map.of("nacos1", old, "catamaran", OurCluster.kind(), "nacos2", next);
        List<String> addresses = cluster.addresses();
        kinds.forEach(
                (name, kind) -> {
                    operator.on("stop-" + name, at -> cluster.node(addresses.indexOf(at)).stop());
                    operator.on(
                            "start-" + name,
                            at -> {
                                cluster.node(addresses.indexOf(at)).become(kind);
                                cluster.node(addresses.indexOf(at)).start();
                            });
                });
        operator.on(
                "prepare-catamaran",
                at -> HomeOf14.leaveOutWhat14HasNot(cluster.node(addresses.indexOf(at)).home()));
    }
}
