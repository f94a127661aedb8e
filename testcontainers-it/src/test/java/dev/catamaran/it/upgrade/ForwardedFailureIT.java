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

    /** The error text repeats this name, and so exceeds 16 KB, as that of a large service does. */
    private static final String LONG_NAME = "s".repeat(6_000);

    @Test
    void aServerThatForwardsAWritePassesALongFailureOnAs200() throws Exception {
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(Supplies.archive("1.4.2")),
                        Supplies.path("catamaran.it.nacos1-java", "").resolve("bin/java"));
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

            // each server takes all writes itself until it sees the other
            await().atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertFailsThroughEach(cluster, LONG_NAME, 500, 200));
            assertFailsThroughEach(cluster, "short", 500, 500);
        }
    }

    private static void assertFailsThroughEach(
            ServerCluster cluster, String service, Integer... statuses) throws IOException {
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
        List<Integer> answered = new ArrayList<>();
        for (ServerNode server : cluster.nodes()) {
            Reply reply = server.api().send("POST", "/v1/ns/instance", instance);
            assertThat(reply.text()).contains("Raft put failed");
            answered.add(reply.status());
        }
        assertThat(answered).containsExactlyInAnyOrder(statuses);
    }
}
