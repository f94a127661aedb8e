package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control of a dead host's instance that is listed for over 31 s. Nacos 2.x waits 5 s for each
 * silent connection that it probes, and meanwhile checks no other. Catamaran takes no part.
 */
@InSuite(Suite.BASELINES)
@Tag("full")
@Tag("control")
class SilentConnectionIT {

    /** One every half second, so that one just misses a check. */
    private static final int CONNECTIONS = 24;

    private static final String SERVICE = "silent";

    @Test
    void nacosListsTheInstanceOfASilentConnectionForOver31Seconds() throws Exception {
        List<GrpcConnection> connections = new ArrayList<>();
        try (ServerCluster cluster = RealServers.nacos("2.5.0").standalone()) {
            ServerNode server = cluster.node(0);
            server.start();
            server.awaitUp(Duration.ofMinutes(4));
            Map<String, Instant> silentSince = new HashMap<>();
            for (int i = 1; i <= CONNECTIONS; i++) {
                // it sends no health checks, and answers no probe
                GrpcConnection connection = new GrpcConnection(server.address(), "naming");
                connections.add(connection);
                register(connection, "127.9.2." + i);
                silentSince.put("127.9.2." + i, Instant.now());
                LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
            }

            Map<String, Duration> listedFor = new HashMap<>();
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> !recordListed(server, silentSince, listedFor));

            assertThat(listedFor).hasSize(CONNECTIONS);
            Duration longest = Collections.max(listedFor.values());
            System.out.printf("a silent instance was listed for %d ms%n", longest.toMillis());
            assertThat(longest).isGreaterThan(Duration.ofSeconds(31));
        } finally {
            connections.forEach(GrpcConnection::close);
        }
    }

    private static void register(GrpcConnection connection, String ip) {
        Map<String, ?> request =
                Map.of(
                        "type", "registerInstance",
                        "namespace", "public",
                        "groupName", "DEFAULT_GROUP",
                        "serviceName", SERVICE,
                        "instance", Map.of("ip", ip, "port", 9));
        assertThat(connection.send("InstanceRequest", request, Map.of())).isEqualTo(200);
    }

    /** Updates for how long each instance has been listed, and returns whether any still is. */
    private static boolean recordListed(
            ServerNode server, Map<String, Instant> silentSince, Map<String, Duration> listedFor)
            throws IOException {
        Instant now = Instant.now();
        String list =
                server.api().get("/v1/ns/instance/list", Map.of("serviceName", SERVICE)).text();
        List<String> listed =
                silentSince.keySet().stream().filter(ip -> list.contains('"' + ip + '"')).toList();
        listed.forEach(ip -> listedFor.put(ip, Duration.between(silentSince.get(ip), now)));
        return !listed.isEmpty();
    }
}
