package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.release.UnpackedRelease;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.Seat;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Start time and resident memory of three members and of three Nacos servers, as each is shipped.
 */
@InSuite(Suite.FIGURES)
@Tag("figures")
class StartupFiguresIT {

    private static final int SERVICES = 1_000;
    private static final int INSTANCES = 30_000;
    private static final int CONNECTIONS = 12;
    private static final Duration IDLE = Duration.ofSeconds(15);
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** The heap that the official image gives to a server. */
    private static final List<String> NACOS_FLAGS =
            List.of(
                    "-Xms1g",
                    "-Xmx1g",
                    "-Xmn512m",
                    "-XX:MetaspaceSize=128m",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
                    "--add-opens=java.base/java.util=ALL-UNNAMED");

    private final EphemeralRequests requests = EphemeralRequests.lastingOnSharedAddresses(SERVICES);

    @TempDir Path folder;

    private record Figures(double readySeconds, double idleMb, double loadedMb) {}

    @Test
    void besideNacos() throws Exception {
        List<SuppliedNacos> supplied = SuppliedNacos.given(2);
        assumeFalse(supplied.isEmpty(), "name a Nacos 2.x with -D" + SuppliedNacos.property(2));
        UnpackedRelease release = UnpackedRelease.in(folder);
        assertThat(release.verb("warm-up").inheritIO().start().waitFor()).isZero();

        Figures members =
                measure(
                        OurCluster.kind(),
                        node ->
                                release.verb(
                                        "serve",
                                        "--home",
                                        node.home().toString(),
                                        "--address",
                                        node.address()));
        Figures nacos;
        try (MariaDb database = MariaDb.start()) {
            nacos = measure(supplied.get(0).on(database), node -> nacos(supplied.get(0), node));
        }

        System.err.printf(
                "FIGURE members / Nacos: ready %.2f, resident when idle %.2f, with %,d instances"
                        + " %.2f%n",
                members.readySeconds() / nacos.readySeconds(),
                members.idleMb() / nacos.idleMb(),
                INSTANCES,
                members.loadedMb() / nacos.loadedMb());
    }

    private static ProcessBuilder nacos(SuppliedNacos nacos, ServerNode node) {
        List<String> command = new ArrayList<>(List.of(nacos.java().toString()));
        command.addAll(NACOS_FLAGS);
        command.addAll(
                List.of(
                        "-Duser.home=" + node.home(),
                        "-Dnacos.home=" + node.home(),
                        "-Dnacos.server.ip=" + node.address().replaceFirst(":\\d+$", ""),
                        "-jar",
                        nacos.distribution().jar().toString(),
                        "--spring.config.additional-location=file:" + node.home() + "/conf/"));
        return new ProcessBuilder(command).directory(node.home().toFile());
    }

    /** The harness writes the homes, but would start the servers with flags that suit tests. */
    private Figures measure(ServerKind kind, Function<ServerNode, ProcessBuilder> command)
            throws Exception {
        List<Process> servers = new ArrayList<>();
        try (ServerCluster cluster = ClusterPlan.of(kind, 3).prepare()) {
            try {
                for (ServerNode node : cluster.nodes()) {
                    kind.prepare(new Seat(node.home(), node.address(), node.members()));
                    Path conf = Files.createDirectories(node.home().resolve("conf"));
                    Files.write(conf.resolve("cluster.conf"), cluster.addresses());
                }
                long begun = System.nanoTime();
                for (ServerNode node : cluster.nodes()) {
                    servers.add(
                            command.apply(node)
                                    .redirectErrorStream(true)
                                    .redirectOutput(node.home().resolve("console.log").toFile())
                                    .start());
                }
                cluster.nodes().forEach(StartupFiguresIT::awaitWrite);
                double readySeconds = (System.nanoTime() - begun) / 1e9;
                double idleMb = residentMbAfterRest(servers);
                System.err.printf(
                        "%s is ready after %.1f s, with %.0f MB%n",
                        kind.title(), readySeconds, idleMb);
                register(cluster.addresses());
                Figures figures = new Figures(readySeconds, idleMb, residentMbAfterRest(servers));
                System.err.println("FIGURE " + kind.title() + ": " + figures);
                return figures;
            } finally {
                for (Process server : servers) {
                    server.destroyForcibly().waitFor();
                }
            }
        }
    }

    /** Ready means the same for both: the server has acknowledged a persistent registration. */
    private static void awaitWrite(ServerNode node) {
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        "first",
                        "ip",
                        "127.0.0.9",
                        "port",
                        "1",
                        "ephemeral",
                        "false");
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(
                        () -> node.api().send("POST", "/v1/ns/instance", instance).text(),
                        "ok"::equals);
    }

    private void register(List<String> addresses) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            int first = i;
            threads.add(new Thread(() -> register(addresses.get(first % addresses.size()), first)));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        for (String address : addresses) {
            try (LoadConnection connection = new LoadConnection(address)) {
                for (int service = 0; service < SERVICES; service++) {
                    int next = service;
                    await().atMost(LIMIT)
                            .pollInSameThread()
                            .pollDelay(Duration.ZERO)
                            .until(
                                    () -> requests.countHealthy(connection, next),
                                    Optional.of(INSTANCES / SERVICES)::equals);
                }
            }
        }
    }

    private void register(String address, int first) {
        try (LoadConnection connection = new LoadConnection(address)) {
            for (int instance = first; instance < INSTANCES; instance += CONNECTIONS) {
                int next = instance;
                await().atMost(LIMIT)
                        .pollInSameThread()
                        .pollDelay(Duration.ZERO)
                        .until(() -> requests.register(connection, next, 1));
            }
        }
    }

    /** The mean over the servers. */
    private static double residentMbAfterRest(List<Process> servers) throws IOException {
        await().pollDelay(IDLE)
                .atMost(LIMIT)
                .until(() -> servers.stream().allMatch(Process::isAlive));
        long kib = 0;
        for (Process server : servers) {
            String status =
                    Files.readString(Path.of("/proc", Long.toString(server.pid()), "status"));
            kib += Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
        }
        return kib * 1024 / 1e6 / servers.size();
    }
}
