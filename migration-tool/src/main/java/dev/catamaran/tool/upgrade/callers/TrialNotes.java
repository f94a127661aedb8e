package dev.catamaran.tool.upgrade.callers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.catamaran.tool.live.nacos.replay.MetricNames;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a job's trials have found or could not compare. It is kept in the job's folder, so that the
 * summary has it even if another run ends the job.
 */
public record TrialNotes(List<String> lines) {

    /** Begins a line about a difference that is no evidence of harm. */
    public static final String DIFFERS = "Differs:   ";

    public static final String NOT_COMPARED = CheckResult.NOT_COMPARED;

    /**
     * Nacos registers many metrics at their first use, so only the real server can confirm these.
     */
    private static final String METRICS = "Metrics that the trial has not registered: ";

    private static final String SEPARATOR = "\t";
    private static final String FILE = "trial-notes.txt";

    public static TrialNotes of(Path job) throws IOException {
        Path file = job.resolve(FILE);
        return new TrialNotes(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /** Logs a trial's lines, without the notes that another server's trial has given already. */
    public static synchronized void add(Path job, List<String> lines, Consumer<String> log)
            throws IOException {
        List<String> known = of(job).lines();
        for (String line : lines) {
            if (!known.contains(line)) {
                if (!line.startsWith(METRICS)) {
                    log.accept(line);
                }
                if (isNote(line)) {
                    Files.write(job.resolve(FILE), List.of(line), CREATE, APPEND);
                }
            }
        }
    }

    public static boolean isNote(String line) {
        return Stream.of(DIFFERS, NOT_COMPARED, METRICS).anyMatch(line::startsWith);
    }

    public static String ofMetrics(List<String> lacking) {
        return METRICS + String.join(SEPARATOR, lacking);
    }

    /**
     * What was not compared, and the differences that the upgraded server confirms.
     *
     * @param metrics reads that server's page for Prometheus, which is empty if it cannot be read
     */
    public List<String> summaryLines(Supplier<String> metrics) {
        List<String> summary = new ArrayList<>(lines);
        summary.removeIf(line -> !line.startsWith(NOT_COMPARED));
        List<String> suspects =
                after(METRICS)
                        .flatMap(names -> Stream.of(names.split(SEPARATOR, -1)))
                        .distinct()
                        .toList();
        Set<String> shown = MetricNames.of(suspects.isEmpty() ? "" : metrics.get());
        List<String> gone =
                suspects.stream()
                        .filter(one -> shown.stream().noneMatch(it -> MetricNames.selects(one, it)))
                        .toList();
        if (!shown.isEmpty() && !gone.isEmpty()) {
            summary.add(
                    DIFFERS
                            + "the upgraded server has not registered the metrics %s so far."
                                    .formatted(MetricNames.describe(gone, shown)));
        }
        return summary;
    }

    /** The other differences, for the notes of the report. */
    public List<String> unconfirmed() {
        return after(DIFFERS).map("Seen only in the trial: "::concat).toList();
    }

    private Stream<String> after(String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }
}
