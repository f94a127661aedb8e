package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;

/** The text of an upgrade file that {@code upgrade init} has derived, and its nodes' addresses. */
public record NewFile(String text, List<String> nodes) {

    /** Reads a running deployment, and changes nothing. */
    public interface Source {

        /**
         * Derives the file.
         *
         * @param earlier what the caller has found wrong already
         * @throws StepFailedException with every reason why there is no file
         */
        NewFile read(List<Finding> earlier) throws StepFailedException, InterruptedException;
    }
}
