package dev.catamaran.testcontainers;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Picks the cause of a failed start from a server's output. */
final class ServerErrors {
    private static final int MAX_LINES = 5;

    private ServerErrors() {}

    /**
     * The innermost exceptions, or else the last output. The start script's trace is left out,
     * since it has secrets.
     */
    static String in(String log) {
        List<String> output =
                Arrays.stream(log.split("\\R"))
                        .filter(
                                line ->
                                        !line.matches(
                                                "\\+.*|\\s*|\\s+(at |\\.\\.\\. ).*|.* is"
                                                        + " starting\\.+"))
                        .distinct()
                        .collect(Collectors.toList());
        List<String> causes =
                output.stream()
                        .filter(line -> line.startsWith("Caused by: "))
                        .collect(Collectors.toList());
        List<String> shown = causes.isEmpty() ? output : causes;
        return shown.stream()
                .skip(Math.max(0, shown.size() - MAX_LINES))
                .map(line -> "\n  " + line)
                .collect(Collectors.joining());
    }
}
