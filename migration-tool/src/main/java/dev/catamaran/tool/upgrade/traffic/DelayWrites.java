package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import java.util.List;

/** Chooses the key {@code delay-writes} of a new file. */
public final class DelayWrites {

    /** The Java client waits 50 s, and curl has no limit by default. An empty agent is unknown. */
    private static final String PATIENT_AGENTS = "(Nacos-Java-Client.*|curl/.*)?";

    private DelayWrites() {}

    /** The file's lines for the callers in these nodes' access logs. */
    public static String setting(List<String> nodes, AccessLog.Source logs)
            throws InterruptedException {
        return nodes.size() == 1
                ? ""
                : setting(AccessLog.read(nodes, logs, System::currentTimeMillis, line -> {}));
    }

    static String setting(AccessLog log) {
        // heartbeats count, since they show a writer whose registration is older than the log
        List<LoggedCall> impatient =
                log.calls().stream()
                        .filter(
                                call ->
                                        call.wasServed()
                                                && call.method().matches("POST|PUT|DELETE"))
                        .filter(call -> call.path().matches("/(v1|v2|v3/client)/ns/.*"))
                        .filter(call -> !call.userAgent().matches(PATIENT_AGENTS))
                        .toList();
        String unseen =
                log.gaps().isEmpty()
                        ? ""
                        : "# The access logs do not show all callers. Write false if one waits less"
                                + " than 15 s.\n";
        return impatient.isEmpty()
                ? unseen
                        + "delay-writes: true   # HTTP naming writes wait some seconds at each"
                        + " restart, and do not fail\n"
                : "# Write true if these callers wait 15 s for an answer: %s\ndelay-writes: false\n"
                        .formatted(LoggedCall.describeCallers(impatient));
    }
}
