package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** The last release, which is built from this repository's history, once for each checkout. */
public final class ReleasedBuild {

    private static final String COMMIT = "7eb473dd";

    /** System property: a built checkout of the commit, to be used instead. */
    private static final String PROPERTY = "catamaran.it.released";

    private static final long LIMIT_MINUTES = 30;

    private ReleasedBuild() {}

    /** The released build; aborts the test in a clone that lacks the commit. */
    static Distribution get() throws IOException, InterruptedException {
        Witness.part("catamaran " + COMMIT);
        String given = System.getProperty(PROPERTY, "");
        if (!given.isEmpty()) {
            return Distribution.at(Path.of(given));
        }
        Path checkout =
                Files.createDirectories(Path.of("target/released-" + COMMIT).toAbsolutePath());
        Path built = checkout.resolve("built");
        if (!Files.exists(built)) {
            build(checkout);
            Files.createFile(built);
        }
        return Distribution.at(checkout);
    }

    /** The root of its built checkout. */
    public static Path checkout() throws IOException, InterruptedException {
        return get().root();
    }

    private static void build(Path checkout) throws IOException, InterruptedException {
        Path log = checkout.resolveSibling("released-" + COMMIT + ".log");
        // a tar file keeps the modes of the scripts, which the release's image needs
        Path tar = checkout.resolveSibling("released-" + COMMIT + ".tar");
        try {
            run(Distribution.here().root(), log, "git", "archive", "--output=" + tar, COMMIT);
        } catch (IOException e) {
            String reason =
                    "git cannot read commit %s; run git fetch --unshallow or set -D%s: %s"
                            .formatted(COMMIT, PROPERTY, e.getMessage());
            System.err.println("NOT RUN, " + reason);
            Assumptions.abort(reason);
        }
        run(checkout, log, "tar", "-xf", tar.toString());
        // not maven.test.skip: the harness depends on the test jar of legacy-raft
        String maven = System.getProperty("catamaran.maven", "mvn");
        run(
                checkout,
                log,
                maven,
                "-B",
                "-q",
                "-DskipTests",
                "-Dspotless.check.skip",
                "-Dchecks.skip",
                "package");
    }

    private static void run(Path folder, Path log, String... command)
            throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            assertThat(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES))
                    .as("%s ends in time, see %s", command[0], log)
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new IOException(command[0] + " failed: " + Files.readString(log).strip());
        }
    }
}
