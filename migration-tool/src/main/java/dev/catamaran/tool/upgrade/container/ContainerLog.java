package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Picks from a container's log what tells why its server has ended. */
public final class ContainerLog {

    private static final int LINES = 12;
    private static final int LINE_CHARS = 500;

    private ContainerLog() {}

    /**
     * The errors in a log, or else its last lines, set off for a message.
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
        List<String> errors = lines.stream().filter(one -> one.startsWith("Caused by")).toList();
        List<String> shown = errors.isEmpty() ? lines : errors;
        return CommandProcess.quoted(
                shown.stream()
                        .skip(Math.max(0, shown.size() - LINES))
                        .map(line -> redact(line, variables))
                        .map(line -> line.substring(0, Math.min(line.length(), LINE_CHARS)))
                        .collect(Collectors.joining("\n")));
    }

    private static String redact(String line, Map<String, String> variables) {
        String text = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            // replacing a password as short as "nacos" would show where it is a word of the log
            if (variable.getKey().matches(".*(PASSWORD|TOKEN|IDENTITY_VALUE)")
                    && variable.getValue().length() >= 8) {
                text = text.replace(variable.getValue(), "***");
            }
        }
        // the identity travels in a header of any name
        return text.replaceAll("(headers=\\{)[^}]*", "$1***")
                .replaceAll("(?i)((password|secret|token|identity)[\\w.-]*=)[^ &]+", "$1***");
    }
}
