package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An address server that answers garbage, or is gone, changes nothing and is named. */
@InSuite(Suite.SCALE_OUT_IN)
@Tag("full")
class AddressServerIT {

    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Map<String, String> INSTANCE =
            Map.of("serviceName", "kept", "ip", "127.7.0.1", "port", "80", "ephemeral", "false");

    private volatile String told = "";

    @Test
    void membersGoOnWithTheirLastListAndCanSwitchToTheirFiles() throws Exception {
        List<String> all = Addresses.free(2);
        told = String.join("\n", all);
        HttpServer addresses = addressServer();
        String url = "http://127.0.0.1:" + addresses.getAddress().getPort() + "/nacos/serverlist";
        try (ServerCluster cluster =
                        ClusterPlan.of(OurCluster.kind().setting("catamaran.members", url), 2)
                                .at(all)
                                .prepare();
                MemberApi api = new MemberApi()) {
            cluster.start();
            cluster.awaitUp();
            OurCluster.climb(all, Phase.MIRRORING);
            await().atMost(SOON)
                    .until(
                            () ->
                                    cluster.node(0)
                                            .api()
                                            .send("POST", "/v1/ns/instance", INSTANCE)
                                            .isOk());

            told = "<html>502 Bad Gateway</html>";
            awaitDoctor(all, "<html>", true);
            addresses.stop(0);
            awaitDoctor(all, "it cannot be read", true);

            assertThat(
                            cluster.node(0)
                                    .api()
                                    .send(
                                            "POST",
                                            "/v1/core/cluster/switch/lookup",
                                            Map.of("type", "file"))
                                    .text())
                    .contains("\"code\":200");
            assertThat(
                            cluster.node(1)
                                    .api()
                                    .send("PUT", "/v2/core/cluster/lookup", Map.of("type", "file"))
                                    .isOk())
                    .isTrue();
            awaitDoctor(all, "list-not-taken", false);
            for (ServerNode node : cluster.nodes()) {
                assertThat(api.status(node.address()).phase()).isEqualTo(Phase.MIRRORING);
                assertThat(node.api().get("/v1/ns/instance", INSTANCE).isOk()).isTrue();
                assertThat(node.api().get("/v1/core/cluster/simple/nodes", Map.of()).text())
                        .contains(all);
            }
        } finally {
            addresses.stop(0);
        }
    }

    private static void awaitDoctor(List<String> members, String words, boolean said) {
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(10))
                .until(
                        () -> Distribution.here().output("doctor", "--members", members.get(0)),
                        text -> text.contains(words) == said);
    }

    private HttpServer addressServer() throws IOException {
        HttpServer http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(
                "/",
                call -> {
                    try (call) {
                        call.sendResponseHeaders(200, 0);
                        call.getResponseBody().write(told.getBytes(StandardCharsets.UTF_8));
                    }
                });
        http.start();
        return http;
    }
}
