package dev.catamaran.tool.upgrade.callers;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the calls that a server counts by route for Prometheus. They name no caller, so the routes
 * that Catamaran calls itself are left out.
 */
public final class RouteCounters {
    private static final Pattern COUNTER =
            Pattern.compile(
                    "http_server_requests_seconds_count\\{.*method=\"([A-Z]+)\".*status=\"(\\d{3})\".*uri=\"(/v\\d/[\\w/-]+)\".*}"
                        + " (\\d+(\\.\\d+)?(E\\d+)?)");

    private RouteCounters() {}

    public static List<LoggedCall> parse(String metrics) {
        return metrics.lines()
                .map(COUNTER::matcher)
                .filter(Matcher::matches)
                .map(RouteCounters::call)
                .filter(
                        call ->
                                !PublicRoutes.isCalledByCatamaran(
                                        call.method() + " " + call.path()))
                .toList();
    }

    private static LoggedCall call(Matcher counter) {
        return new LoggedCall(
                counter.group(1),
                counter.group(3),
                Map.of(),
                Integer.parseInt(counter.group(2)),
                "somebody, as the servers' counters show",
                "",
                Optional.empty(),
                (long) Double.parseDouble(counter.group(4)));
    }
}
