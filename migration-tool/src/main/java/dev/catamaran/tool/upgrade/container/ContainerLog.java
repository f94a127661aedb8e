package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Picks from a container's log what tells why its server has ended. */
public final class ContainerLog {

    private static final int LINES = 6;
    private static final int ERRORS = 3;
    private static final Pattern ERROR =
            Pattern.compile(
                    "\\b(ERROR|FATAL)\\b|(Exception|Error)\\b|should be|must be"
                            + "|^(?i:error|invalid|unknown|unrecognized|unmatched|missing)\\b");
    private static final int LINE_CHARS = 500;

    private ContainerLog() {}

    /**
     * The first errors in a log, its innermost causes and its last lines, set off for a message.
     *
     * @param variables the container's, whose secrets are hidden
     */
    public static String tail(String log, Map<String, String> variables) {
        // a start script may trace each of its commands, with the options in them
        List<String> lines =
                log.lines()
                        .filter(line -> !line.isBlank() && !line.matches("\\++ .*|\\s+at .*"))
                        .distinct()
                        .toList();
        // the first error is often followed by a usage text, or by the errors of a shutdown
        Set<String> shown = new HashSet<>(last(lines, LINES));
        lines.stream().filter(ERROR.asPredicate()).limit(ERRORS).forEach(shown::add);
        shown.addAll(
                last(lines.stream().filter(one -> one.startsWith("Caused by")).toList(), ERRORS));
        return CommandProcess.quoted(
                lines.stream()
                        .filter(shown::contains)
                        .map(line -> redact(line, variables))
                        .map(line -> line.substring(0, Math.min(line.length(), LINE_CHARS)))
                        .collect(Collectors.joining("\n")));
    }

    /** The same for a server that still runs, if its start has failed. */
    public static Optional<String> ifHalfStarted(String log, Map<String, String> variables) {
        return Optional.of(log)
                .filter(StartupProgress::hasFailed)
                .map(failed -> tail(failed, variables) + "\n" + StartupProgress.HALF_STARTED);
    }

    private static List<String> last(List<String> lines, int count) {
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    private static String redact(String line, Map<String, String> variables) {
        String text = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            // replacing a password as short as "nacos" would show where it is a word of the log
            if (variable.getKey().matches(ContainerSettings.SECRET_VARIABLE)
                    && variable.getValue().length() >= 8) {
                text = text.replace(variable.getValue(), "***");
            }
        }
        // the identity travels in a header of any name
        return text.replaceAll("(headers=\\{)[^}]*", "$1***")
                .replaceAll("(?i)((password|secret|token|identity)[\\w.-]*=)[^ &]+", "$1***");
    }
}
