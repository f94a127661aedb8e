package dev.catamaran.it.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What both pages say in the same words. */
final class Words {

    private Words() {}

    static String of(Trial.Result result) {
        return result.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** For example {@code 45 s} or {@code 7 min}. */
    static String time(long seconds) {
        return seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
    }

    static String summary(Matrix matrix) {
        List<String> builds = matrix.trials().stream().map(Trial::build).distinct().toList();
        return "%d tests: %d passed, %d failed, %d not run%s"
                .formatted(
                        matrix.trials().size(),
                        matrix.of(Trial.Result.PASSED).size(),
                        matrix.of(Trial.Result.FAILED).size(),
                        matrix.of(Trial.Result.NOT_RUN).size(),
                        builds.size() > 1
                                ? ", on " + builds.size() + " builds"
                                : builds.stream()
                                        .map(build -> ", on " + build)
                                        .findAny()
                                        .orElse(""));
    }

    /** What took part in a trial, in which way and from which seeds. */
    static String seen(Trial trial) {
        Seen seen = trial.seen();
        StringBuilder text = new StringBuilder(String.join(", ", seen.parts()));
        if (!seen.ways().isEmpty()) {
            text.append(" (").append(String.join(", ", seen.ways())).append(')');
        }
        if (!seen.seeds().isEmpty()) {
            text.append(seen.seeds().size() == 1 ? "; seed " : "; seeds ").append(join(seen));
        }
        return text.toString();
    }

    private static String join(Seen seen) {
        List<Long> seeds = seen.seeds();
        return seeds.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Markup that tells how to run a suite. */
    static String notInThisRun(Suite suite) {
        String command =
                suite == Suite.FIGURES ? "mvn -B verify -Pfigures" : "mvn -B verify -Pfull";
        return "not in this run; <code>%s</code> has it".formatted(command);
    }

    /** A line for each suite: what it has shown, and with whom. */
    static String covered(Matrix matrix) {
        StringBuilder text = new StringBuilder();
        for (Suite suite : Suite.values()) {
            Matrix.Cell all = new Matrix.Cell(matrix.of(suite));
            String with =
                    matrix.columns().stream()
                            .filter(column -> !matrix.cell(suite, column).isEmpty())
                            .collect(Collectors.joining(", "));
            text.append(
                    "%n  %-30s%s"
                            .formatted(
                                    suite.title(),
                                    all.isEmpty()
                                            ? "not in this run"
                                            : all.text() + " (" + with + ")"));
        }
        return text.toString();
    }
}
