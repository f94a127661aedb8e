package dev.catamaran.tool.warmup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.live.admin.MemberApi;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.members.PortAllocator;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Records which classes a member loads at its start, and has the JVM archive them. */
public final class WarmUp {

    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private WarmUp() {}

    /**
     * Replaces {@code archive} in one step, so that running members keep the old one.
     *
     * @throws IOException if the trial member does not start, or the JVM cannot make archives
     */
    public static void write(LaunchSpec launch, Path archive, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("catamaran-warm-up");
        Path next = archive.resolveSibling(scratch.getFileName() + ".jsa");
        try {
            Path classes = scratch.resolve("classes.txt");
            progress.accept("starting a trial member on 127.0.0.1");
            recordClasses(launch, scratch, classes);
            progress.accept("archiving its classes");
            dump(launch, classes, next);
            Files.move(next, archive, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
            HomeCopy.remove(scratch);
        }
    }

    private static void recordClasses(LaunchSpec launch, Path scratch, Path classes)
            throws IOException {
        // an empty environment, as this node's variables would lead the member into its cluster
        List<String> words = new ArrayList<>(List.of("-i", "LC_ALL=C.UTF-8", launch.java()));
        words.addAll(launch.jvmOptions());
        words.add("-XX:DumpLoadedClassList=" + classes);
        LaunchSpec recording = new LaunchSpec("env", words, launch.classPath(), launch.mainClass());
        try (LocalCluster cluster =
                        LocalCluster.prepare(
                                recording, scratch, PortAllocator.choose(1), List.of());
                MemberApi api = new MemberApi()) {
            MemberProcess member = cluster.members().get(0);
            member.start();
            awaitReady(member, api);
        }
        // the member may have been killed in the middle of a line
        String list = Files.readString(classes, ISO_8859_1);
        Files.writeString(classes, list.substring(0, list.lastIndexOf('\n') + 1), ISO_8859_1);
    }

    private static void awaitReady(MemberProcess member, MemberApi api) throws IOException {
        RetryPolicy<Object> untilReady =
                RetryPolicy.builder()
                        .handleIf(failure -> member.isAlive())
                        .withDelay(Duration.ofMillis(200))
                        .withMaxRetries(-1)
                        .withMaxDuration(START_LIMIT)
                        .build();
        try {
            Failsafe.with(untilReady)
                    .run(
                            () -> {
                                if (!api.status(member.address()).ready()) {
                                    throw new IOException("not ready");
                                }
                            });
        } catch (FailsafeException notReady) {
            throw new IOException(
                    "the trial member did not get ready; it printed:\n" + member.lastLines(),
                    notReady);
        }
    }

    private static void dump(LaunchSpec launch, Path classes, Path archive)
            throws IOException, InterruptedException {
        Path log = classes.resolveSibling("dump.log");
        Process java =
                new ProcessBuilder(
                                launch.java(),
                                "-Xshare:dump",
                                "-XX:+UseSerialGC",
                                "-XX:SharedClassListFile=" + classes,
                                "-XX:SharedArchiveFile=" + archive,
                                "-cp",
                                launch.classPath())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            if (java.waitFor() != 0 || !Files.exists(archive)) {
                List<String> lines = Files.readAllLines(log, ISO_8859_1);
                throw new IOException(
                        "this Java made no class data archive; members run without one. It printed:"
                                + " "
                                + String.join(
                                        "\n",
                                        lines.subList(
                                                Math.max(0, lines.size() - 5), lines.size())));
            }
        } finally {
            java.destroyForcibly();
        }
    }
}
