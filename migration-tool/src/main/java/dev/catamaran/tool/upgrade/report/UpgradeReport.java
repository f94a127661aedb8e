package dev.catamaran.tool.upgrade.report;

import com.samskivert.mustache.Mustache;
import dev.catamaran.tool.model.Html;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job as one HTML page that needs nothing from elsewhere.
 *
 * @param leftBehind what the platform has put on the nodes
 * @param platformLines what the platform adds to the summary
 * @param arguments those with which a command finds the job again
 */
public record UpgradeReport(
        String job,
        List<String> nodes,
        Driver.Result result,
        List<Event> events,
        List<String> leftBehind,
        List<String> platformLines,
        String arguments) {

    record SummaryLine(String term, String text) {
        static SummaryLine of(String line) {
            String[] parts = line.split(": +|：", 2);
            return new SummaryLine(parts[0], parts.length == 2 ? parts[1] : "");
        }
    }

    record Notes(String heading, List<String> items) {}

    /** A row of the timeline; its kind is a style class. */
    record Row(long atMs, String kind, String what, String node, String took, String text) {
        static Row of(StepResult step, String kind, String what, String text) {
            String took = Duration.ofMillis(step.endedMs() - step.beganMs()).toSeconds() + " s";
            return new Row(step.beganMs(), kind, what, step.node(), took, text);
        }

        String time() {
            Instant at = Instant.ofEpochSecond(atMs / 1000);
            return atMs == 0 ? "" : at.toString().replaceAll("[TZ]", " ");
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
                    "Upgraded: every node runs %s, and every check has passed%s."
                            .formatted(
                                    later(progress),
                                    progress.spec().accepted().isEmpty() ? "" : " or was accepted");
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
        return RunSummary.lines(result, nodes.size(), events, platformLines);
    }

    public NextCommands commands() {
        return new NextCommands(result, arguments);
    }

    public List<String> harm() {
        return texts(Event.Kind.HARM).toList();
    }

    private Stream<String> texts(Event.Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).map(Event::text);
    }

    /** Green only for an upgrade that ended without harm and without an undo. */
    private String mood() {
        if (!result.down().isEmpty()) {
            return "bad";
        }
        boolean harmless = harm().isEmpty() && texts(Event.Kind.UNDO).findAny().isEmpty();
        return switch (result.outcome()) {
            case UPGRADED, RESTARTED, SECURED -> harmless ? "good" : "open";
            case FAILED, REFUSED -> "bad";
            case ROLLED_BACK -> result.progress().differences().isEmpty() ? "open" : "bad";
            case UNDONE, PAUSED, UNCONFIRMED, INTERRUPTED -> "open";
        };
    }

    public String html(String version, Instant now, Language language) {
        String origin =
                "Servers: %s. Job %s. Written at %s by %s."
                        .formatted(
                                String.join(", ", nodes),
                                job,
                                now.truncatedTo(ChronoUnit.SECONDS),
                                version);
        Map<String, Object> page = new HashMap<>();
        page.put("language", language.key());
        page.put(
                "translated",
                (Mustache.Lambda)
                        (part, out) -> out.write(Html.escape(language.translate(part.execute()))));
        page.put("title", title());
        page.put("origin", origin);
        page.put("mood", mood());
        page.put("alert", commands().alert(nodes.size()).stream().toList());
        page.put("headline", headline(result));
        page.put("explanation", explanation().stream().toList());
        page.put(
                "summary",
                Stream.concat(summary().stream(), commands().lines().stream())
                        .map(language::translate)
                        .map(SummaryLine::of)
                        .toList());
        page.put("laneChart", LaneChart.of(nodes, result.progress(), events).stream().toList());
        page.put("notes", notes().filter(notes -> !notes.items().isEmpty()).toList());
        page.put("instanceChart", InstanceChart.of(events).stream().toList());
        page.put("timeline", timeline());
        page.put("remains", remains());
        String template = Resources.text("report/report.mustache");
        return Mustache.compiler().withEscaper(Html::escape).compile(template).execute(page);
    }

    private Optional<String> explanation() {
        if (!result.message().isEmpty()) {
            return Optional.of(result.message());
        } else if (!harm().isEmpty()) {
            return Optional.of("Applications were affected during the upgrade: " + harm().get(0));
        }
        return result.progress().failures().stream()
                .reduce((first, last) -> last)
                .filter(last -> result.outcome() == Driver.Outcome.ROLLED_BACK)
                .filter(last -> result.progress().differences().isEmpty())
                .map(last -> "The last stop was at " + last.step() + ": " + last.summary());
    }

    private Stream<Notes> notes() {
        List<String> risks = texts(Event.Kind.EXPOSURE).distinct().toList();
        return Stream.of(
                new Notes("Security risks that remain", risks),
                new Notes("Notes of the check", texts(Event.Kind.NOTE).distinct().toList()));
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
}
