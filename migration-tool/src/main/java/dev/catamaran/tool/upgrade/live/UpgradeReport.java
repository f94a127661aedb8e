package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.upgrade.Driver;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** A job as one HTML page that needs nothing from elsewhere. */
public final class UpgradeReport {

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
            .note{color:#5a6675}
            """;

    private UpgradeReport() {}

    /** The outcome in one sentence. */
    public static String headline(Driver.Result result) {
        String next = result.progress().current().map(Step::name).orElse("its end");
        return switch (result.outcome()) {
            case UPGRADED -> "Upgraded: every node runs Nacos 2.x, and every gate was passed.";
            case ROLLED_BACK -> "Rolled back: every node runs Nacos 1.x.";
            case PAUSED -> "Paused before " + next + ".";
            case UNCONFIRMED -> "Paused in JRAFT: FINALIZED cannot be undone, and needs your yes.";
            case REFUSED -> "Refused before any server was changed.";
            case FAILED -> "Stopped at " + next + ".";
            case INTERRUPTED -> "Interrupted at " + next + ".";
        };
    }

    static String html(
            String job, List<String> nodes, Driver.Result result, String version, Instant now) {
        JobProgress progress = result.progress();
        String mood =
                switch (result.outcome()) {
                    case UPGRADED, ROLLED_BACK -> "good";
                    case FAILED, REFUSED -> "bad";
                    case PAUSED, UNCONFIRMED, INTERRUPTED -> "open";
                };
        StringBuilder pending = new StringBuilder();
        for (Step step : progress.remaining()) {
            pending.append(row(step.name(), "", "", "", "not done: " + step.title()));
        }
        return """
        <!doctype html>
        <html lang="en"><head><meta charset="utf-8">
        <meta name="viewport" content="width=device-width,initial-scale=1">
        <title>Upgrade %s</title><style>%s</style></head><body>
        <h1>Upgrade of %s</h1>
        <p class="note">Job %s. Written at %s by %s.</p>
        <p class="verdict %s"><b>%s</b>%s</p>
        <h2>Steps</h2>
        <p class="note">A step is done when every node is ready, canaries have passed through every
        node, the nodes hold the same persistent records, and the instances from before it are
        still there. Instances that are not have ended or were lost.</p>
        %s
        <h2>Stops on the way</h2>
        %s
        </body></html>
        """
                .formatted(
                        escape(job),
                        STYLE,
                        escape(String.join(", ", nodes)),
                        escape(job),
                        now.truncatedTo(ChronoUnit.SECONDS),
                        escape(version),
                        mood,
                        escape(headline(result)),
                        result.message().isEmpty() ? "" : "\n" + escape(result.message()),
                        table("Result", rows(progress.done()) + pending),
                        progress.failures().isEmpty()
                                ? "<p>None.</p>"
                                : table("Why it stopped", rows(progress.failures())));
    }

    private static String table(String lastColumn, String rows) {
        return ("<div class=\"table\"><table><tr><th>Step</th><th>Node</th><th>Began (UTC)</th>"
                        + "<th>Took</th><th>%s</th></tr>\n%s</table></div>")
                .formatted(lastColumn, rows);
    }

    private static String rows(List<StepResult> results) {
        StringBuilder rows = new StringBuilder();
        for (StepResult result : results) {
            rows.append(
                    row(
                            result.step(),
                            result.node(),
                            Instant.ofEpochSecond(result.beganMs() / 1000)
                                    .toString()
                                    .replaceAll("[TZ]", " "),
                            Duration.ofMillis(result.endedMs() - result.beganMs()).toSeconds()
                                    + " s",
                            result.summary()));
        }
        return rows.toString();
    }

    private static String row(String... cells) {
        StringBuilder row = new StringBuilder("<tr>");
        for (String cell : cells) {
            row.append("<td>").append(escape(cell)).append("</td>");
        }
        return row.append("</tr>\n").toString();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
