package dev.catamaran.it.bridge;

import static dev.catamaran.it.bridge.Registry.eventually;
import static dev.catamaran.it.bridge.Registry.idle;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bridge with a Catamaran member on either side, and with a 1.x cluster that loses a member.
 */
@InSuite(Suite.TOOLS)
@Tag("full")
class BridgeClusterIT {

    /** Their hashes are consecutive, so every member of a 1.x cluster owns some. */
    private static final List<String> SERVICES =
            IntStream.range(0, 6).mapToObj(i -> "app-" + i).toList();

    private static final String TIMEOUTS =
            "{\"preserved.heart.beat.timeout\":\"170000\",\"preserved.ip.delete.timeout\":\"170000\"}";

    @TempDir Path folder;

    @Test
    void aMemberAsTheOldCluster() throws Exception {
        try (Registry newer = new Registry(Registry.supplied(2));
                Registry older = new Registry(ClusterPlan.of(OurCluster.kind(), 1).prepare())) {
            older.awaitUp();
            newer.awaitUp();
            older.instance("POST", "orders", "127.3.0.1", "metadata", TIMEOUTS);
            older.instance("POST", "database", "127.3.0.2", "ephemeral", "false");
            newer.instance("POST", "payments", "127.4.0.1", "metadata", TIMEOUTS);
            try (BridgeProcess bridge =
                    new BridgeProcess(folder, "run", older.address(), newer.address())) {
                bridge.awaitLine("old: 1 copies | new: 2 copies | 0 problems");
                assertThat(newer.ips("orders")).containsExactly("127.3.0.1");
                assertThat(newer.ips("database")).containsExactly("127.3.0.2");
                assertThat(older.ips("payments")).containsExactly("127.4.0.1");

                older.instance(
                        "POST", "orders", "127.3.0.1", "metadata", TIMEOUTS, "enabled", "false");
                eventually("the disabled instance to go")
                        .until(() -> newer.ips("orders").isEmpty());
                assertThat(
                                new BridgeProcess(
                                                folder,
                                                "report",
                                                older.address(),
                                                newer.address(),
                                                "--collect-for",
                                                "0")
                                        .ends(3))
                        .contains("127.3.0.1:80")
                        .doesNotContain("Blockers");
            }
        }
    }

    @Test
    void copiesSurviveTheDeathOfTheMemberThatHeardTheirHeartbeats() throws Exception {
        SuppliedNacos nacos = Registry.supplied(1).nacos();
        try (MariaDb database = MariaDb.start();
                ServerCluster servers = ClusterPlan.of(nacos.on(database), 3).prepare();
                Registry older = new Registry(servers);
                Registry newer = new Registry(ClusterPlan.of(OurCluster.kind(), 1).prepare())) {
            older.awaitUp();
            newer.awaitUp();
            List<String> members = servers.addresses();
            // the bridge uses the first member that it is given, and that one is killed
            String killedFirst = String.join(",", members.get(2), members.get(1), members.get(0));
            try (NacosClient atNew =
                            NacosClient.connect("2.5.2", List.of(newer.address()), folder);
                    NacosClient atOld = NacosClient.connect("1.4.7", members, folder);
                    BridgeProcess bridge =
                            new BridgeProcess(folder, "run", killedFirst, newer.address())) {
                for (String service : SERVICES) {
                    eventually("the registration")
                            .ignoreExceptions()
                            .untilAsserted(() -> atNew.registerEphemeral(service, "127.4.0.1", 80));
                    // servers that have just started can disagree on a service's owner
                    eventually("the registration at Nacos 1.x")
                            .ignoreExceptions()
                            .untilAsserted(() -> atOld.registerEphemeral(service, "127.3.0.1", 80));
                }
                bridge.awaitLine("old: 6 copies | new: 6 copies");
                // by now the other members would take the copies for expired
                idle(Duration.ofMinutes(3));

                servers.node(2).kill();

                await().during(Duration.ofSeconds(60))
                        .atMost(Duration.ofSeconds(70))
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> serves(older, "127.4.0.1") && serves(newer, "127.3.0.1"));
                atOld.deregisterEphemeral(SERVICES.get(0), "127.3.0.1", 80);
                eventually("a removal on which both remaining members agree")
                        .until(() -> newer.ips(SERVICES.get(0)).equals(List.of("127.4.0.1")));
            }
        }
    }

    private static boolean serves(Registry registry, String ip) throws IOException {
        for (String service : SERVICES) {
            assertThat(registry.hosts(service))
                    .as(service)
                    .anyMatch(host -> host.ip().equals(ip) && host.healthy());
        }
        return true;
    }
}
