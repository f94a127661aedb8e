package dev.catamaran.it.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * A standalone server or a cluster, used over HTTP as an operator would, without any code of the
 * bridge.
 */
final class Registry implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(90);

    /** On a busy machine, creating the embedded database takes longer than its default of 3 s. */
    private static final String POOL_TIMEOUT = "db.pool.config.connectionTimeout";

    /** An instance as the console shows it. */
    record Host(
            String ip,
            double weight,
            boolean enabled,
            boolean healthy,
            boolean ephemeral,
            Map<String, String> metadata) {

        boolean isCopy() {
            return metadata.containsKey("catamaran.bridge.sum");
        }
    }

    private final ServerCluster cluster;
    private final boolean v3;

    Registry(ServerCluster prepared) throws IOException {
        v3 = false;
        cluster = prepared;
        cluster.start();
    }

    Registry(ServerKind kind) throws IOException {
        v3 = kind instanceof NacosServer nacos && nacos.version().startsWith("3.");
        cluster =
                kind instanceof NacosServer nacos
                        ? nacos.standalone()
                        : ClusterPlan.of(kind, 1).standalone().prepare();
        cluster.start();
    }

    /** The first distribution of this major version that was supplied, on its embedded database. */
    static SuppliedServer supplied(int major) throws IOException {
        List<SuppliedNacos> given = SuppliedNacos.given(major);
        assumeFalse(
                given.isEmpty(),
                "NOT RUN: name a distribution by -D" + SuppliedNacos.property(major));

        return new SuppliedServer(given.get(0), Map.of(POOL_TIMEOUT, "120000"));
    }

    /** For {@code 2} the supplied distribution, otherwise that published version. */
    static ServerKind target(String version) throws IOException {
        return version.equals("2")
                ? supplied(2)
                : NacosServer.of(version).heap(384).setting(POOL_TIMEOUT, "120000");
    }

    static ConditionFactory eventually(String what) {
        return await(what)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300));
    }

    /** Lets time pass, for showing that something does not happen. */
    static void idle(Duration duration) {
        await().pollDelay(duration).atMost(duration.plus(LIMIT)).until(() -> true);
    }

    ServerNode node() {
        return cluster.node(0);
    }

    String address() {
        return node().address();
    }

    boolean isV3() {
        return v3;
    }

    void awaitUp() throws IOException {
        for (ServerNode node : cluster.nodes()) {
            node.awaitUp(Duration.ofMinutes(5));
        }
    }

    /** Sends a request that must succeed; parameters are pairs of name and value. */
    String send(String method, String path, String... parameters) throws IOException {
        NacosApi.Reply reply = node().api().send(method, path, pairs(parameters));
        assertThat(reply.isOk()).as("%s %s: %s", method, path, reply).isTrue();
        return reply.text();
    }

    private static Map<String, String> pairs(String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return map;
    }

    /** Registers ({@code POST}), edits ({@code PUT}) or deregisters an instance at port 80. */
    void instance(String method, String service, String ip, String... more) throws IOException {
        send(
                method,
                v3 ? "/v3/admin/ns/instance" : "/v1/ns/instance",
                Stream.concat(
                                Stream.of("serviceName", service, "ip", ip, "port", "80"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    List<Host> hosts(String service, String... more) throws IOException {
        Map<String, String> parameters =
                pairs(
                        "serviceName",
                        service,
                        "clusterName",
                        "DEFAULT",
                        "pageNo",
                        "1",
                        "pageSize",
                        "1000");
        parameters.putAll(pairs(more));
        NacosApi.Reply reply =
                node().api()
                        .get(
                                v3 ? "/v3/admin/ns/instance/list" : "/v1/ns/catalog/instances",
                                parameters);
        if (!reply.isOk()) {
            assertThat(reply.text()).contains("not found");
            return List.of();
        }
        JsonMapper json = JsonMapper.shared();
        return List.of(
                json.treeToValue(
                        json.readTree(reply.text()).get(v3 ? "data" : "list"), Host[].class));
    }

    List<String> ips(String service, String... more) throws IOException {
        return hosts(service, more).stream().map(Host::ip).sorted().toList();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
