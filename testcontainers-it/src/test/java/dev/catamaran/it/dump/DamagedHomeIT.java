package dev.catamaran.it.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * The JRaft data of a real server is damaged as disks and operators damage it. No verb may take
 * what is left for the whole.
 */
@InSuite(Suite.TOOLS)
@Tag("full")
class DamagedHomeIT {
    private static final String GROUP = "data/protocol/raft/naming_persistent_service_v2";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private enum Damage {
        FLIPPED_BIT_IN_THE_LOG,
        FLIPPED_BIT_IN_THE_SNAPSHOT,
        SNAPSHOT_CUT_SHORT,
        SNAPSHOT_FILE_DELETED,
        LOG_DELETED,
        VOTE_CUT_SHORT;

        void doTo(Path home) throws IOException {
            Path group = home.resolve(GROUP);
            switch (this) {
                case FLIPPED_BIT_IN_THE_LOG -> flipBit(largest(group.resolve("log"), ".log"));
                case FLIPPED_BIT_IN_THE_SNAPSHOT -> flipBit(largest(group, ".zip"));
                case SNAPSHOT_CUT_SHORT -> halve(largest(group, ".zip"));
                case SNAPSHOT_FILE_DELETED -> Files.delete(largest(group, ".zip"));
                case LOG_DELETED -> FileSystemUtils.deleteRecursively(group.resolve("log"));
                case VOTE_CUT_SHORT -> halve(largest(group.resolve("meta-data"), "raft_meta"));
            }
        }
    }

    private record Verb(int exitCode, String output) {}

    @TempDir Path folder;

    @Test
    void inspectNamesTheDamageExportHidesNoLossAndDoctorNamesTheServer() throws Exception {
        NacosServer nacos = RealServers.nacos("2.5.0").withExternalDatabase();
        try (ServerCluster cluster = ClusterPlan.of(nacos, 3).prepare()) {
            cluster.start();
            cluster.awaitUp();
            ServerNode node = cluster.node(0);
            SmallRegistry.writeFirstPart(node.api());
            StoppedHomeExportIT.snapshot(node, "2.5.0");
            SmallRegistry.writeSecondPart(node.api());
            RegistryDump answered = StoppedHomeExportIT.settledAnswers(node, "2.5.0");
            RegistryDump stored = answered.only(path -> !path.contains("/visible/"));
            node.kill();
            Verb sound = run("inspect", node.home().toString());
            assertThat(sound.exitCode()).as(sound.output()).isZero();

            SoftAssertions softly = new SoftAssertions();
            for (Damage damage : Damage.values()) {
                Path home = folder.resolve(damage.name());
                for (String part : List.of("conf", "data")) {
                    FileSystemUtils.copyRecursively(node.home().resolve(part), home.resolve(part));
                }
                damage.doTo(home);
                examine(softly, home, stored);
            }

            Damage.FLIPPED_BIT_IN_THE_SNAPSHOT.doTo(node.home());
            node.start();
            await("the damaged server to answer or give up")
                    .atMost(LIMIT)
                    .ignoreExceptions()
                    .until(
                            () ->
                                    hasGivenUp(node)
                                            || node.api()
                                                    .get("/v1/ns/operator/metrics", Map.of())
                                                    .isOk());
            Verb doctor = run("doctor", "--members", cluster.node(1).address());
            softly.assertThat(doctor.exitCode()).as(doctor.output()).isEqualTo(3);
            softly.assertThat(doctor.output()).contains(node.address());
            Path live = folder.resolve("live.jsonl");
            Verb export =
                    run("export", "--from-live", "http://" + node.address(), "--out", "" + live);
            assertWholeOrRefused(softly, export, live, stored);
            softly.assertAll();
        }
    }

    /** The process of a Nacos server that failed to start does not always end. */
    private static boolean hasGivenUp(ServerNode node) throws IOException {
        return !node.isAlive()
                || Files.readString(node.logs().resolve("console.log"))
                        .contains("Nacos failed to start");
    }

    private void examine(SoftAssertions softly, Path home, RegistryDump stored) throws Exception {
        Verb inspect = run("inspect", home.toString());
        softly.assertThat(inspect.exitCode()).as(inspect.output()).isEqualTo(1);
        softly.assertThat(inspect.output()).contains("! ").doesNotContain("\tat ");

        Path file = folder.resolve(home.getFileName() + ".jsonl");
        Verb export = run("export", "--from", home.toString(), "--out", file.toString());
        assertWholeOrRefused(softly, export, file, stored);
    }

    private static void assertWholeOrRefused(
            SoftAssertions softly, Verb export, Path file, RegistryDump stored) throws IOException {
        if (export.exitCode() == 0) {
            softly.assertThat(ExportDump.read(file).differencesTo(stored)).as("%s", file).isEmpty();
        } else {
            softly.assertThat(export.exitCode()).as(export.output()).isIn(1, 3);
            softly.assertThat(export.output()).isNotBlank().doesNotContain("\tat ");
        }
    }

    private Verb run(String... arguments) throws Exception {
        Path output = Files.createTempFile(folder, arguments[0], ".txt");
        Process tool =
                new ProcessBuilder(Distribution.here().tool(arguments))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(tool.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly();
        }
        String text = String.join(" ", arguments) + "\n" + Files.readString(output);
        System.out.println(text);
        return new Verb(tool.exitValue(), text);
    }

    private static Path largest(Path tree, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    private static void halve(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    }
}
