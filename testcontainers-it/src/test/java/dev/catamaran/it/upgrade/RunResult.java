package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

/**
 * One line of {@code docs/results.csv}, from which the build generates the manual's figures. Lost
 * writes and the verdict cover the whole run. The other figures cover its last upgrade or restart,
 * and so leave out the faults that a test causes before and after it.
 */
final class RunResult {
    private long from;
    private long until = Long.MAX_VALUE;
    private String plainOutage = "";
    private final long beganMs = System.currentTimeMillis();
    private long setUpMs = beganMs;

    /** The servers and the applications run. */
    void isSetUp() {
        setUpMs = System.currentTimeMillis();
    }

    /** The upgrade or restart ran between these times. */
    void measured(long from, long until) {
        this.from = from;
        this.until = until;
    }

    void plainOutage(double seconds) {
        plainOutage = decimal(seconds);
    }

    String line(Scenario row, String commit, String verdict, boolean onlyC1, Figures whole) {
        Figures period = whole.since(from).before(until);
        double missed =
                Math.max(
                        period.instanceSecondsMissing(),
                        period.instanceSecondsMissing(Kind.GRPC_SAMPLE));
        List<Object> cells =
                List.of(
                        row.id(),
                        commit,
                        verdict,
                        onlyC1 ? "c1" : "",
                        whole.all(Kind.PERSISTENT_WRITE).stream().filter(Observation::ok).count(),
                        whole.lostWrites().size(),
                        decimal(missed),
                        period.problems(Kind.LISTED_TWICE).size(),
                        period.all(Kind.CONFIG_READ).size(),
                        period.failed(Kind.CONFIG_READ).size(),
                        period.failedCalls().size(),
                        decimal(period.slowestCallMs() / 1000.0),
                        decimal(period.longestWriteOutageSeconds()),
                        plainOutage,
                        until == Long.MAX_VALUE ? "" : decimal((until - from) / 60_000.0),
                        row.from() + " to " + row.last(),
                        decimal((setUpMs - beganMs) / 60_000.0),
                        decimal((System.currentTimeMillis() - beganMs) / 60_000.0));
        return String.join(",", cells.stream().map(Object::toString).toList());
    }

    /** The newest run is the last line. */
    static void save(Path file, String line) throws IOException {
        Files.write(file, List.of(line), StandardOpenOption.APPEND);
    }

    /** The commit under test, with a plus if the checkout has other changes than results. */
    static String commit() throws IOException {
        String script =
                "git rev-parse --short=8 HEAD && { git diff --quiet HEAD -- ':!docs' || echo +; }";
        String local =
                Hosts.execute(
                        new ProcessBuilder("sh", "-c", script + " || true")
                                .directory(Supplies.root().toFile()));
        return System.getProperty("catamaran.it.commit", local.replaceAll("\\s", ""));
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
