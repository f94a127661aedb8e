package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import java.util.stream.Collectors;

/** A step cannot go on; the message says why. */
public sealed class StepFailedException extends Exception {

    private static final int SHOWN = 10;

    /**
     * A failure that taking the step back would not cure, so the run stops and the operator
     * decides.
     */
    public static final class UndoWouldNotHelp extends StepFailedException {
        public UndoWouldNotHelp(String message) {
            super(message);
        }
    }

    /** An undo has stopped the new server, but the old one must not be started. */
    public static final class NoReturn extends StepFailedException {
        public NoReturn(String message) {
            super(message);
        }
    }

    /** A command has failed, or was killed for its time. */
    public static final class CommandFailed extends StepFailedException {
        private final int exitCode;

        public CommandFailed(String message, int exitCode) {
            super(message);
            this.exitCode = exitCode;
        }

        public int exitCode() {
            return exitCode;
        }
    }

    /** Checks have found reasons not to begin. */
    public static final class Refused extends StepFailedException {

        private final transient List<Finding> findings;

        private Refused(String message, List<Finding> findings) {
            super(message + ":\n" + String.join("\n", CheckText.findings(findings)));
            this.findings = List.copyOf(findings);
        }

        public List<Finding> findings() {
            return findings;
        }
    }

    /** A started server's process has ended by itself. */
    public static final class ServerEnded extends StepFailedException {
        private final String node;

        public ServerEnded(String message, String node) {
            super(message);
            this.node = node;
        }

        public String node() {
            return node;
        }
    }

    /** Servers of a cluster on Derby had a bad start, which only another one repairs. */
    public static final class RestartNeeded extends StepFailedException {
        private final transient List<String> nodes;

        public RestartNeeded(String message, List<String> nodes) {
            super(message);
            this.nodes = nodes;
        }

        public List<String> nodes() {
            return nodes;
        }
    }

    public StepFailedException(String message) {
        super(message);
    }

    /** A refusal that names every finding. */
    public static Refused of(String message, List<Finding> findings) {
        return new Refused(message, findings);
    }

    public StepFailedException(String message, List<String> problems) {
        super(
                message
                        + problems.stream()
                                .limit(SHOWN)
                                .collect(Collectors.joining("\n  ", ":\n  ", ""))
                        + (problems.size() > SHOWN
                                ? "\n  and " + (problems.size() - SHOWN) + " more"
                                : ""));
    }

    /** The same failure, for one that lies among the nodes that the step has left alone. */
    public StepFailedException notCausedBy(String node) {
        return new UndoWouldNotHelp(
                "%s\nThe step was not undone, because restarting %s would not cure this. Repair what catamaran doctor reports, and run the command again"
                        .formatted(getMessage(), node.isEmpty() ? "a server" : node));
    }
}
