package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.tool.members.LaunchSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A healthy real server looks healthy from outside; what is wrong with another one is named. */
@InSuite(Suite.TOOLS)
@Tag("full")
class DoctorIT {

    private static final Duration UP = Duration.ofMinutes(4);

    @TempDir Path folder;

    @Test
    void theDoctorSpeaksToAllPortsOfARealServerAndNamesAClosedHopAndAStuckReadiness()
            throws Exception {
        try (ServerCluster one = RealServers.nacos("2.0.4").standalone()) {
            ServerNode server = one.node(0);
            server.start();
            one.awaitUp();

            assertThat(Distribution.here().output("doctor", "--members", server.address()))
                    .contains(server.address())
                    .contains("logins-off")
                    .doesNotContain("port-blocked", "clock-off", "server-not-ready")
                    .doesNotContain("never-balance");
            assertThat(
                            Distribution.here()
                                    .output(
                                            "doctor",
                                            "--members",
                                            server.address(),
                                            "--to",
                                            "1.4.2"))
                    .contains("planned-hop-");

            // as an operator takes a server out of service, and forgets it
            Map<String, String> down =
                    Map.of("entry", "overriddenServerStatus", "value", "DOWN", "debug", "true");
            assertThat(server.api().send("PUT", "/v1/ns/operator/switches", down).text())
                    .isEqualTo("ok");
            awaitNamed(server, "server-not-ready", "DOWN");
        }
    }

    /** It waits for a leader of its configurations before it opens a port, and gives up. */
    @Test
    void theLogsTellOfAddressesOfThePastWhereAServerDoesNotEvenAnswer() throws Exception {
        try (ServerCluster after = moved(RealServers.nacos("2.3.2"))) {
            ServerNode server = after.node(0);
            server.start();
            await("the end of its start")
                    .atMost(UP)
                    .pollInterval(Duration.ofSeconds(5))
                    .until(
                            () ->
                                    Distribution.here()
                                            .output("explain", server.logs().toString())
                                            .contains("outage  address-changed"));
            assertThat(examined(server)).contains("member-silent").contains("catamaran explain");
        }
    }

    @Test
    void theDoctorNamesVotersOfThePast() throws Exception {
        try (ServerCluster after = moved(RealServers.nacos("2.2.3"))) {
            after.start();
            ServerNode server = after.node(0);
            awaitNamed(server, "outage  address-changed");
        }
    }

    @Test
    void theDoctorNamesOnTheStoreOf1xAMixedServiceAListThatDiffersAndHopsThatLose()
            throws Exception {
        // a member that never comes keeps them in the model of 1.x, which allows mixed services
        ClusterPlan plan =
                ClusterPlan.of(RealServers.nacos("2.0.4").as14(6), 2).alsoListing("127.0.0.1:9");
        try (ServerCluster two = plan.prepare()) {
            two.start();
            ServerNode server = two.node(0);
            register(server, "127.7.0.1", false);
            register(server, "127.7.0.2", true);
            awaitNamed(server, "services-never-balance", "mixed");
            assertThat(examined(server, "--to", "2.0.4"))
                    .contains("planned-hop-rocksdb-downgrade")
                    .doesNotContain("lists-differ", "address-changed  ");
            assertThat(examined(server, "--to", "2.2.3")).contains("planned-hop-jump-over-2.2");

            two.node(1).list(List.of(server.address(), two.node(1).address()));
            awaitNamed(server, "lists-differ");
        }
    }

    private static void register(ServerNode server, String ip, boolean ephemeral) {
        // an ephemeral one stays for ten minutes without a beat
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        "mixed",
                        "ip",
                        ip,
                        "port",
                        "80",
                        "ephemeral",
                        Boolean.toString(ephemeral),
                        "metadata",
                        "preserved.ip.delete.timeout=600000");
        await().atMost(UP)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(
                        () -> server.api().send("POST", "/v1/ns/instance", instance).text(),
                        "ok"::equals);
    }

    private static void awaitNamed(ServerNode server, String... words) {
        await().atMost(UP)
                .pollInterval(Duration.ofSeconds(10))
                .untilAsserted(
                        () -> assertThat(examined(server)).containsIgnoringWhitespaces(words));
    }

    /** A server that has run at one address, and is now to be started at another. */
    private ServerCluster moved(NacosServer server) throws Exception {
        List<Path> home = List.of(folder.resolve("moved"));
        List<String> addresses = Addresses.free(2);
        ClusterPlan plan = ClusterPlan.of(server, 1).onHomes(home);
        try (ServerCluster before = plan.at(addresses.subList(0, 1)).prepare()) {
            before.start();
            before.awaitUp();
        }
        return plan.at(addresses.subList(1, 2)).prepare();
    }

    @Test
    void theDoctorListsAConnectedClient() throws Exception {
        try (ServerCluster one = RealServers.nacos("2.2.3").standalone()) {
            ServerNode server = one.node(0);
            server.start();
            one.awaitUp();
            try (NacosClient client = NacosClient.connect("2.5.2", one.addresses(), folder)) {
                client.registerEphemeral("orders", "127.7.0.1", 80);

                assertThat(examined(server))
                        .contains("clients-connected")
                        .containsPattern("Nacos-Java-Client:\\S+: 1");
            }
        }
    }

    /** Clients need the port + 1000 at the balancer; servers reach each other without it. */
    @Test
    void theDoctorNamesAPortThatALoadBalancerDoesNotPass() throws Exception {
        try (ServerCluster one = RealServers.nacos("2.1.2").standalone();
                Balancer balancer = new Balancer()) {
            ServerNode server = one.node(0);
            server.start();
            one.awaitUp();
            String before = Addresses.free(1).get(0);
            int port = port(before);
            balancer.pass(port, port(server.address()));

            assertThat(Distribution.here().output("doctor", "--members", before))
                    .containsOnlyOnce("port-blocked")
                    .contains("port " + (port + 1000) + " cannot be spoken to");
        }
    }

    /** Servers from 2.2.1 on are delivered without one; this is what old settings bring along. */
    @Test
    void theDoctorNamesAnIdentityThatEverybodyKnows() throws Exception {
        String secret = Base64.getEncoder().encodeToString(new byte[32]);
        NacosServer known =
                RealServers.nacos("2.2.3")
                        .wantingLogin(secret, 60)
                        .setting("nacos.core.auth.server.identity.key", "serverIdentity")
                        .setting("nacos.core.auth.server.identity.value", "security");
        RealServers.demand(known);
        try (ServerCluster one = known.heap(320).standalone()) {
            one.node(0).start();
            one.awaitUp();

            assertThat(examined(one.node(0))).contains("default-identity", "behind-a-login");
        }
    }

    @Test
    void theDoctorNamesAClockThatIsOff() throws Exception {
        Optional<Path> library = clockLibrary();
        assumeTrue(
                Boolean.getBoolean("require.programs") || library.isPresent(),
                "the package faketime is not installed");
        LaunchSpec right = Distribution.here().server();
        Path java =
                Files.writeString(
                        folder.resolve("java-ahead"),
                        "#!/bin/sh\nexec env FAKETIME=+90s FAKETIME_DONT_FAKE_MONOTONIC=1"
                                + " LD_PRELOAD=%s %s \"$@\"\n"
                                        .formatted(library.get(), right.java()));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        LaunchSpec ahead =
                new LaunchSpec(
                        java.toString(), right.jvmOptions(), right.classPath(), right.mainClass());
        ServerKind member = new CatamaranServer(ahead, List.of());
        try (ServerCluster one = ClusterPlan.of(member, 1).standalone().prepare()) {
            one.node(0).start();
            one.node(0).awaitUp(UP);

            assertThat(examined(one.node(0)))
                    .contains("clock-off")
                    .containsPattern("its clock is (89|90|91) s ahead of the others");
        }
    }

    private static Optional<Path> clockLibrary() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(folder -> folder.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static String examined(ServerNode node, String... more) throws Exception {
        List<String> words = new ArrayList<>(List.of("doctor", "--members", node.address()));
        words.addAll(List.of(more));
        return Distribution.here().output(words.toArray(String[]::new));
    }
}
