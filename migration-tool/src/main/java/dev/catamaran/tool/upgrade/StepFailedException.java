package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import java.util.stream.Collectors;

/** A step cannot go on; the message says why. */
public sealed class StepFailedException extends Exception {

    private static final int SHOWN = 10;

    /** Instances are gone from every node, which their applications may have meant. */
    static final class InstancesEnded extends StepFailedException {
        InstancesEnded(String message) {
            super(message);
        }
    }

    public StepFailedException(String message) {
        super(message);
    }

    /** A refusal that names every finding. */
    public static StepFailedException of(String message, List<Finding> findings) {
        return new StepFailedException(
                findings.stream()
                        .map(Finding::text)
                        .collect(Collectors.joining("\n  ", message + ":\n  ", "")));
    }

    StepFailedException(String message, List<String> problems) {
        super(
                message
                        + problems.stream()
                                .limit(SHOWN)
                                .collect(Collectors.joining("\n  ", ":\n  ", ""))
                        + (problems.size() > SHOWN
                                ? "\n  and " + (problems.size() - SHOWN) + " more"
                                : ""));
    }
}
