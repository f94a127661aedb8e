package dev.catamaran.tool.upgrade.impact;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.TargetNeeds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds calls of routes that the target has removed, answers with other fields, or protects.
 *
 * @param named what has been said about an earlier target, and need not be repeated; grows
 */
record RouteImpact(String from, String to, Usage usage, Set<String> named) {
    static final String REMOVED = "route-removed";
    static final String FIELDS = "fields-changed";

    /** A load balancer polls a health route; a person or a start script gets a few answers. */
    private static final int POLLING_CALLS = 10;

    /** These read only fields that every release has. */
    private static final String TOLERANT_AGENTS = "Nacos-Java-Client.*";

    /** Who may call a route, from the least strict. */
    private static final List<String> ACCESS = List.of("anyone", "user", "admin");

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (List<LoggedCall> calls : callsByRoute()) {
            String route = CallerImpact.route(calls.get(0));
            if (isRemoved(route) && blocks(route, calls) && named.add("removed " + route)) {
                String evidence = describe("does not serve", route, calls);
                // nobody can make an SDK call another route
                boolean ofSdks =
                        calls.stream().allMatch(call -> call.userAgent().startsWith("Nacos-"));
                String remedy =
                        needsAdapter(route)
                                ? (Trait.LACKS_ADAPTER.test(to)
                                                ? "go no further than %s with the plugin "
                                                        .formatted(TargetNeeds.lastWithAdapter())
                                                : "give the target the plugin ")
                                        + Plugins.LEGACY_ADAPTER
                                        + ", or move these callers to the v3 API"
                                : ofSdks
                                        ? sdkRemedy()
                                        : PublicRoutes.replacement(route, to)
                                                .map("have these callers use "::concat)
                                                .orElse(
                                                        "stop these calls, or give the target the"
                                                                + " plugin that serves them");
                findings.add(CallerImpact.finding(REMOVED, evidence, remedy, calls));
            }
        }
        return findings;
    }

    private String sdkRemedy() {
        return Trait.NACOS_1.test(from)
                ? "upgrade only to 2.5 first, and then move these applications to an SDK of 2.x"
                : "move these applications to an SDK of 2.x";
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
            if (!to.equals(ReleaseDifferences.MEMBER) && !isRemoved(route)) {
                changedFields(route, calls).ifPresent(change -> notes.add(change + "."));
            }
        }
        if (!to.equals(ReleaseDifferences.MEMBER)) {
            note(
                            "Nacos %s does not serve %s, which %s.",
                            usage.counted(), this::isRemovedWithAnyParameters)
                    .ifPresent(notes::add);
            unloggedStatusCallers().ifPresent(notes::add);
        }
        return notes;
    }

    /** An application may ask only as it starts, which a log need not reach back to. */
    private Optional<String> unloggedStatusCallers() {
        List<Client> clients =
                usage.clients().stream()
                        .filter(client -> !client.grpc() && client.sdk().matches(TOLERANT_AGENTS))
                        .toList();
        boolean logged =
                callsByRoute().stream()
                        .anyMatch(
                                calls ->
                                        CallerImpact.route(calls.get(0))
                                                .equals(PublicRoutes.sdkStatus()));
        if (clients.isEmpty()
                || logged
                || !usage.hasAdapter()
                || !isRemoved(PublicRoutes.sdkStatus())) {
            return Optional.empty();
        }
        return Optional.of(
                "On Nacos %s with the adapter, getServerStatus answers DOWN in %s. Dubbo and Spring's health indicator call it."
                        .formatted(to, String.join("; ", Client.describe(clients))));
    }

    List<String> unknownRoutes() {
        return note(
                        CheckResult.NOT_COMPARED
                                + "whether Nacos %s serves %s, which %s. The trial repeats only"
                                + " reads.",
                        usage.calls(),
                        route -> isUnknown(route) && named.add("unknown " + route))
                .stream()
                .toList();
    }

    /** Only a note, because the trial finds out whether these very calls lose a field. */
    private Optional<String> changedFields(String route, List<LoggedCall> calls) {
        List<String> fields =
                new GeneratedDifferences(from, to, usage.hasAdapter())
                        .changedFields(route).stream()
                                .filter(field -> named.add(route + " " + field))
                                .toList();
        List<LoggedCall> readers = calls.stream().filter(LoggedCall::mayReadAnyField).toList();
        String change =
                "drops or changes the fields %s in the answer of"
                        .formatted(String.join(", ", fields));
        return fields.isEmpty() || readers.isEmpty()
                ? Optional.empty()
                : Optional.of(describe(change, route, readers));
    }

    /** For a later job of a route, whose trial would stop only after the jobs before it. */
    List<Finding> changedFields() {
        List<Finding> findings = new ArrayList<>();
        for (List<LoggedCall> calls : callsByRoute()) {
            String route = CallerImpact.route(calls.get(0));
            String remedy = "make sure that these callers do not need those fields";
            changedFields(route, calls)
                    .filter(any -> !isRemoved(route))
                    .ifPresent(
                            evidence ->
                                    findings.add(
                                            CallerImpact.finding(FIELDS, evidence, remedy, calls)));
        }
        return findings;
    }

    /** One note for all the routes of these calls that have the property. */
    private Optional<String> note(String format, List<LoggedCall> all, Predicate<String> property) {
        Map<String, List<LoggedCall>> byRoute =
                all.stream()
                        .filter(LoggedCall::wasServed)
                        .collect(groupingBy(CallerImpact::route, TreeMap::new, toList()));
        byRoute.keySet().removeIf(property.negate());
        List<LoggedCall> calls = byRoute.values().stream().flatMap(List::stream).toList();
        String callers =
                (byRoute.size() == 1 ? "is" : "are")
                        + " called by "
                        + LoggedCall.describeCallers(calls);
        return calls.isEmpty()
                ? Optional.empty()
                : Optional.of(String.format(format, to, Baseline.some(byRoute.keySet()), callers));
    }

    /** The gate compares the route for Prometheus after each replacement. */
    private boolean isUnknown(String route) {
        return new GeneratedDifferences(from, to, usage.hasAdapter()).route(route)
                        == GeneratedDifferences.Route.UNKNOWN
                && !isRemoved(route)
                && !PublicRoutes.isMetrics(route);
    }

    /** A counter does not show the parameters that select a handler, and counts peers too. */
    private boolean isRemovedWithAnyParameters(String route) {
        return isRemoved(route)
                && isRemoved(route + "?search=accurate")
                && !PublicRoutes.isForPeers(route);
    }

    private boolean needsAdapter(String route) {
        return !isRemoved(route, true) && !PublicRoutes.isHealthCheck(route);
    }

    private int access(String route, String release) {
        return ACCESS.indexOf(ReleaseDifferences.answer(ReleaseDifferences.ROUTE + route, release));
    }

    private boolean isRemoved(String route) {
        return isRemoved(route, usage.hasAdapter());
    }

    private boolean isRemoved(String route, boolean hasAdapter) {
        // a release can also keep the mapping of a route that always fails
        boolean fails = ReleaseDifferences.isRemoved(ReleaseDifferences.ROUTE + route, from, to);
        if (to.equals(ReleaseDifferences.MEMBER)) {
            return fails;
        }
        GeneratedDifferences mapped = new GeneratedDifferences(from, to, hasAdapter);
        return (fails && !mapped.isRestored(route))
                || mapped.route(route) == GeneratedDifferences.Route.REMOVED;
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
                .filter(call -> !isFallback(call))
                .collect(groupingBy(CallerImpact::route, TreeMap::new, toList()))
                .values();
    }

    /**
     * A Java SDK with gRPC asks for the server's status over HTTP only while it is disconnected.
     * From 2.3 on, it registers over HTTP only at servers before 2.3.
     */
    static boolean isFallback(LoggedCall call) {
        String route = CallerImpact.route(call);
        return (route.equals(PublicRoutes.sdkStatus())
                        && call.userAgent().matches("Nacos-Java-Client:v[2-9].*"))
                || (PublicRoutes.isRegistration(route)
                        && call.userAgent().matches("Nacos-Java-Client:v(2\\.[3-9]|[3-9]).*"));
    }
}
