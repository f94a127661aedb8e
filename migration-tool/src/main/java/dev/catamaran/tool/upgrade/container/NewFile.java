package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.route.NewRoute;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * An upgrade file that {@code upgrade init} has derived.
 *
 * @param notes what the operator must do before the check
 */
public record NewFile(String text, List<String> nodes, List<String> notes) {

    /** Reads a running deployment, and changes nothing. */
    public interface Source {
        /** The file's text, which counts only if no finding is added. */
        String text(List<Finding> findings) throws IOException, InterruptedException;

        /** The same for a source that also has notes. */
        default String text(List<Finding> findings, List<String> notes)
                throws IOException, InterruptedException {
            return text(findings);
        }

        /** The finding for a deployment that cannot be read. */
        default Finding unreadable(IOException failure) {
            return Finding.of("", "node-unusable", failure, "repair that");
        }
    }

    /**
     * Derives the file.
     *
     * @param earlier what the caller has found wrong already
     * @param route the one that the source plans
     * @throws StepFailedException with every reason why there is no file
     */
    public static NewFile of(Source source, List<Finding> earlier, NewRoute route)
            throws StepFailedException, InterruptedException {
        List<Finding> findings = new ArrayList<>(earlier);
        try {
            List<String> notes = new ArrayList<>();
            String text = source.text(findings, notes) + route.lines();
            notes.addAll(0, route.notes());
            if (findings.isEmpty()) {
                return new NewFile(
                        text, UpgradeFileReader.parse("the new file", text).addresses(), notes);
            }
        } catch (IOException e) {
            findings.add(source.unreadable(e));
        } catch (InvalidFileException e) {
            findings.add(
                    Finding.of(
                            "",
                            "unsupported",
                            e,
                            route.lines().contains("then:")
                                    ? "name only the route's first release, " + route.target()
                                    : Finding.OTHER_WAYS));
        }
        throw StepFailedException.of("no file was written", findings);
    }
}
