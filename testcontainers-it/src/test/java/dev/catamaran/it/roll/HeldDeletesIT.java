package dev.catamaran.it.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.writers.Digests;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster returns to LEGACY, where clients delete half of its records, and mirrors again. */
@InSuite(Suite.EMERGENCY_DOWNGRADE)
@Tag("full")
class HeldDeletesIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int INSTANCES = 40;
    private static final int DELETED = 20;

    @Test
    void jraftWaitsUntilAnOperatorHasConfirmedTheDeletes() throws IOException {
        try (ServerCluster cluster = OurCluster.started(OurCluster.kind());
                MemberApi admin = new MemberApi()) {
            List<String> members = cluster.addresses();
            NacosApi member = cluster.node(0).api();
            write(member, "POST", INSTANCES);
            OurCluster.climb(members, Phase.MIRRORING);
            Digests.assertEqual(members);
            OurCluster.climb(members, Phase.LEGACY);
            write(member, "DELETE", DELETED);

            OurCluster.climb(members, Phase.MIRRORING);

            await("the quarantine")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(HeldDeletes.count(member)).isEqualTo(DELETED));
            assertThat(admin.order(members.get(0), Phase.JRAFT, false).isOk()).isFalse();

            Digests.assertEqual(members, () -> HeldDeletes.confirmAny(member));
            OurCluster.climb(members, Phase.JRAFT);

            for (String address : members) {
                assertThat(admin.health(address, "DEFAULT_GROUP", "orders"))
                        .hasSize(INSTANCES - DELETED);
            }
        }
    }

    private static void write(NacosApi member, String method, int instances) {
        for (int i = 1; i <= instances; i++) {
            Map<String, String> instance =
                    Map.of(
                            "serviceName", "orders",
                            "ip", "127.8.0." + i,
                            "port", "80",
                            "ephemeral", "false");
            await(method + " " + instance)
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> member.send(method, "/v1/ns/instance", instance).isOk());
        }
    }
}
