package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosConfigClient;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The control of the failed publishes on Kubernetes, where a replaced pod has no DNS record for
 * some seconds. No Catamaran server takes part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class UnknownHostIT {

    /** Each client picks its first server at random; all 16 pick the same once in 32,768 runs. */
    private static final int CLIENTS = 16;

    @TempDir Path folder;

    @Test
    void theConfigClientSkipsAClosedPortButNotAnUnknownHost() throws Exception {
        List<SuppliedNacos> supplied = SuppliedNacos.given(1);
        assumeFalse(supplied.isEmpty(), "needs a supplied Nacos 1.x");
        SuppliedServer nacos = new SuppliedServer(supplied.get(0), Map.of());
        try (ServerCluster cluster = ClusterPlan.of(nacos, 1).standalone().prepare()) {
            ServerNode server = cluster.node(0);
            server.start();
            server.awaitUp(Duration.ofMinutes(4));

            int besideClosedPort =
                    failedPublishes(List.of(server.address(), Addresses.free(1).get(0)));
            int besideUnknownHost = failedPublishes(List.of(server.address(), "pod.invalid:8848"));

            System.out.printf(
                    "of %d publishes, %d failed beside a closed port, %d beside an unknown host%n",
                    CLIENTS, besideClosedPort, besideUnknownHost);
            assertThat(besideClosedPort).as("failed beside a closed port").isZero();
            assertThat(besideUnknownHost).as("failed beside an unknown host").isPositive();
        }
    }

    private int failedPublishes(List<String> servers) throws IOException {
        int failed = 0;
        for (int i = 0; i < CLIENTS; i++) {
            try (NacosConfigClient client =
                    NacosConfigClient.connect(
                            Workload.CLIENT_1,
                            servers,
                            folder.resolve("client-" + i),
                            "127.0.0.1",
                            Map.of())) {
                if (!isPublished(client)) {
                    failed++;
                }
            }
        }
        return failed;
    }

    private static boolean isPublished(NacosConfigClient client) {
        try {
            client.publish("application.yaml", "a: 1");
            return true;
        } catch (IOException unacknowledged) {
            return false;
        }
    }
}
