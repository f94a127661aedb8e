package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code catamaran upgrade} from start to end, with applications on both clients, on servers from
 * Maven Central: a Nacos 2.0.4 that runs the code of 1.4, and 2.5.0.
 */
@Tag("full")
@InSuite(Suite.WHOLE_UPGRADE)
class ShortDriverIT {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir Path folder;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger writes = new AtomicInteger();

    private volatile long lastNacos1StopMs;
    private volatile long firstNacos2StartMs = Long.MAX_VALUE;

    @Test
    @Upgrades(value = "staged, 2.0.4 as 1.4 to 2.5", on = UpgradePlatform.OWN_COMMANDS)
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

            try (NacosClient client1 = connect(Workload.CLIENT_1, cluster)) {
                SteadyApplication overHttp = SteadyApplication.start(client1, "over-http");
                operator.run(0, "--until", "mirroring");

                // Nacos 1.x serves no gRPC, and can itself lose a write when a server stops
                try (NacosClient client2 = connect(Workload.CLIENT_2, cluster)) {
                    SteadyApplication overGrpc = SteadyApplication.start(client2, "over-grpc");
                    finishUnderWrites(operator, cluster, service);
                    for (SteadyApplication application : List.of(overHttp, overGrpc)) {
                        application.assertServed(lastNacos1StopMs, firstNacos2StartMs);
                        application.deploy("127.0.0.8");
                    }
                }
            }

            assertThat(acknowledged).hasSizeGreaterThan(10);
            assertThat(cluster.nodes().stream().filter(node -> node.kind().equals(next)))
                    .hasSize(3);
            for (ServerNode node : cluster.nodes()) {
                await().atMost(LIMIT)
                        .untilAsserted(
                                () -> assertThat(listed(node, service)).containsAll(acknowledged));
            }
        }
    }

    private NacosClient connect(String version, ServerCluster cluster) throws IOException {
        return NacosClient.connect(version, cluster.addresses(), folder.resolve(version));
    }

    private void finishUnderWrites(Operator operator, ServerCluster cluster, String service)
            throws IOException {
        AtomicInteger turns = new AtomicInteger();
        try (Background writer = new Background()) {
            writer.repeat(
                    Duration.ofSeconds(1),
                    () -> {
                        ServerNode node = cluster.node(turns.getAndIncrement() % 3);
                        // under writes, verifying the way back can take a minute more
                        if (!isInJraft(node)) {
                            registers(node, service);
                        }
                    });
            Tool driver = operator.run(0, "--yes", "--json");

            writer.assertNoFailure();
            assertThat(driver.json().path("outcome").asString()).isEqualTo("UPGRADED");
            assertThat(Path.of(driver.json().path("report").asString()))
                    .content()
                    .contains("nacos2-3");
        }
    }

    private boolean registers(ServerNode node, String service) {
        int number = writes.getAndIncrement();
        String ip = "127.9.%d.%d".formatted(number / 250, 1 + number % 250);
        Map<String, String> instance =
                Map.of("serviceName", service, "ip", ip, "port", "9", "ephemeral", "false");
        try {
            return node.api().send("POST", "/v1/ns/instance", instance).text().equals("ok")
                    && acknowledged.add(ip);
        } catch (IOException down) {
            return false;
        }
    }

    private static List<String> listed(ServerNode node, String service) throws IOException {
        String list = node.api().get("/v1/ns/instance/list", Map.of("serviceName", service)).text();
        return JsonMapper.shared()
                .readTree(list)
                .path("hosts")
                .valueStream()
                .map(host -> host.path("ip").asString())
                .toList();
    }

    private static boolean isInJraft(ServerNode node) {
        try {
            NacosApi.Reply status = node.api().get("/catamaran/v1/status", Map.of());
            return status.isOk()
                    && JsonMapper.shared()
                            .readTree(status.text())
                            .path("phase")
                            .asString("")
                            .equals("JRAFT");
        } catch (IOException down) {
            return false;
        }
    }

    private void describe(Operator operator, ServerCluster cluster, ServerKind old, ServerKind next)
            throws IOException {
        operator.set("soak", "0s");
        operator.set("settle", "0s");
        Map<String, ServerKind> kinds =
                Map.of("nacos1", old, "catamaran", OurCluster.kind(), "nacos2", next);
        List<String> addresses = cluster.addresses();
        kinds.forEach(
                (name, kind) -> {
                    operator.on(
                            "stop-" + name,
                            at -> {
                                cluster.node(addresses.indexOf(at)).stop();
                                if (kind.equals(old)) {
                                    lastNacos1StopMs = System.currentTimeMillis();
                                }
                            });
                    operator.on(
                            "start-" + name,
                            at -> {
                                if (kind.equals(next)) {
                                    firstNacos2StartMs =
                                            Math.min(
                                                    firstNacos2StartMs, System.currentTimeMillis());
                                }
                                cluster.node(addresses.indexOf(at)).become(kind);
                                cluster.node(addresses.indexOf(at)).start();
                            });
                });
        operator.on(
                "prepare-catamaran",
                at -> HomeOf14.leaveOutWhat14HasNot(cluster.node(addresses.indexOf(at)).home()));
    }
}
