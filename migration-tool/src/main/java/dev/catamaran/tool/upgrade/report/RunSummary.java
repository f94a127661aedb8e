package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.restart.Outage;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Impact;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The few lines with which a run ends, and its report begins. */
public final class RunSummary {
    private static final String OUTAGE = "no server answered for";

    /** A gap in a step's summary, which is also how the jobs of earlier releases have stored it. */
    private static final Pattern GAP =
            Pattern.compile(
                    "; ("
                            + OUTAGE
                            + "|[\\w ]+ waited or failed for about) (\\d{1,9}) s( at most)?");

    private static final Pattern PAUSE =
            Pattern.compile("authentication was disabled for at most \\d+ s");

    private static final String NEXT = "Next:      ";

    private RunSummary() {}

    /** The summary of a job after which its route has stopped, so that a cleanup is not next. */
    public static List<String> beforeNextJob(List<String> summary, String target) {
        String next =
                "the job to %s has not begun. Read the report, and run the command again."
                        .formatted(target);
        return summary.stream().map(line -> line.startsWith(NEXT) ? NEXT + next : line).toList();
    }

    static List<String> lines(
            Driver.Result result, int servers, List<Event> events, List<String> platformLines) {
        List<JobProgress.StepResult> done = result.progress().done();
        if ((done.isEmpty() && result.progress().failures().isEmpty())
                || result.outcome() == Driver.Outcome.REFUSED) {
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
                                "Outage:    " + outage(result, servers) + ".",
                                "Gaps:      " + gaps(events),
                                "Missing:   " + missing(events) + ".",
                                NEXT + next(result)));
        done.stream()
                .flatMap(step -> PAUSE.matcher(step.summary()).results())
                .forEach(pause -> lines.add(lines.size() - 1, "Security:  " + pause.group() + "."));
        Map<Boolean, List<String>> forUsers =
                platformLines.stream()
                        .collect(Collectors.partitioningBy(UserVisibleChanges::isLine));
        lines.addAll(lines.size() - 1, forUsers.getOrDefault(false, List.of()));
        lines.addAll(0, forUsers.getOrDefault(true, List.of()));
        events.stream()
                .filter(event -> event.kind() == Event.Kind.TO_DO)
                .map(event -> "To do:     " + event.text())
                .distinct()
                .forEach(line -> lines.add(lines.size() - 1, line));
        if (result.outcome() != Driver.Outcome.UPGRADED) {
            lines.addAll(
                    0,
                    result.progress().differences().stream()
                            .map("Not kept:  %s."::formatted)
                            .toList());
        }
        return lines;
    }

    /** The planned time without any server, or else the longest that writes were held up. */
    private static String outage(Driver.Result result, int servers) {
        JobProgress job = result.progress();
        if (Outage.isOpen(job) && !job.failures().isEmpty()) {
            long endedMs = job.failures().get(job.failures().size() - 1).endedMs();
            return "no server has served for %d s, and none does now"
                    .formatted(Outage.seconds(job, endedMs));
        } else if (!result.down().isEmpty() && result.down().size() == servers) {
            return "no server answers now";
        }
        List<JobProgress.StepResult> steps =
                Stream.concat(job.done().stream(), job.failures().stream()).toList();
        Map<String, Integer> longest = longestGaps(steps.stream());
        if (longest.containsKey(OUTAGE)) {
            int worst = longest.get(OUTAGE);
            int planned = longestGaps(job.done().stream()).getOrDefault(OUTAGE, worst);
            long restarts =
                    job.done().stream().filter(step -> step.summary().contains(OUTAGE)).count();
            String when =
                    restarts > 1
                            ? "the longest of %d planned restarts".formatted(restarts)
                            : "the planned restart";
            boolean isBound =
                    steps.stream()
                            .flatMap(step -> GAP.matcher(step.summary()).results())
                            .anyMatch(gap -> gap.group(3) != null);
            int failed = longestGaps(job.failures().stream()).getOrDefault(OUTAGE, planned);
            return "%s %d s%s, during %s"
                            .formatted(OUTAGE, planned, isBound ? " at most" : "", when)
                    + (failed == planned
                            ? ""
                            : ", and for %d s in an attempt that stopped".formatted(failed));
        }
        return longest.isEmpty()
                ? "none"
                : longest.entrySet().stream()
                        .map(gap -> gap.getKey() + " " + gap.getValue() + " s")
                        .collect(Collectors.joining("; ", "none. At worst, ", ""));
    }

    private static Map<String, Integer> longestGaps(Stream<JobProgress.StepResult> steps) {
        Map<String, Integer> longest = new TreeMap<>();
        steps.flatMap(step -> GAP.matcher(step.summary()).results())
                .forEach(
                        gap ->
                                longest.merge(
                                        gap.group(1), Integer.parseInt(gap.group(2)), Math::max));
        return longest;
    }

    /** What the watcher saw at servers that admitted clients. A consumer may have seen less. */
    private static String gaps(List<Event> events) {
        List<Impact> impacts =
                events.stream().flatMap(event -> Stream.ofNullable(event.impact())).toList();
        int failed = impacts.stream().mapToInt(Impact::failedProbes).sum();
        boolean harmed = events.stream().anyMatch(event -> event.kind() == Event.Kind.HARM);
        // the watcher excuses what is missing until the clients have reconnected
        boolean hadOutage =
                events.stream().anyMatch(event -> event.kind() == Event.Kind.OUTAGE_ENDED);
        return "%sservers in service lacked %s, and %s of the driver's probes failed there.%s"
                .formatted(
                        hadOutage ? "once the clients had reconnected, " : "",
                        lacked(impacts),
                        failed == 0 ? "none" : failed,
                        harmed
                                ? " The driver saw harm."
                                : failed > 0 ? " That is within its limits." : "");
    }

    private static String missing(List<Event> events) {
        return events.stream()
                .filter(event -> event.kind() == Event.Kind.MISSING)
                .map(
                        event ->
                                event.text().isEmpty()
                                        ? "every instance is back, or was redeployed"
                                        : event.text())
                .reduce("the instances have not been compared yet", (earlier, later) -> later);
    }

    private static String lacked(List<Impact> impacts) {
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
                ? "no instance"
                : "%d instance%s for up to %d s (%d instance-seconds)"
                        .formatted(
                                instances,
                                instances == 1 ? "" : "s",
                                Math.round(gaps.getMax() / 1000.0),
                                Math.round(gaps.getSum() / 1000.0));
    }

    private static String next(Driver.Result result) {
        return switch (result.outcome()) {
            case UPGRADED ->
                    "check your applications. Later, catamaran upgrade cleanup removes what the"
                            + " job has left.";
            case ROLLED_BACK -> "check your applications. The same file can begin another upgrade.";
            case RESTARTED, SECURED -> "check your applications.";
            case PAUSED, UNCONFIRMED -> "resume the job when you are ready.";
            case INTERRUPTED ->
                    result.down().isEmpty() && !Outage.isOpen(result.progress())
                            ? "resume the job when you are ready."
                            : "resume the job now.";
            case REFUSED, FAILED, UNDONE ->
                    "remove the cause, and resume the job. The logs in the job's folder have the"
                            + " raw errors.";
        };
    }
}
