package dev.catamaran.tool.explain.logs;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Joins the entry that ends a failed start with its root cause, which only an earlier stack trace
 * has.
 */
final class StartupFailureCauses {
    static final String CAUSED_BY = "Caused by: ";
    private static final String FAILED = "Nacos failed to start";

    /** The servers whose last entry is the one above that stack trace. */
    private final Set<String> inTrace = new HashSet<>();

    private final Map<String, String> causes = new HashMap<>();

    void noteCause(String server, String line) {
        if (inTrace.contains(server)) {
            causes.put(
                    server,
                    line.strip()
                            .replaceAll(
                                    "(?i)((password|secret|token|identity)[\\w.-]{0,40}=)[^ &]+",
                                    "$1***"));
        }
    }

    LogLine withCause(String server, LogLine entry) {
        inTrace.remove(server);
        if (entry.message().startsWith("Startup errors")) {
            inTrace.add(server);
            causes.remove(server);
        }
        String cause = entry.message().startsWith(FAILED) ? causes.remove(server) : null;
        return cause == null
                ? entry
                : new LogLine(
                        entry.at(),
                        entry.level(),
                        FAILED + ". " + cause,
                        entry.place(),
                        entry.prefix());
    }
}
