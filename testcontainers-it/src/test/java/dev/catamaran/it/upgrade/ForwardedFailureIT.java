package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi.Reply;
import dev.catamaran.it.server.NacosDistribution;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control of the writes lost in a rollback, while Nacos 1.4 runs but has no leader yet. Two of
 * four listed servers run, so that they never elect one. No Catamaran server takes part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class ForwardedFailureIT {

    /** The error text repeats this name, and so exceeds 8 KB as with some twenty instances. */
    private static final String LONG_NAME = "s".repeat(3_000);

    private static final String FAILURE = "Raft put failed";

    @Test
    void aServerThatForwardsAWritePassesALongFailureOnAs200() throws Exception {
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(HostsSupplies.archive("1.4.2")),
                        HostsSupplies.path("catamaran.it.nacos1-java", "").resolve("bin/java"));
        List<String> addresses = Addresses.free(4);
        try (MariaDb database = MariaDb.start();
                ServerCluster cluster =
                        ClusterPlan.of(nacos.on(database), 2)
                                .at(addresses.subList(0, 2))
                                .alsoListing(addresses.get(2))
                                .alsoListing(addresses.get(3))
                                .prepare()) {
            for (ServerNode server : cluster.nodes()) {
                server.start();
            }

            assertThat(statusesOfFailedWrites(cluster, "short")).containsExactly(500, 500);
            assertThat(statusesOfFailedWrites(cluster, LONG_NAME))
                    .containsExactlyInAnyOrder(500, 200);
        }
    }

    /** Registers through each server, until all of them answer that the write has failed. */
    private static List<Integer> statusesOfFailedWrites(ServerCluster cluster, String service) {
        return await()
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> registerThroughEach(cluster, service),
                        replies -> replies.stream().allMatch(one -> one.text().contains(FAILURE)))
                .stream()
                .map(Reply::status)
                .toList();
    }

    private static List<Reply> registerThroughEach(ServerCluster cluster, String service)
            throws IOException {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        service,
                        "ip",
                        "127.0.0.2",
                        "port",
                        "9",
                        "ephemeral",
                        "false");
        List<Reply> replies = new ArrayList<>();
        for (ServerNode server : cluster.nodes()) {
            replies.add(server.api().send("POST", "/v1/ns/instance", instance));
        }
        return replies;
    }
}
