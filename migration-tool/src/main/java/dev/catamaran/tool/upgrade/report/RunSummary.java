package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.Driver;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.watch.Event;
import java.util.List;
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
        return List.of(
                "Compared:  "
                        + (compared.isEmpty() ? "nothing yet" : compared.get(compared.size() - 1))
                        + ".",
                "Clients:   " + clients(done, events),
                "Next:      " + next(result.outcome()));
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
        long brief =
                events.stream().filter(event -> event.kind() == Event.Kind.DISTURBANCE).count();
        return "the driver's probes saw %s and %d brief disturbance%s."
                        .formatted(harmed ? "harm" : "no harm", brief, brief == 1 ? "" : "s")
                + (longest.isEmpty()
                        ? ""
                        : longest.entrySet().stream()
                                .map(gap -> gap.getKey() + " " + gap.getValue() + " s")
                                .collect(Collectors.joining("; ", " At worst, ", ".")));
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
