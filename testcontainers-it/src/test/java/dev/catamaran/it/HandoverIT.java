package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.dump.GoldenLoad;
import dev.catamaran.it.dump.LiveClusters;
import dev.catamaran.it.dump.RegistryDump;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.writers.Digests;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The end of the way: three members of ours, FINALIZED, are replaced by real servers, one at a
 * time, on the same seats. Every record is then equal, field by field, on each of them.
 */
@InSuite(value = Suite.HANDOVER, containers = true)
class HandoverIT {

    private static final Duration UP = Duration.ofMinutes(10);

    /** A service and its group: the other group is compared whole. */
    private static final String MANY = "many";

    private static final String SWITCHES = "/v1/ns/operator/switches";

    private static final String CHECK_TIMES = "5";

    private static final String CACHE_MILLIS = "4000";

    /** Beside the metadata. Health is not among them: real servers find it out anew. */
    private static final List<String> FIELDS =
            List.of("ip", "port", "clusterName", "instanceId", "weight", "enabled", "ephemeral");

    private final Registrations client = new Registrations();

    private enum Home {
        KEPT,
        EMPTY
    }

    /** Two find the homes of ours, one an empty disk. */
    @Test
    @Tag("full")
    void realServersTakeOverOneByOne() throws Exception {
        handOver("2.2.3", List.of(Home.KEPT, Home.EMPTY, Home.KEPT), 50);
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"2.2.3, EMPTY", "2.4.3, KEPT"})
    void aThousandInstancesAreEqualOnEveryRealServer(String version, Home home) throws Exception {
        handOver(version, List.of(home, home, home), 1_000);
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(strings = {"2.1.2"})
    void oursTakesTheSeatAndTheHomeOfARealServer(String version) throws Exception {
        NacosServer real = RealServers.nacos(version).withExternalDatabase();
        try (ServerCluster cluster = ClusterPlan.of(real, 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            LiveClusters.awaitSteady(cluster);
            GoldenLoad.into(cluster.node(0).api());
            client.changeAndJudge(cluster.nodes());
            ServerNode seat = cluster.node(1);
            assertThat(seat.stop()).as("%s ends by itself", seat).isTrue();
            seat.become(
                    new CatamaranServer(Distribution.here().server(), List.of())
                            .setting("catamaran.planned", seat.address())
                            .setting("catamaran.join", "yes"));
            seat.start();
            seat.awaitUp(UP);
            LiveClusters.assertSaysAfterStart(seat, GoldenLoad.expected());
            RegistryDump more = GoldenLoad.oneMore(seat.api(), GoldenLoad.expected());
            LiveClusters.assertAllSayAfterStart(cluster, more);
            client.changeAndJudge(cluster.nodes());
        }
    }

    /** The runbook's way back from the hand-over, after Nacos has written logs and snapshots. */
    @Test
    @Tag("full")
    void membersReturnWithWhatNacos2HasWritten() throws Exception {
        NacosServer nacos = RealServers.nacos("2.5.0").withExternalDatabase();
        CatamaranServer member = new CatamaranServer(Distribution.here().server(), List.of());
        try (ServerCluster cluster = ClusterPlan.of(member, 3).prepare()) {
            begin(cluster);
            GoldenLoad.into(cluster.node(0).api());
            RegistryDump expected = GoldenLoad.expected();
            for (ServerKind next : List.of(nacos, member)) {
                for (ServerNode node : cluster.nodes()) {
                    if (node.kind().equals(nacos)) {
                        takeSnapshot(node);
                    }
                    assertThat(node.stop()).as("%s ends by itself", node).isTrue();
                    node.become(next);
                    node.start();
                    node.awaitUp(UP);
                    LiveClusters.assertSaysAfterStart(node, expected);
                    expected = GoldenLoad.oneMore(node.api(), expected);
                    client.changeAndJudge(cluster.nodes());
                }
            }
            LiveClusters.assertAllSayAfterStart(cluster, expected);
            for (ServerNode node : cluster.nodes()) {
                assertThat(node.api().get(SWITCHES, Map.of()).text())
                        .contains("\"defaultCacheMillis\":" + CACHE_MILLIS);
            }
        }
    }

    private static void takeSnapshot(ServerNode node) throws IOException {
        URI address = URI.create("http://" + node.address());
        String order =
                "{\"command\":\"doSnapshot\",\"value\":\"%s:%d\"}"
                        .formatted(address.getHost(), address.getPort() - 1000);
        assertThat(node.api().post("/v1/core/ops/raft", order).text()).contains("\"code\":200");
    }

    private void handOver(String version, List<Home> homes, int instances) throws Exception {
        NacosServer real = RealServers.nacos(version).withExternalDatabase();
        CatamaranServer ours = new CatamaranServer(Distribution.here().server(), List.of());
        try (ServerCluster cluster = ClusterPlan.of(ours, 3).prepare()) {
            begin(cluster);
            GoldenLoad.into(cluster.node(0).api());
            List<String> many = register(cluster.node(1).api(), instances);
            RegistryDump expected = GoldenLoad.expected();
            client.changeAndJudge(cluster.nodes());
            Digests.assertEqual(cluster.addresses());
            for (ServerNode node : cluster.nodes()) {
                assertThat(node.stop()).as("%s ends by itself", node).isTrue();
                if (homes.get(cluster.nodes().indexOf(node)) == Home.EMPTY) {
                    node.wipe();
                }
                node.become(real);
                node.start();
                node.awaitUp(UP);
                LiveClusters.assertSaysAfterStart(node, expected);
                assertHasSwitches(node);
                expected = GoldenLoad.oneMore(node.api(), expected);
                client.changeAndJudge(cluster.nodes());
            }
            for (ServerNode node : cluster.nodes()) {
                LiveClusters.assertSaysAfterStart(node, expected);
                awaitListed(node, many);
            }
        }
    }

    /** All phases in turn, as a cluster gets there that came from 1.x. */
    private static void begin(ServerCluster cluster) throws Exception {
        cluster.start();
        for (ServerNode node : cluster.nodes()) {
            node.awaitUp(UP);
        }
        // what a person has set in 1.x holds on the real servers of 2.x as well
        change(cluster.node(1).api(), "defaultCacheMillis", CACHE_MILLIS);
        change(cluster.node(2).api(), "healthCheckTimes", CHECK_TIMES);
        List<String> addresses = cluster.nodes().stream().map(ServerNode::address).toList();
        try (MemberApi api = new MemberApi()) {
            MemberCluster members = new MemberCluster(api);
            for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
                members.climb(addresses, phase);
            }
        }
    }

    private static void change(NacosApi api, String entry, String value) {
        await(entry + " is " + value)
                .atMost(UP)
                .ignoreExceptions()
                .until(
                        () ->
                                api.send("PUT", SWITCHES, Map.of("entry", entry, "value", value))
                                        .isOk());
    }

    /** Read from its store: real servers of 2.2 show the usual ones after every start. */
    private static void assertHasSwitches(ServerNode node) {
        Path stored = node.home().resolve("data/naming/data").resolve(LegacyKey.SWITCH_KEY);
        await(node + " has the switches")
                .atMost(UP)
                .ignoreExceptions()
                .untilAsserted(
                        () ->
                                assertThat(Files.readString(stored))
                                        .contains("\"checkTimes\":" + CHECK_TIMES)
                                        .contains("\"defaultCacheMillis\":" + CACHE_MILLIS));
    }

    /** Registers persistent instances of one service; returns how they are listed. */
    private static List<String> register(NacosApi api, int instances) {
        TreeSet<String> listed = new TreeSet<>();
        for (int i = 0; i < instances; i++) {
            String ip = "127.7.%d.%d".formatted(i / 200, i % 200 + 1);
            Map<String, String> instance =
                    Map.of(
                            "serviceName",
                            MANY,
                            "groupName",
                            MANY,
                            "ip",
                            ip,
                            "port",
                            "80",
                            "ephemeral",
                            "false",
                            "weight",
                            Integer.toString(1 + i % 9),
                            "metadata",
                            "{\"n\":\"" + i + "\"}");
            await("registration of " + ip)
                    .atMost(UP)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .until(() -> api.send("POST", "/v1/ns/instance", instance).isOk());
            listed.add(
                    "%s 80 DEFAULT %s#80#DEFAULT#many@@many %d.0 true false {\"n\":\"%d\"}"
                            .formatted(ip, ip, 1 + i % 9, i));
        }
        return List.copyOf(listed);
    }

    private static void awaitListed(ServerNode node, List<String> expected) {
        await(node + " lists them all")
                .atMost(UP)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(listed(node.api())).containsExactlyElementsOf(expected));
    }

    private static List<String> listed(NacosApi api) throws IOException {
        NacosApi.Reply reply =
                api.get("/v1/ns/instance/list", Map.of("serviceName", MANY, "groupName", MANY));
        List<String> listed = new ArrayList<>();
        for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
            listed.add(
                    String.join(
                                    " ",
                                    FIELDS.stream()
                                            .map(field -> host.path(field).asString(""))
                                            .toList())
                            + " "
                            + host.path("metadata"));
        }
        return listed.stream().sorted().toList();
    }
}
