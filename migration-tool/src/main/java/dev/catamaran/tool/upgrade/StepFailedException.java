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

    /** The step has passed its gate, and only the operator's hook has failed. */
    static final class HookFailed extends StepFailedException {
        HookFailed(String message) {
            super(message);
        }
    }

    /** Checks have found reasons not to begin. */
    public static final class Refused extends StepFailedException {

        private final transient List<Finding> findings;

        private Refused(String message, List<Finding> findings) {
            super(
                    findings.stream()
                            .map(Finding::text)
                            .collect(Collectors.joining("\n  ", message + ":\n  ", "")));
            this.findings = List.copyOf(findings);
        }

        public List<Finding> findings() {
            return findings;
        }
    }

    public StepFailedException(String message) {
        super(message);
    }

    /** A refusal that names every finding. */
    public static Refused of(String message, List<Finding> findings) {
        return new Refused(message, findings);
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
