package dev.catamaran.tool.upgrade.report;

import static dev.catamaran.tool.model.Html.escape;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A job as one HTML page that needs nothing from elsewhere.
 *
 * @param leftBehind what the platform has put on the nodes
 * @param platformLines what the platform adds to the summary
 */
public record UpgradeReport(
        String job,
        List<String> nodes,
        Driver.Result result,
        List<Event> events,
        List<String> leftBehind,
        List<String> platformLines) {

    private static final String STYLE =
            """
            body{font:15px/1.5 system-ui,sans-serif;margin:2em auto;max-width:70em;padding:0 1em;
            color:#1d2733;background:#fff}
            h1{font-size:1.5em;margin:0}h2{font-size:1.1em;margin:1.6em 0 .4em}
            .verdict{padding:.7em 1em;border-radius:6px;border-left:6px solid #e8a33d;
            background:#fdf3dd;white-space:pre-wrap;overflow-wrap:anywhere}
            .good{background:#dff3e4;border-color:#2f9e54}.bad{background:#fbe3e1;border-color:#c9372c}
            .table{overflow-x:auto}table{border-collapse:collapse;width:100%}
            th,td{padding:.3em .6em;border-bottom:1px solid #e3e8ee;text-align:left;
            vertical-align:top;white-space:nowrap}
            td:last-child{white-space:pre-wrap;min-width:20em}th{background:#f5f7fa}
            .note{color:#5a6675}.harm td,.stop td{background:#fbe3e1}
            .disturbance td,.undo td{background:#fdf3dd}.pending td{color:#5a6675}
            svg{width:100%;height:auto;font-size:12px}.lanes{min-width:50em;margin-top:1em}
            summary{cursor:pointer;font-weight:600;margin:.8em 0}li,dd{overflow-wrap:anywhere}
            dl{display:grid;grid-template-columns:auto 1fr;gap:.3em 1em}dt{font-weight:600}dd{margin:0}
            """;

    /** A row of the timeline; its kind is a style class. */
    private record Row(long atMs, String kind, String what, String node, String took, String text) {
        static Row of(StepResult step, String kind, String what, String text) {
            String took = Duration.ofMillis(step.endedMs() - step.beganMs()).toSeconds() + " s";
            return new Row(step.beganMs(), kind, what, step.node(), took, text);
        }
    }

    /** The outcome in one sentence. */
    public static String headline(Driver.Result result) {
        JobProgress progress = result.progress();
        String next = progress.current().map(Step::name).orElse("its end");
        String title = progress.current().map(Step::title).orElse("");
        String differences = progress.differences().isEmpty() ? "" : " with differences";
        return switch (result.outcome()) {
            case UPGRADED ->
                    "Upgraded: every node runs %s, and every check has passed."
                            .formatted(later(progress));
            case ROLLED_BACK ->
                    "Rolled back%s: every node runs %s.".formatted(differences, earlier(progress));
            case RESTARTED -> "Restarted: every server has restarted, and every check has passed.";
            case SECURED ->
                    "Secured: every server has its new settings, and every check has passed.";
            case PAUSED -> "Paused before " + next + ".";
            case UNCONFIRMED ->
                    progress.spec().strategy().hasMembers()
                            ? "Paused in JRAFT: FINALIZED cannot be undone, and needs your"
                                    + " confirmation."
                            : "Paused before %s, which needs your confirmation: %s."
                                    .formatted(next, title);
            case REFUSED -> "Refused before any server was changed.";
            case FAILED -> "Stopped at " + next + ".";
            case UNDONE -> "Stopped at " + next + ", which was undone.";
            case INTERRUPTED -> "Interrupted at " + next + ".";
        };
    }

    private static String later(JobProgress job) {
        return "Nacos " + (job.spec().to().isEmpty() ? "2.x" : job.spec().to());
    }

    private static String earlier(JobProgress job) {
        // a rollback of a roll returns only within its current hop
        String release =
                job.steps().stream()
                        .filter(step -> step.kind() == Step.Kind.ROLL_BACK)
                        .map(Step::from)
                        .findFirst()
                        .orElse(job.spec().from());
        if (!release.isEmpty()) {
            return "Nacos " + release;
        }
        return job.spec().strategy().hasMembers() ? "Nacos 1.x" : "the earlier release";
    }

    private String title() {
        JobProgress progress = result.progress();
        return switch (progress.spec().purpose()) {
            case SECURE -> "Securing of " + later(progress);
            case RESTART -> "Restart of " + later(progress);
            case HANDOVER -> "Handover of " + later(progress);
            case UPGRADE ->
                    (progress.rollback() ? "Rollback of the upgrade" : "Upgrade")
                            + " from %s to %s".formatted(earlier(progress), later(progress));
        };
    }

    public List<String> summary() {
        return RunSummary.lines(result, events, platformLines);
    }

    public List<String> harm() {
        return events.stream()
                .filter(event -> event.kind() == Event.Kind.HARM)
                .map(Event::text)
                .toList();
    }

    /** Green only for an upgrade that ended without harm and without an undo. */
    private String mood() {
        boolean harmless =
                harm().isEmpty() && events.stream().noneMatch(one -> one.kind() == Event.Kind.UNDO);
        return switch (result.outcome()) {
            case UPGRADED, RESTARTED, SECURED -> harmless ? "good" : "open";
            case FAILED, REFUSED -> "bad";
            case ROLLED_BACK -> result.progress().differences().isEmpty() ? "open" : "bad";
            case UNDONE, PAUSED, UNCONFIRMED, INTERRUPTED -> "open";
        };
    }

    public String html(String version, Instant now) {
        List<String> verdict = new ArrayList<>();
        if (!result.message().isEmpty()) {
            verdict.add(result.message());
        } else if (!harm().isEmpty()) {
            verdict.add("Applications were affected during the upgrade: " + harm().get(0));
        } else if (result.outcome() == Driver.Outcome.ROLLED_BACK
                && result.progress().differences().isEmpty()) {
            result.progress().failures().stream()
                    .reduce((first, last) -> last)
                    .map(last -> "The last stop was at " + last.step() + ": " + last.summary())
                    .ifPresent(verdict::add);
        }
        String lanes = LaneChart.html(nodes, result.progress(), events);
        return """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8">
        <meta name="viewport" content="width=device-width,initial-scale=1">
        <title>%s</title><style>%s</style></head><body>
        <h1>%s</h1>
        <p class="note">Servers: %s. Job %s. Written at %s by %s.</p>
        <p class="verdict %s"><b>%s</b>%s</p>
        %s
        <details><summary>Timeline</summary>
        <p class="note">A step is done when every node is ready, passes canaries, behaves as before
        and holds the same records. An instance that is no longer there has ended, or was
        lost. A disturbance is too short to count as harm.</p>
        <div class="table"><table><tr><th>Time (UTC)</th><th>What</th><th>Node</th><th>Took</th><th>Result</th></tr>
        %s</table></div></details>
        <details><summary>What remains</summary>
        <ul>%s</ul></details>
        </body></html>
        """
                .formatted(
                        escape(title()),
                        STYLE,
                        escape(title()),
                        escape(String.join(", ", nodes)),
                        escape(job),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        escape(version),
                        mood(),
                        escape(headline(result)),
                        verdict.stream().map(line -> "\n" + escape(line)).collect(joining()),
                        summaryList()
                                + lanes
                                + notes(Event.Kind.EXPOSURE, "Security risks that remain")
                                + notes(Event.Kind.NOTE, "Notes of the check")
                                + InstanceChart.html(events),
                        timeline().stream().map(UpgradeReport::html).collect(joining()),
                        remains().stream()
                                .map(line -> "<li>" + escape(line) + "</li>")
                                .collect(joining("\n")));
    }

    private String summaryList() {
        return summary().stream()
                .map(line -> "<dt>" + escape(line).replaceFirst(": +", "</dt><dd>") + "</dd>\n")
                .collect(joining("", "<dl>", "</dl>\n"));
    }

    private String notes(Event.Kind kind, String heading) {
        String items =
                events.stream()
                        .filter(event -> event.kind() == kind)
                        .map(event -> "<li>" + escape(event.text()) + "</li>\n")
                        .distinct()
                        .collect(joining());
        String summary = "<details><summary>" + heading + "</summary>\n";
        return items.isEmpty() ? "" : summary + "<ul>" + items + "</ul></details>\n";
    }

    private List<Row> timeline() {
        JobProgress progress = result.progress();
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < progress.done().size(); i++) {
            StepResult done = progress.done().get(i);
            String text = progress.steps().get(i).title() + "\n" + done.summary();
            rows.add(Row.of(done, "done", done.step(), text));
        }
        for (StepResult failure : progress.failures()) {
            rows.add(Row.of(failure, "stop", failure.step() + " stopped", failure.summary()));
        }
        for (Event event : events) {
            if (!event.text().isEmpty()
                    && event.kind() != Event.Kind.EXPOSURE
                    && event.kind() != Event.Kind.TO_DO
                    && event.kind() != Event.Kind.NOTE) {
                String kind = event.kind().name().toLowerCase(Locale.ROOT);
                rows.add(new Row(event.atMs(), kind, kind, "", "", event.text()));
            }
        }
        rows.sort(Comparator.comparingLong(Row::atMs));
        for (Step step : progress.remaining()) {
            rows.add(new Row(0, "pending", step.name(), "", "", "not done: " + step.title()));
        }
        return rows;
    }

    private List<String> remains() {
        JobProgress progress = result.progress();
        List<Step.Kind> done =
                progress.steps().stream().limit(progress.done().size()).map(Step::kind).toList();
        List<String> remains = new ArrayList<>();
        if (done.contains(Step.Kind.EXPORT)) {
            remains.add(
                    "configs.jsonl, in the job's folder, has the configs and namespaces from before"
                            + " the upgrade. catamaran migrate restores them.");
        }
        if (done.contains(Step.Kind.BACKUP) || done.contains(Step.Kind.EXPORT)) {
            remains.add(
                    "before.jsonl, in the job's folder, has the persistent records from before the"
                            + " upgrade.");
        }
        if (done.contains(Step.Kind.SCHEMA)) {
            remains.add(
                    "The database keeps the columns and tables that were added; earlier releases"
                            + " ignore them.");
        }
        if (done.contains(Step.Kind.COMPANION) && !done.contains(Step.Kind.STOP_COMPANION)) {
            remains.add("The companion runs.");
        }
        progress.holds().forEach(hold -> remains.add(hold.describe()));
        if (!done.isEmpty()) {
            remains.add(
                    "The config history has rows of the canaries, in the group "
                            + Canary.GROUP
                            + ".");
        }
        remains.addAll(leftBehind);
        return remains.isEmpty() ? List.of("Nothing.") : remains;
    }

    private static String html(Row row) {
        Instant at = Instant.ofEpochSecond(row.atMs() / 1000);
        String time = row.atMs() == 0 ? "" : at.toString().replaceAll("[TZ]", " ");
        return Stream.of(time, row.what(), row.node(), row.took(), row.text())
                .map(cell -> "<td>" + escape(cell) + "</td>")
                .collect(joining("", "<tr class=\"" + row.kind() + "\">", "</tr>\n"));
    }
}
