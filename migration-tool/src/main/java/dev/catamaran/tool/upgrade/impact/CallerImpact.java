package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.release.BehaviorChange;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Turns the table of release differences and the evidence of use into findings. Pure. */
public final class CallerImpact {

    /**
     * A corrected caller stays in the access log, so the operator can accept calls up to a time.
     */
    private static final String CALLS_UNTIL = "calls-until=";

    private static final Pattern OFFERED_CUTOFF =
            Pattern.compile("(?<=--accept )calls-until=\\S+Z");

    private CallerImpact() {}

    /**
     * Compares each running release with each later one that will serve its callers.
     *
     * @param targets may include {@link ReleaseDifferences#MEMBER}
     */
    public static CheckResult assess(
            Collection<String> running, List<String> targets, Usage all, Set<String> accepted) {
        List<Finding> findings = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (String key : accepted) {
            if (key.startsWith(CALLS_UNTIL) && cutoff(key).isEmpty()) {
                String remedy = "write it as calls-until=2026-01-31T08:00:00Z";
                String evidence = "--accept " + key + " names no time";
                findings.add(new Finding("", "calls-until", evidence, remedy));
            }
        }
        Usage open = all.withCalls(call -> !isBeforeCutoff(call, accepted));
        CheckResult behaviors = behaviors(running, targets, open);
        findings.addAll(behaviors.findings());
        Usage usage = open.withCalls(LoggedCall::wasServed);
        if (targets.stream().allMatch(ReleaseDifferences.MEMBER::equals)) {
            notes.add(
                    "The target's release is unknown, so the callers were not checked against it."
                            + " catamaran plan lists what changes between two releases.");
        }
        CheckResult others = CheckResult.ofNotes(behaviors.notes());
        Set<String> metrics = new HashSet<>(usage.metrics());
        Set<String> namedRoutes = new HashSet<>();
        List<String> releases =
                targets.stream().filter(to -> !to.equals(ReleaseDifferences.MEMBER)).toList();
        for (int i = 1; i < releases.size(); i++) {
            findings.addAll(
                    new RouteImpact(releases.get(i - 1), releases.get(i), usage, namedRoutes)
                            .changedFields());
        }
        for (String from : running) {
            for (String to : targets) {
                RouteImpact routes = new RouteImpact(from, to, usage, namedRoutes);
                if (to.equals(ReleaseDifferences.MEMBER)) {
                    notes.addAll(routes.notes());
                    findings.addAll(new PermissionImpact(from, to, usage).findings());
                } else if (NacosReleases.version(from).compareTo(NacosReleases.version(to)) < 0) {
                    notes.addAll(routes.notes());
                    findings.addAll(routes.findings());
                    ChannelImpact channels =
                            new ChannelImpact(
                                    new GeneratedDifferences(from, to, usage.hasAdapter()), usage);
                    if (findings.stream().noneMatch(ChannelImpact::isSetting)) {
                        findings.addAll(channels.findings());
                    }
                    others =
                            others.and(channels.pushes())
                                    .and(channels.metrics(metrics))
                                    .withNotes(routes.unknownRoutes());
                    findings.addAll(new NamespaceImpact(from, to, usage).findings());
                    findings.addAll(new PermissionImpact(from, to, usage).findings());
                    if (NacosReleases.renamesDefaultNamespace(
                                    NacosReleases.version(from), NacosReleases.version(to))
                            && usage.missesCallers()) {
                        notes.add(
                                PublicRoutes.balancerAdvice(to)
                                        + " Change that before the first step.");
                    }
                }
            }
        }
        Predicate<Finding> isAccepted = one -> accepted.contains(one.check());
        findings.stream()
                .filter(isAccepted)
                .forEach(one -> notes.add(CheckResult.ACCEPTED + one.evidence() + "."));
        return CheckResult.of(withOneCutoff(findings.stream().filter(isAccepted.negate()).toList()))
                .and(others)
                .withNotes(notes.stream().map(CheckResult.CALLERS::concat).toList());
    }

    /** The latest time covers all findings, and lets those with one remedy stand together. */
    private static List<Finding> withOneCutoff(List<Finding> findings) {
        String latest =
                findings.stream()
                        .flatMap(one -> OFFERED_CUTOFF.matcher(one.remedy()).results())
                        .map(MatchResult::group)
                        .max(Comparator.naturalOrder())
                        .orElse("");
        return findings.stream()
                .map(
                        one ->
                                new Finding(
                                        one.node(),
                                        one.check(),
                                        one.evidence(),
                                        OFFERED_CUTOFF.matcher(one.remedy()).replaceAll(latest)))
                .distinct()
                .toList();
    }

    /** Judges each changed behaviour once, for the first target that introduces it. */
    private static CheckResult behaviors(
            Collection<String> running, List<String> targets, Usage usage) {
        List<GeneratedDifferences> upgrades =
                targets.stream()
                        .filter(to -> !to.equals(ReleaseDifferences.MEMBER))
                        .flatMap(
                                to ->
                                        running.stream()
                                                .map(
                                                        from ->
                                                                new GeneratedDifferences(
                                                                        from,
                                                                        to,
                                                                        usage.hasAdapter())))
                        .toList();
        CheckResult result = CheckResult.NOTHING;
        List<String> unseen = new ArrayList<>();
        for (BehaviorChange change : BehaviorChange.ALL) {
            Optional<GeneratedDifferences> first =
                    upgrades.stream().filter(one -> one.introduces(change)).findFirst();
            if (first.isPresent()) {
                BehaviorImpact impact = new BehaviorImpact(change, first.get().to(), usage);
                result = result.and(impact.judge());
                if (change.needsAccessLog()) {
                    unseen.add(change.name());
                }
            }
        }
        if (!usage.missesCallers()) {
            return result;
        }
        List<String> removed =
                upgrades.stream()
                        .flatMap(one -> one.removedRoutes().stream())
                        .filter(route -> !PublicRoutes.isForPeers(route))
                        .distinct()
                        .toList();
        if (!removed.isEmpty()) {
            unseen.add("%d removed HTTP routes".formatted(removed.size()));
            result =
                    result.withNotes(
                            List.of(
                                    "These routes are no longer served: "
                                            + String.join(", ", removed)));
        }
        String note =
                "whether such callers depend on what changes: %s. upgrade check --verbose explains"
                        + " each.";
        return unseen.isEmpty()
                ? result
                : result.withNotes(
                        List.of(
                                CheckResult.NOT_COMPARED
                                        + note.formatted(String.join(", ", unseen))));
    }

    /** Whether a different answer to this call is already accepted, or is judged here alone. */
    public static boolean isAccepted(LoggedCall call, Set<String> accepted) {
        String route = route(call);
        return isBeforeCutoff(call, accepted)
                || PublicRoutes.isHealthCheck(route)
                || RouteImpact.isFallback(call)
                || (accepted.contains(AdminLoginImpact.ROUTES_CLOSED)
                        && PublicRoutes.isOldAdminRoute(route))
                || BehaviorChange.ALL.stream()
                        .filter(change -> accepted.contains(change.name()))
                        .anyMatch(change -> change.calls().matcher(call.text()).find())
                || (accepted.contains(NamespaceImpact.CHANGED)
                        && NamespaceImpact.ALIASES.contains(call.namespace()));
    }

    /** Whether the operator has accepted that a target lacks this route. */
    public static boolean mayBeRemoved(String route, Set<String> accepted) {
        return accepted.contains(RouteImpact.REMOVED) && GeneratedDifferences.isEverRemoved(route);
    }

    /** Whether the operator has accepted that a target changes this field of a route's answer. */
    public static boolean mayBeChanged(String route, String field, Set<String> accepted) {
        return accepted.contains(RouteImpact.FIELDS)
                && GeneratedDifferences.knowsField(route, field);
    }

    static String route(LoggedCall call) {
        return PublicRoutes.of(call.method(), call.path(), call.parameters());
    }

    /** A finding whose remedy ends with how to go on with these calls in the log. */
    static Finding finding(String check, String evidence, String remedy, List<LoggedCall> calls) {
        String ended = ". Once these calls have ended, add --accept ";
        String once =
                calls.stream()
                        .flatMap(call -> call.lastSeen().stream())
                        .max(Comparator.naturalOrder())
                        .map(last -> ended + CALLS_UNTIL + last)
                        .orElse("");
        String regardless = ". To upgrade regardless, add --accept " + check;
        return new Finding("", check, evidence, remedy + once + regardless);
    }

    static boolean isBeforeCutoff(LoggedCall call, Set<String> accepted) {
        return accepted.stream()
                .filter(key -> key.startsWith(CALLS_UNTIL))
                .flatMap(key -> cutoff(key).stream())
                .anyMatch(
                        cutoff ->
                                call.lastSeen().filter(seen -> !seen.isAfter(cutoff)).isPresent());
    }

    private static Optional<Instant> cutoff(String key) {
        try {
            return Optional.of(Instant.parse(key.substring(CALLS_UNTIL.length())));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
