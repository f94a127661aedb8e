package dev.catamaran.it.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.ServerSource;
import dev.catamaran.it.server.SuppliedNacos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The export of a stopped home equals what its server answered, for every published and supplied
 * version, standalone or in a cluster of two: the first is shut down after a snapshot, the second
 * is killed.
 */
@InSuite(Suite.RESCUE_AFTER_DIRECT_JUMP)
@Tag("full")
class StoppedHomeExportIT {

    /** A folder that keeps homes and answers, so that a later run needs no server. */
    private static final String KEPT = "catamaran.it.kept-homes";

    /** Versions to run, separated by commas; all by default. */
    private static final String ONLY = "catamaran.it.only";

    private static final String ZONE = "public##DEFAULT_GROUP@@orders/cluster/C2/metadata/zone";

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir Path temporary;

    static Stream<Arguments> servers() throws IOException {
        List<String> versions = new ArrayList<>(supplied().keySet());
        NacosServer.versions().stream().filter(v -> !versions.contains(v)).forEach(versions::add);
        // supplied versions run both ways; the published versions take turns
        Set<String> supplied = supplied().keySet();
        return versions.stream()
                .flatMap(
                        version ->
                                Stream.of(1, 2)
                                        .filter(
                                                count ->
                                                        supplied.contains(version)
                                                                || count
                                                                        == 1
                                                                                + versions.indexOf(
                                                                                                version)
                                                                                        % 2)
                                        .map(count -> Arguments.of(version, count)));
    }

    private static Map<String, SuppliedNacos> supplied() throws IOException {
        Map<String, SuppliedNacos> all = new LinkedHashMap<>();
        for (int major : List.of(1, 2)) {
            SuppliedNacos.given(major).forEach(one -> all.put(one.distribution().version(), one));
        }
        return all;
    }

    @ParameterizedTest(name = "{0}, {1} server(s)")
    @MethodSource("servers")
    void theExportEqualsTheServersAnswers(String version, int count) throws Exception {
        String only = System.getProperty(ONLY, version);
        assumeTrue(List.of(only.split(",")).contains(version), "not among -D" + ONLY);
        Path folder =
                Path.of(System.getProperty(KEPT, temporary.toString()))
                        .resolve(version + (count == 1 ? "-standalone" : "-cluster"));
        List<Path> homes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            homes.add(folder.resolve("node" + i));
        }
        if (!homes.stream().map(StoppedHomeExportIT::answersOf).allMatch(Files::exists)) {
            assertThat(folder).as("remove what an unfinished run left").doesNotExist();
            record(version, homes);
        }
        for (Path home : homes) {
            RegistryDump answered =
                    JsonMapper.shared().readValue(answersOf(home), RegistryDump.class);
            assertThat(answered.instances()).isEqualTo(SmallRegistry.INSTANCES);
            Path export = temporary.resolve(home.getFileName() + ".jsonl");
            Path output = temporary.resolve("output");
            int exit = export("--from", home.toString(), export, output);
            if (version.startsWith("1.3.")) {
                // 1.3.1 and 1.3.2 delete the files that they write, so no export can be right
                assertThat(exit).isEqualTo(3);
                assertThat(output).content().contains("export --from-live");
                assertThat(export).doesNotExist();
            } else {
                // not asked of 1.3.2, whose followers go on listing a deleted service
                assertThat(answered.services()).isEqualTo(SmallRegistry.SERVICES);
                assertThat(exit).as(Files.readString(output)).isZero();
                RegistryDump stored = answered.only(path -> !path.contains("/visible/"));
                if (version.startsWith("1.4.") && !home.equals(homes.get(0))) {
                    // Defect of Nacos 1.4: it stores a cluster's new metadata on every server, but
                    // only the server that took the write shows it before a restart.
                    assertThat(stored.fields().getOrDefault(ZONE, "east")).isEqualTo("east");
                    stored = stored.with(ZONE, "east");
                }
                assertThat(ExportDump.read(export).differencesTo(stored)).as("%s", home).isEmpty();
            }
        }
    }

    private static Path answersOf(Path home) {
        return home.resolveSibling(home.getFileName() + "-answers.json");
    }

    static int export(String option, String source, Path export, Path output) throws Exception {
        List<String> command =
                Distribution.here().tool("export", option, source, "--out", export.toString());
        Process tool =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(tool.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly();
        }
        return tool.exitValue();
    }

    private static void record(String version, List<Path> homes) throws IOException {
        SuppliedNacos supplied = supplied().get(version);
        if (supplied == null) {
            NacosServer server = RealServers.nacos(version);
            if (version.startsWith("3.")) {
                // the harness has no external database for 3.x, whose v1 API is off by default
                server =
                        server.setting("nacos.core.api.compatibility.admin.enabled", "true")
                                .setting("nacos.core.api.compatibility.console.enabled", "true")
                                .jvmOption("-DembeddedStorage=true")
                                .jvmOption("-Dderby.system.durability=test");
            } else if (homes.size() > 1) {
                server = server.withExternalDatabase();
            }
            record(server, version, homes);
        } else {
            try (MariaDb database = MariaDb.start()) {
                record(supplied.on(database), version, homes);
            }
        }
    }

    private static void record(ServerKind kind, String version, List<Path> homes)
            throws IOException {
        for (Path home : homes) {
            Files.createDirectories(home);
        }
        ClusterPlan plan = ClusterPlan.of(kind, homes.size()).onHomes(homes);
        try (ServerCluster cluster = (homes.size() == 1 ? plan.standalone() : plan).prepare()) {
            cluster.start();
            cluster.awaitUp();
            awaitFinalStack(cluster, version);
            ServerNode first = cluster.node(0);
            SmallRegistry.writeFirstPart(first.api());
            if (!version.startsWith("1.3.") && (homes.size() > 1 || !version.startsWith("1."))) {
                // the other server is left to be read from its log alone
                snapshot(first, version);
            }
            SmallRegistry.writeSecondPart(first.api());
            List<RegistryDump> answers = new ArrayList<>();
            for (ServerNode node : cluster.nodes()) {
                answers.add(settledAnswers(node, version));
            }
            shutDown(first);
            cluster.kill();
            for (int i = 0; i < homes.size(); i++) {
                JsonMapper.shared().writeValue(answersOf(homes.get(i)), answers.get(i));
            }
        }
    }

    /**
     * Lets a server run its shutdown hooks, in which 2.0 and 2.1 write upgrade.state. {@link
     * ServerNode#stop} also closes the standard input of a process, at which its launcher halts.
     */
    private static void shutDown(ServerNode node) {
        if (node.source() == ServerSource.PROCESS) {
            ProcessHandle.of(node.pid()).orElseThrow().destroy();
            await().atMost(LIMIT).until(() -> !node.isAlive());
        }
        node.stop();
    }

    /** Clusters of 1.4 and 2.0 begin on the raft of 1.x, and leave it within a minute. */
    private static void awaitFinalStack(ServerCluster cluster, String version) throws IOException {
        if (version.startsWith("2.0.")) {
            cluster.awaitUpgraded();
        }
        if (version.startsWith("1.4.") && cluster.nodes().size() > 1) {
            for (ServerNode node : cluster.nodes()) {
                await().atMost(LIMIT)
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(
                                () -> node.api().get("/v1/ns/raft/state", Map.of()).text(),
                                said -> said.contains("old raft protocol already stop"));
            }
            cluster.awaitUp();
        }
    }

    static void snapshot(ServerNode node, String version) throws IOException {
        String path = version.startsWith("3.") ? "/v3/admin/core/ops/raft" : "/v1/core/ops/raft";
        String order = "{\"command\":\"doSnapshot\",\"value\":\"%s\"}";
        int colon = node.address().lastIndexOf(':');
        int raftPort = Integer.parseInt(node.address().substring(colon + 1)) - 1000;
        String raft = node.address().substring(0, colon + 1) + raftPort;
        System.err.println(node + ", snapshot: " + node.api().post(path, order.formatted(raft)));
    }

    /** Servers apply writes a moment after they acknowledge them. */
    static RegistryDump settledAnswers(ServerNode node, String version) {
        List<RegistryDump> seen = new ArrayList<>();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(
                        () -> {
                            if (version.startsWith("2.0.")) {
                                // rebuilds the lists, which an edit spoils; see EditedInstanceIT
                                node.api().get("/v1/ns/upgrade/ops/metrics", Map.of());
                            }
                            seen.add(0, SmallRegistry.read(node.api(), version.startsWith("3.")));
                            assertThat(seen.get(0).fields())
                                    .containsEntry(SmallRegistry.LAST_WRITTEN, "7.5");
                            assertThat(seen).element(1).isEqualTo(seen.get(0));
                        });
        return seen.get(0);
    }
}
