package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * The whole of the upgrade that {@link ShortDriverIT} begins, with applications on both clients.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
class ShortDriverApplicationsIT {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir Path folder;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger writes = new AtomicInteger();

    /** A provider and a consumer of one service, on one version of the client. */
    private record Application(NacosClient client, String service, List<Set<String>> lists) {
        private static final String STEADY = "127.0.0.7";
        private static final String LATE = "127.0.0.8";

        static Application start(NacosClient client, String service) throws IOException {
            Application application =
                    new Application(client, service, new CopyOnWriteArrayList<>());
            client.subscribe(
                    service,
                    instances ->
                            application.lists.add(
                                    instances.stream()
                                            .map(NacosClient.Instance::address)
                                            .collect(Collectors.toSet())));
            application.deploy(STEADY);
            return application;
        }

        /** Registers a provider, and waits until the consumer has it. */
        void deploy(String ip) throws IOException {
            await("the registration of " + ip)
                    .atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> client.registerEphemeral(service, ip, 80));
            await("the consumer to hear of " + ip)
                    .atMost(LIMIT)
                    .until(
                            () ->
                                    !lists.isEmpty()
                                            && lists.get(lists.size() - 1).contains(ip + ":80"));
        }

        void assertUndisturbed() throws IOException {
            String steady = STEADY + ":80";
            assertThat(lists.stream().dropWhile(list -> !list.contains(steady)))
                    .as("the lists of the consumer of %s", service)
                    .isNotEmpty()
                    .allMatch(list -> list.contains(steady));
            deploy(LATE);
        }
    }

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
            ShortDriverIT.describe(operator, cluster, old, next);
            cluster.awaitUp();
            await().atMost(LIMIT).until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
            String service = HomeOf14.known("orders", cluster.nodes());
            await().atMost(LIMIT).until(() -> registers(cluster.node(0), service));

            try (NacosClient client1 = connect(WholeUpgradeIT.CLIENT_1, cluster)) {
                Application overHttp = Application.start(client1, "over-http");
                operator.run(0, "--until", "mirroring");

                // Nacos 1.x serves no gRPC, and can itself lose a write when a server stops
                try (NacosClient client2 = connect(WholeUpgradeIT.CLIENT_2, cluster)) {
                    Application overGrpc = Application.start(client2, "over-grpc");
                    finishUnderWrites(operator, cluster, service);
                    overHttp.assertUndisturbed();
                    overGrpc.assertUndisturbed();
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
        try (Background writer = new Background()) {
            writer.repeat(
                    Duration.ofSeconds(1),
                    () -> registers(cluster.node(writes.get() % 3), service));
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
}
