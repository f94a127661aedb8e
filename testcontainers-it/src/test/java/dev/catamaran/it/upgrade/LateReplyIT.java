package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosDistribution;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The control of a member that never became ready beside Nacos 1.4.8. Its gRPC 1.28 delivers a
 * reply up to a second after the call has timed out. JRaft then frees one buffer twice, drops a
 * later reply, and waits for it. No Catamaran server takes part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
@Tag("alone")
class LateReplyIT {

    private static final String SWITCHES = "/v1/ns/operator/switches";
    private static final int RAFT_PORT_OFFSET = 1000;
    private static final int PAUSES = 20;

    /** Just over JRaft's timeout of 5 s. */
    private static final Duration PAUSE = Duration.ofMillis(5_400);

    private final AtomicLong value = new AtomicLong(10_000);

    @Test
    void aLeaderStopsReplicatingAfterALateReply() throws Exception {
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(Supplies.archive("1.4.8")),
                        Supplies.path("catamaran.it.nacos1-java", "").resolve("bin/java"));
        try (MariaDb database = MariaDb.start();
                ServerCluster cluster = ClusterPlan.of(nacos.on(database), 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            List<ServerNode> servers = cluster.nodes();
            boolean stuck = false;
            for (int round = 0; round < PAUSES && !stuck; round++) {
                ServerNode leader =
                        await().atMost(Duration.ofMinutes(2))
                                .ignoreExceptions()
                                .until(() -> leader(servers), server -> server != null);
                pauseDuringWrites(servers.get((servers.indexOf(leader) + 1) % 3), leader);
                stuck = !allCatchUp(servers, leader);
            }
            assertThat(stuck).as("a follower stayed behind for a minute").isTrue();
            assertThat(servers)
                    .anySatisfy(
                            server ->
                                    assertThat(server.logs().resolve("alipay-jraft.log"))
                                            .content()
                                            .contains("recycled already"));
        }
    }

    private void pauseDuringWrites(ServerNode follower, ServerNode leader) throws IOException {
        Recorder clock = new Recorder();
        try (Background background = new Background()) {
            background.repeat(Duration.ofMillis(1), () -> write(leader));
            clock.idle(Duration.ofSeconds(1));
            follower.pause();
            clock.idle(PAUSE);
            follower.resume();
            clock.idle(Duration.ofSeconds(2));
        }
    }

    /** A switch is a persistent record that the leader writes without asking an owner. */
    private void write(ServerNode leader) {
        String next = Long.toString(value.incrementAndGet());
        try {
            leader.api().send("PUT", SWITCHES, Map.of("entry", "pushCacheMillis", "value", next));
        } catch (IOException timedOut) {
            // only the servers' agreement is judged
        }
    }

    private boolean allCatchUp(List<ServerNode> servers, ServerNode leader) {
        try {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () -> {
                                long before = stored(leader);
                                write(leader);
                                for (ServerNode server : servers) {
                                    assertThat(stored(server)).isGreaterThanOrEqualTo(before);
                                }
                            });
            return true;
        } catch (ConditionTimeoutException behind) {
            return false;
        }
    }

    private static long stored(ServerNode server) throws IOException {
        return get(server, SWITCHES).required("defaultPushCacheMillis").asLong();
    }

    static ServerNode leader(List<ServerNode> servers) throws IOException {
        String raftAddress =
                get(servers.get(0), "/v1/core/cluster/self")
                        .requiredAt(
                                "/data/extendInfo/raftMetaData/metaDataMap"
                                        + "/naming_persistent_service/leader")
                        .asString();
        int port = Integer.parseInt(raftAddress.substring(raftAddress.indexOf(':') + 1));
        return servers.stream()
                .filter(server -> server.address().endsWith(":" + (port + RAFT_PORT_OFFSET)))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode get(ServerNode server, String path) throws IOException {
        return JsonMapper.shared().readTree(server.api().get(path, Map.of()).text());
    }
}
