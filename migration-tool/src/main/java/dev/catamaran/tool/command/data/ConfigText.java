package dev.catamaran.tool.command.data;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.config.ConfigComparison;
import dev.catamaran.tool.config.ConfigReport;
import dev.catamaran.tool.config.Findings;
import dev.catamaran.tool.config.ItemDifference;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** What export, migrate and verify print about configs, namespaces and users. */
final class ConfigText {

    private static final int MAX_LINES = 100;

    private ConfigText() {}

    static String of(ConfigReport report) {
        StringBuilder text = new StringBuilder();
        list(text, "", report.differences(), ItemDifference::line);
        list(
                text,
                "in conflict, and left as the target has it:\n",
                report.conflicts(),
                "  "::concat);
        list(text, "not carried:\n", report.lost(), "  "::concat);
        list(text, "not taken by the target:\n", report.failures(), "  "::concat);
        text.append(notes(report.notes()));
        text.append("%-10s %s%n".formatted("source", counts(report.source())));
        String written =
                report.written() == 0
                        ? report.planned() + " needed"
                        : "%d of %d done in %.1f s"
                                .formatted(
                                        report.written(),
                                        report.planned(),
                                        report.writingMillis() / 1000.0);
        text.append("%-10s %s%n".formatted("  writes", written));
        if (report.kept() > 0) {
            text.append("%-10s %d that only the target has%n".formatted("  kept", report.kept()));
        }
        return text.toString();
    }

    static String of(ConfigComparison comparison) {
        StringBuilder text = new StringBuilder();
        Findings<ItemDifference> differences = comparison.differences();
        differences.first().forEach(difference -> text.append(difference.line()).append('\n'));
        long more = differences.count() - differences.first().size();
        if (more > 0) {
            text.append("… and ").append(more).append(" more, raise --limit\n");
        }
        return text
                + notes(comparison.notes())
                + side("A", comparison.a())
                + side("B", comparison.b());
    }

    private static String side(String name, ConfigComparison.Side side) {
        return "%s  %s, digest %s%n".formatted(name, counts(side.counts()), side.digest());
    }

    /** The count of unsupported items shows only where there are some. */
    static String counts(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .filter(count -> count.getValue() > 0 || !count.getKey().equals("unsupported"))
                .map(count -> count.getKey() + " " + count.getValue())
                .collect(joining(", "));
    }

    static String notes(List<String> notes) {
        return notes.stream().map(note -> "note: " + note + "\n").collect(joining());
    }

    private static <T> void list(
            StringBuilder text, String title, Findings<T> findings, Function<T, String> line) {
        if (findings.count() == 0) {
            return;
        }
        text.append(title);
        findings.first().stream()
                .limit(MAX_LINES)
                .forEach(one -> text.append(line.apply(one)).append('\n'));
        if (findings.count() > MAX_LINES) {
            text.append("  … and ")
                    .append(findings.count() - MAX_LINES)
                    .append(" more, see --json\n");
        }
    }
}
