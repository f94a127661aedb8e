package dev.catamaran.tool.upgrade.impact;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Finds logged calls of routes that the target has removed or protects more strictly. */
record RouteImpact(String from, String to, Usage usage) {
    static final String REMOVED = "route-removed";

    /** A load balancer polls a health route; a person or a start script gets a few answers. */
    private static final int POLLING_CALLS = 10;

    /** Who may call a route, from the least strict. */
    private static final List<String> ACCESS = List.of("anyone", "user", "admin");

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (List<LoggedCall> calls : callsByRoute()) {
            String route = CallerImpact.route(calls.get(0));
            if (isRemoved(route) && blocks(route, calls)) {
                String evidence = describe("does not serve", route, calls);
                String remedy = "have these callers use " + PublicRoutes.replacement(route, to);
                findings.add(CallerImpact.finding(REMOVED, evidence, remedy, calls));
            }
        }
        return findings;
    }

    /** A stricter route is only a note, because the log does not tell who was logged in. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (List<LoggedCall> calls : callsByRoute()) {
            String route = CallerImpact.route(calls.get(0));
            int before = access(route, from);
            int after = access(route, to);
            if (isRemoved(route) && !blocks(route, calls)) {
                notes.add(describe("does not serve", route, calls) + ".");
            } else if (usage.authEnabled() && before >= 0 && after > before) {
                String login = ACCESS.get(after).equals("admin") ? "an admin's login" : "a login";
                notes.add(describe("requires " + login + " for", route, calls) + ".");
            }
        }
        return notes;
    }

    private int access(String route, String release) {
        return ACCESS.indexOf(ReleaseDifferences.answer(ReleaseDifferences.ROUTE + route, release));
    }

    private boolean isRemoved(String route) {
        return ReleaseDifferences.isRemoved(ReleaseDifferences.ROUTE + route, from, to);
    }

    private boolean blocks(String route, List<LoggedCall> calls) {
        return !to.equals(ReleaseDifferences.MEMBER)
                && (!PublicRoutes.isHealthCheck(route)
                        || calls.stream().anyMatch(call -> call.count() >= POLLING_CALLS));
    }

    private String describe(String change, String route, List<LoggedCall> calls) {
        String server =
                to.equals(ReleaseDifferences.MEMBER)
                        ? "During the upgrade, a member"
                        : "Nacos " + to;
        return "%s %s %s, which is called by %s"
                .formatted(server, change, route, LoggedCall.describeCallers(calls));
    }

    private Collection<List<LoggedCall>> callsByRoute() {
        return usage.calls().stream()
                .collect(groupingBy(CallerImpact::route, TreeMap::new, toList()))
                .values();
    }
}
