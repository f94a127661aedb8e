package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.Driver;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Impact;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The few lines with which a run ends, and its report begins. */
final class RunSummary {
    private static final String OUTAGE = "no server answered for";

    /** A gap in a step's summary, which is also how the jobs of earlier releases have stored it. */
    private static final Pattern GAP =
            Pattern.compile("; (" + OUTAGE + "|[\\w ]+ waited or failed for about) (\\d{1,9}) s");

    private RunSummary() {}

    static List<String> lines(Driver.Result result, List<Event> events) {
        List<JobProgress.StepResult> done = result.progress().done();
        if (done.isEmpty()) {
            return List.of();
        }
        List<String> compared =
                done.stream()
                        .map(
                                step ->
                                        Stream.of(step.summary().split("; |\n"))
                                                .filter(
                                                        part ->
                                                                part.contains("were compared")
                                                                        || part.contains(
                                                                                "not compared"))
                                                .map(part -> part.replace(" were compared", ""))
                                                .collect(Collectors.joining("; ")))
                        .filter(text -> !text.isEmpty())
                        .toList();
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "Compared:  "
                                        + (compared.isEmpty()
                                                ? "nothing yet"
                                                : compared.get(compared.size() - 1))
                                        + ".",
                                "Clients:   " + clients(done, events),
                                "Next:      " + next(result.outcome())));
        if (result.outcome() != Driver.Outcome.UPGRADED) {
            lines.addAll(
                    0,
                    result.progress().differences().stream()
                            .map("Not kept:  %s."::formatted)
                            .toList());
        }
        return lines;
    }

    private static String clients(List<JobProgress.StepResult> done, List<Event> events) {
        Map<String, Integer> longest = new TreeMap<>();
        done.stream()
                .flatMap(step -> GAP.matcher(step.summary()).results())
                .forEach(
                        gap ->
                                longest.merge(
                                        gap.group(1), Integer.parseInt(gap.group(2)), Math::max));
        if (longest.containsKey(OUTAGE)) {
            longest.keySet().retainAll(Set.of(OUTAGE));
        }
        boolean harmed = events.stream().anyMatch(event -> event.kind() == Event.Kind.HARM);
        List<Impact> impacts =
                events.stream().flatMap(event -> Stream.ofNullable(event.impact())).toList();
        int failed = impacts.stream().mapToInt(Impact::failedProbes).sum();
        return "%s, and %s of the driver's probes failed%s.%s"
                        .formatted(
                                missed(impacts),
                                failed == 0 ? "none" : failed,
                                failed == 0 && !longest.isEmpty() ? " at a server in service" : "",
                                harmed ? " The driver saw harm." : "")
                + (longest.isEmpty()
                        ? ""
                        : longest.entrySet().stream()
                                .map(gap -> gap.getKey() + " " + gap.getValue() + " s")
                                .collect(Collectors.joining("; ", " At worst, ", ".")));
    }

    private static String missed(List<Impact> impacts) {
        long instances =
                impacts.stream()
                        .flatMap(one -> one.missedMs().keySet().stream())
                        .distinct()
                        .count();
        LongSummaryStatistics gaps =
                impacts.stream()
                        .flatMap(one -> one.missedMs().values().stream())
                        .collect(Collectors.summarizingLong(Long::longValue));
        return instances == 0
                ? "consumers missed no instance"
                : "consumers missed %d instance%s for up to %d s (%d instance-seconds)"
                        .formatted(
                                instances,
                                instances == 1 ? "" : "s",
                                Math.round(gaps.getMax() / 1000.0),
                                Math.round(gaps.getSum() / 1000.0));
    }

    private static String next(Driver.Outcome outcome) {
        return switch (outcome) {
            case UPGRADED -> "check your applications, and read \"What remains\" in the report.";
            case ROLLED_BACK -> "check your applications. The same file can begin another upgrade.";
            case RESTARTED -> "check your applications.";
            case PAUSED, UNCONFIRMED -> "go on with the job when you are ready.";
            case INTERRUPTED -> "go on with the job soon, since a server may be stopped.";
            case REFUSED, FAILED, UNDONE ->
                    "remove the cause, and go on. The logs in the job's folder have the raw"
                            + " errors.";
        };
    }
}
