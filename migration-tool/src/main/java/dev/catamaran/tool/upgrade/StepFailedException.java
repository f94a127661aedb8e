package dev.catamaran.tool.upgrade;

import java.util.List;
import java.util.stream.Collectors;

/** A step cannot go on; the message says why. */
public final class StepFailedException extends Exception {

    private static final int SHOWN = 10;

    public StepFailedException(String message) {
        super(message);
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
