package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.RaftGroups;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosDistribution;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A Nacos 1.4.8 leader sends a new member its whole raft log at once, which times out and provokes
 * the fault of {@link LateReplyIT}. The two snapshots that the driver asks for must prevent that.
 */
@InSuite(Suite.SWITCH_OF_14)
@Tag("full")
@Tag("alone")
class LongRaftLogIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SERVICE = "large";

    /** Each write logs the service's whole list, so these make a log of over 200 MB. */
    private static final int WRITES = 1_000;

    private static final int INSTANCES = 40;
    private static final String PADDING = "x".repeat(4_000);

    @Test
    void aMemberCatchesUpAfterTwoSnapshots() throws Exception {
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(Supplies.archive("1.4.8")),
                        Supplies.path("catamaran.it.nacos1-java", "").resolve("bin/java"));
        try (MariaDb database = MariaDb.start();
                ServerCluster cluster = ClusterPlan.of(nacos.on(database), 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            List<ServerNode> servers = cluster.nodes();
            await().atMost(LIMIT).until(() -> servers.stream().allMatch(HomeOf14::hasLeft));
            ServerNode leader =
                    await().atMost(LIMIT)
                            .ignoreExceptions()
                            .until(() -> LateReplyIT.leader(servers), server -> server != null);
            for (int i = 0; i < WRITES; i++) {
                write(leader, i);
            }

            for (int i = 0; i < 2; i++) {
                write(leader, i);
                new RaftGroups(leader)
                        .order(
                                "naming_persistent_service",
                                "doSnapshot",
                                RaftGroups.peer(leader.address()));
            }

            ServerNode replaced = servers.get((servers.indexOf(leader) + 1) % servers.size());
            replaced.stop();
            replaced.become(new CatamaranServer(Distribution.here().server(), List.of()));
            replaced.start();
            replaced.awaitUp(LIMIT);
            write(leader, WRITES);
            await().atMost(LIMIT).until(() -> list(replaced).contains(mark(WRITES)));
            assertThat(leader.logs().resolve("alipay-jraft.log"))
                    .content()
                    .doesNotContain("recycled already");
        }
    }

    private static void write(ServerNode server, int number) {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        SERVICE,
                        "ip",
                        "127.9.3." + (1 + number % INSTANCES),
                        "port",
                        "9",
                        "ephemeral",
                        "false",
                        "metadata",
                        "padding=" + PADDING + ",mark=" + mark(number));
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(
                        () -> server.api().send("POST", "/v1/ns/instance", instance),
                        NacosApi.Reply::isOk);
    }

    private static String mark(int number) {
        return "write-" + number + "-end";
    }

    private static String list(ServerNode server) throws IOException {
        return server.api().get("/v1/ns/instance/list", Map.of("serviceName", SERVICE)).text();
    }
}
