package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Keeps the evidence of a failure where neither a retry nor {@code mvn clean} removes it. */
final class FailedRuns {

    /** A job's folder can hold copies of whole homes, which say nothing about a failure. */
    private static final String PACK =
            """
            archive=$1 run=$2; shift 2
            { find "$run" -maxdepth 1 -type f -print0; find "$@" -type f -size -50M -print0; } |
                tar --null -czf "$archive" -T - 2>/dev/null
            """;

    private FailedRuns() {}

    static void keep(Path run, Path logs, Path driver) throws IOException {
        String time = Instant.now().toString().replaceAll("[-:]|\\..*", "");
        Path archive =
                Files.createDirectories(Supplies.root().resolve("failed-runs"))
                        .resolve("%s-%s.tar.gz".formatted(run.getFileName(), time));
        Hosts.execute(
                new ProcessBuilder(
                        List.of(
                                "sh",
                                "-c",
                                PACK,
                                "sh",
                                "" + archive,
                                "" + run,
                                "" + logs,
                                "" + driver)));
        System.err.println("The summary and the logs of this failure are in " + archive);
    }
}
