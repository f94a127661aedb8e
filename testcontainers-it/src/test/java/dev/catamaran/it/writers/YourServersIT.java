package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ImageServer;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ReleaseImage;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerMode;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * For servers that somebody else has built: those of {@code -Dserver.image} or those that run at
 * {@code -Dserver.address}. With neither, published ones show that the suite itself works.
 */
@InSuite(value = Suite.YOUR_SERVERS, containers = true)
@Tag("full")
@Tag("control")
class YourServersIT {

    /** System property: addresses of running servers, comma separated. */
    private static final String ADDRESS = "server.address";

    private static final String WITHOUT_YOURS = "2.2.3";
    private static final List<String> CLIENTS = List.of("1.4.7", "2.2.4", "2.5.2");
    private static final Duration UP = Duration.ofMinutes(10);

    private final long seed = Long.getLong("catamaran.it.seed", new Random().nextInt(1_000_000));

    private final String given = System.getProperty(ADDRESS, "");

    @TempDir private Path folder;

    @BeforeEach
    void nameThem() {
        ImageServer.given().ifPresent(image -> Witness.part(image.title()));
        if (!given.isEmpty()) {
            Witness.part("servers at " + given);
            Witness.way("address");
        }
    }

    @Test
    void whatOneMemberAcknowledgesAllMembersAndClientsHave() throws Exception {

        if (!given.isEmpty()) {
            List<String> members = List.of(given.strip().split("\\s*,\\s*", -1));
            members.forEach(YourServersIT::assertAnswers);
            write(members);
            return;
        }
        try (ServerCluster cluster = cluster()) {
            cluster.start();
            cluster.awaitUp();
            write(cluster.addresses());
        }
    }

    private static void assertAnswers(String member) {
        assertThat(member)
                .as("-D%s takes HOST:PORT,HOST:PORT,...", ADDRESS)
                .matches("[\\w.-]+:\\d{1,5}");
        try (NacosApi api = new NacosApi(member)) {
            NacosApi.Reply reply =
                    api.get("/v1/ns/service/list", Map.of("pageNo", "1", "pageSize", "1"));
            assertThat(reply.isOk())
                    .as("%s must serve the v1 API without a login, and answers %s", member, reply)
                    .isTrue();
        } catch (IOException e) {
            throw new AssertionError(
                    member + " does not answer (" + e + "): start it, or correct -D" + ADDRESS, e);
        }
    }

    private void write(List<String> members) throws IOException {
        Witness.seed(seed);
        try (Writers writers = writers(members)) {
            try {
                for (int round = 1; round <= 5; round++) {
                    writers.judge("round " + round);
                }
            } finally {
                writers.removeOwn();
            }
        }
    }

    private Writers writers(List<String> members) throws IOException {
        List<String> services = new ArrayList<>();
        for (String member : members) {
            services.add("written-" + seed + "-" + members.indexOf(member));
        }
        return Writers.start(members, services, CLIENTS, seed, folder);
    }

    /** Wants control over the servers, so not for those that run already. */
    @Test
    void nothingThatWasAcknowledgedIsLostWhicheverMemberIsKilled() throws Exception {
        Assumptions.assumeTrue(given.isEmpty(), "servers that run are not killed");
        Witness.seed(seed);
        try (ServerCluster cluster = cluster()) {
            cluster.start();
            cluster.awaitUp();
            try (Writers writers = writers(cluster.addresses())) {
                writers.judge("the start");
                for (ServerNode node : cluster.nodes()) {
                    node.kill();
                    node.start();
                    node.awaitUp(UP);
                    writers.judge("the death of " + node);
                }
            }
        }
    }

    /** Yours; or an image made here where there can be containers; or processes. */
    private static ServerCluster cluster() throws IOException {
        RealServers.demandMode();
        if (ImageServer.given().isPresent()) {
            return ClusterPlan.of(ImageServer.given().get(), 3).prepare();
        }
        NacosServer published = RealServers.nacos(WITHOUT_YOURS);
        return ServerMode.chosen() == ServerMode.DOCKER
                ? ClusterPlan.of(ReleaseImage.of(published), 3).prepare()
                : published.cluster(3);
    }
}
