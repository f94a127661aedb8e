package dev.catamaran.it.report;

import dev.catamaran.it.report.Matrix.Cell;
import java.util.List;

/** The same for a repository: small, without the single tests that passed. */
final class MarkdownPage {

    private MarkdownPage() {}

    static String of(Matrix matrix) {
        StringBuilder out = new StringBuilder();
        out.append(Words.summary(matrix)).append(".\n");
        upgrades(out, matrix);
        out.append("\n| Suite |");
        List<String> columns = matrix.columns();
        columns.forEach(column -> out.append(' ').append(column).append(" |"));
        out.append("\n|---|").append("---|".repeat(columns.size())).append('\n');
        for (Suite suite : Suite.values()) {
            out.append("| `").append(suite.title()).append("` |");
            for (String column : columns) {
                Cell cell = matrix.cell(suite, column);
                out.append(cell.isEmpty() ? "" : " " + cellText(cell)).append(" |");
            }
            out.append('\n');
        }
        if (!matrix.stories().isEmpty()) {
            out.append("\n| Story | Seen |\n|---|---|\n");
        }
        for (Matrix.Story story : matrix.stories()) {
            out.append("| ").append(line(story.title())).append(" |");
            String separator = " ";
            for (Seen.Figure figure : story.figures()) {
                out.append(separator).append(line(figure.who() + ": " + figure.value()));
                separator = "; ";
            }
            out.append(" |\n");
        }
        reasons(out, matrix);
        return out.toString();
    }

    private static void upgrades(StringBuilder out, Matrix matrix) {
        if (matrix.upgrades().isEmpty()) {
            return;
        }
        out.append("\n| Upgrade |");
        for (UpgradePlatform platform : UpgradePlatform.values()) {
            out.append(' ').append(platform.title()).append(" |");
        }
        out.append("\n|---|").append("---|".repeat(UpgradePlatform.values().length)).append('\n');
        for (String upgrade : matrix.upgrades()) {
            out.append("| ").append(upgrade).append(" |");
            for (UpgradePlatform platform : UpgradePlatform.values()) {
                Cell cell = matrix.cell(upgrade, platform);
                out.append(' ').append(cell.isEmpty() ? "not run" : cellText(cell)).append(" |");
            }
            out.append('\n');
        }
    }

    private static String cellText(Cell cell) {
        String text = cell.text() + ", " + Words.time(cell.seconds()) + ", " + cell.builds();
        return cell.result() == Trial.Result.FAILED ? "**" + text + "**" : text;
    }

    private static void reasons(StringBuilder out, Matrix matrix) {
        List<Trial> open =
                matrix.trials().stream()
                        .filter(
                                trial ->
                                        trial.result() != Trial.Result.PASSED
                                                || !trial.because().isEmpty())
                        .toList();
        if (open.isEmpty()) {
            return;
        }
        out.append("\n| Not passed at once | | Why |\n|---|---|---|\n");
        for (Trial trial : open) {
            out.append("| `").append(trial.test()).append("` | ");
            out.append(Words.of(trial.result())).append(" | ");
            out.append(line(trial.because())).append(" |\n");
        }
    }

    /** The first line, which cannot end a cell. */
    private static String line(String text) {
        return text.strip().lines().findFirst().orElse("").replace("|", "\\|");
    }
}
