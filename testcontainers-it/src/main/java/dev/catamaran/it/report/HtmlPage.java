package dev.catamaran.it.report;

import dev.catamaran.it.report.Matrix.Cell;
import java.util.List;

/** The page for a browser: complete in itself, in light and dark. */
final class HtmlPage {

    private static final String HEAD =
            """
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Compatibility</title>
            <style>
            :root { color-scheme: light dark; --passed: #d5efd9; --failed: #f6c9c4; --not-run: #f3e6b8;
              --line: #bbb; --quiet: #666 }
            @media (prefers-color-scheme: dark) { :root { --passed: #1d4a27; --failed: #7a2a22;
              --not-run: #5a4a14; --line: #555; --quiet: #aaa } }
            body { font: 15px/1.45 system-ui, sans-serif; margin: 2em auto; max-width: 76em;
              padding: 0 1em }
            .wide { overflow-x: auto }
            table { border-collapse: collapse; margin: 1em 0 }
            th, td { border: 1px solid var(--line); padding: .3em .6em; text-align: left;
              vertical-align: top }
            thead th { white-space: nowrap }
            .passed { background: var(--passed) } .failed { background: var(--failed) }
            .not-run { background: var(--not-run) }
            small { color: var(--quiet); display: block } td small { color: inherit; opacity: .75 }
            pre { white-space: pre-wrap; margin: 0; max-height: 20em; overflow: auto }
            </style></head><body>
            """;

    private final Matrix matrix;
    private final StringBuilder out = new StringBuilder(HEAD);

    private HtmlPage(Matrix matrix) {
        this.matrix = matrix;
    }

    static String of(Matrix matrix) {
        HtmlPage page = new HtmlPage(matrix);
        page.summary();
        page.upgrades();
        page.drawn();
        page.stories();
        page.reasons("Failed", Trial.Result.FAILED);
        page.reasons("Passed after a failure", Trial.Result.PASSED);
        page.reasons("Not run", Trial.Result.NOT_RUN);
        page.all();
        return page.out.append("</body></html>\n").toString();
    }

    private void summary() {
        out.append("<h1>Compatibility</h1>\n<p>").append(text(Words.summary(matrix)));
        List<String> ends = matrix.trials().stream().map(Trial::at).sorted().toList();
        if (!ends.isEmpty()) {
            out.append("; ended between ")
                    .append(text(ends.get(0)))
                    .append(" and ")
                    .append(text(ends.get(ends.size() - 1)));
        }
        out.append(
                ".</p>\n"
                        + "<p>A column is a version of real servers, or of homes that they wrote; a"
                        + " test stands under each that took part.</p>\n");
    }

    private void upgrades() {
        if (matrix.upgrades().isEmpty()) {
            return;
        }
        out.append("<table><thead><tr><th>Upgrade</th>");
        for (UpgradePlatform platform : UpgradePlatform.values()) {
            out.append("<th>").append(platform.title()).append("</th>");
        }
        out.append("</tr></thead><tbody>\n");
        for (String upgrade : matrix.upgrades()) {
            out.append("<tr><th scope=row>").append(text(upgrade)).append("</th>");
            for (UpgradePlatform platform : UpgradePlatform.values()) {
                Cell cell = matrix.cell(upgrade, platform);
                if (cell.isEmpty()) {
                    out.append("<td class=\"not-run\">not run</td>");
                } else {
                    cell(cell);
                }
            }
            out.append("</tr>\n");
        }
        out.append("</tbody></table>\n");
    }

    private void drawn() {
        List<String> columns = matrix.columns();
        out.append("<div class=wide><table><thead><tr><th>Suite</th>");
        columns.forEach(column -> out.append("<th>").append(text(column)).append("</th>"));
        out.append("</tr></thead><tbody>\n");
        for (Suite suite : Suite.values()) {
            out.append("<tr><th scope=row><a href=\"#")
                    .append(suite.title())
                    .append("\">")
                    .append(suite.title())
                    .append("</a>");
            if (matrix.of(suite).isEmpty()) {
                out.append("</th><td colspan=")
                        .append(columns.size())
                        .append("><small>")
                        .append(Words.notInThisRun(suite))
                        .append("</small></td></tr>\n");
                continue;
            }
            out.append("</th>");
            columns.forEach(column -> cell(matrix.cell(suite, column)));
            out.append("</tr>\n");
        }
        out.append("</tbody></table></div>\n");
    }

    private void cell(Cell cell) {
        if (cell.isEmpty()) {
            out.append("<td></td>");
            return;
        }
        out.append("<td class=\"")
                .append(style(cell.result()))
                .append("\">")
                .append(text(cell.text()))
                .append("<small>")
                .append(Words.time(cell.seconds()))
                .append(", ")
                .append(text(cell.builds()))
                .append("</small></td>");
    }

    private void stories() {
        if (matrix.stories().isEmpty()) {
            return;
        }
        out.append("<h2>Real servers and ours side by side</h2>\n<table><tbody>\n");
        for (Matrix.Story story : matrix.stories()) {
            out.append("<tr><th scope=row>").append(text(story.title())).append("</th>");
            for (Seen.Figure figure : story.figures()) {
                out.append("<td>")
                        .append(text(figure.value()))
                        .append("<small>")
                        .append(text(figure.who()))
                        .append("</small></td>");
            }
            out.append("</tr>\n");
        }
        out.append("</tbody></table>\n");
    }

    private void reasons(String title, Trial.Result result) {
        List<Trial> trials =
                matrix.of(result).stream()
                        .filter(
                                trial ->
                                        result != Trial.Result.PASSED || !trial.because().isEmpty())
                        .toList();
        if (trials.isEmpty()) {
            return;
        }
        out.append("<h2>").append(title).append("</h2>\n<table><tbody>\n");
        for (Trial trial : trials) {
            out.append("<tr><th scope=row>")
                    .append(text(trial.test()))
                    .append("<small>")
                    .append(trial.suite().title())
                    .append("</small></th><td><pre>")
                    .append(text(trial.because()))
                    .append("</pre></td></tr>\n");
        }
        out.append("</tbody></table>\n");
    }

    private void all() {
        out.append("<h2>All tests</h2>\n");
        for (Suite suite : Suite.values()) {
            out.append("<h3 id=\"").append(suite.title()).append("\">").append(suite.title());
            out.append("</h3>\n<p>").append(text(suite.sentence())).append("</p>\n");
            if (matrix.of(suite).isEmpty()) {
                out.append("<p>").append(Words.notInThisRun(suite)).append("</p>\n");
                continue;
            }
            out.append("<table><tbody>\n");
            for (Trial trial : matrix.of(suite)) {
                out.append("<tr><td class=\"")
                        .append(style(trial.result()))
                        .append("\">")
                        .append(Words.of(trial.result()))
                        .append("</td><td>")
                        .append(text(trial.test()))
                        .append("</td><td>")
                        .append(Words.time(trial.seconds()))
                        .append("</td><td>")
                        .append(text(Words.seen(trial)))
                        .append("<small>build ")
                        .append(text(trial.build()))
                        .append("</small>")
                        .append("</td></tr>\n");
            }
            out.append("</tbody></table>\n");
        }
    }

    private static String style(Trial.Result result) {
        return Words.of(result).replace(' ', '-');
    }

    private static String text(String any) {
        return any.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
