package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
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
 * The control of an ephemeral instance that is missing after a Nacos 1.4 server has stopped. Its
 * owner replicates it a second after the answer, and not at all once it is shutting down. No
 * Catamaran server takes part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class UnreplicatedInstanceIT {

    /** Enough services that the stopping server owns some. */
    private static final int SERVICES = 20;

    @Test
    void aStoppingServerDoesNotReplicateWhatItHasJustAcknowledged() throws Exception {
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(Supplies.archive("1.4.8")),
                        Supplies.path("catamaran.it.nacos1-java", "").resolve("bin/java"));
        try (MariaDb database = MariaDb.start();
                ServerCluster cluster = ClusterPlan.of(nacos.on(database), 2).prepare()) {
            cluster.start();
            cluster.awaitUp();
            ServerNode stopping = cluster.node(0);
            ServerNode peer = cluster.node(1);
            register(stopping, "127.0.0.2");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> servicesLacking(peer, "127.0.0.2").isEmpty());

            register(stopping, "127.0.0.3");
            assertThat(stopping.stop()).as("ended without a kill").isTrue();

            await().during(Duration.ofSeconds(5))
                    .atMost(Duration.ofSeconds(15))
                    .until(() -> !servicesLacking(peer, "127.0.0.3").isEmpty());
            assertThat(servicesLacking(peer, "127.0.0.2")).isEmpty();
        }
    }

    /** The long timeouts rule out that an instance expires, since nothing sends heartbeats. */
    private static void register(ServerNode server, String ip) throws IOException {
        String timeouts = "preserved.heart.beat.timeout=600000,preserved.ip.delete.timeout=600000";
        for (int i = 0; i < SERVICES; i++) {
            Map<String, String> instance =
                    Map.of("serviceName", "s" + i, "ip", ip, "port", "9", "metadata", timeouts);
            assertThat(server.api().send("POST", "/v1/ns/instance", instance).text())
                    .isEqualTo("ok");
        }
    }

    private static List<String> servicesLacking(ServerNode server, String ip) throws IOException {
        List<String> lacking = new ArrayList<>();
        for (int i = 0; i < SERVICES; i++) {
            Reply list = server.api().get("/v1/ns/instance/list", Map.of("serviceName", "s" + i));
            assertThat(list.status()).isEqualTo(200);
            if (!list.text().contains('"' + ip + '"')) {
                lacking.add("s" + i);
            }
        }
        return lacking;
    }
}
