package dev.catamaran.tool.upgrade.plan;

import static dev.catamaran.tool.release.NacosReleases.version;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Method;
import dev.catamaran.tool.release.UpgradePolicy.Obstacle;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Decides the steps of the strategies in which Nacos replaces Nacos. */
public final class SwapPlanner {

    private SwapPlanner() {}

    private static boolean isBefore(MemberVersion one, MemberVersion other) {
        return one.compareTo(other) < 0;
    }

    /**
     * Why the servers cannot be taken to the last of these releases.
     *
     * @param releases those that the file supplies
     */
    public static List<Finding> obstacles(
            ClusterState cluster, Way way, List<String> releases, Set<String> accepted) {
        Optional<MemberVersion> oldest = cluster.oldestRelease();
        if (oldest.isEmpty() || releases.isEmpty()) {
            // other findings say why
            return List.of();
        }
        MemberVersion from = oldest.get();
        MemberVersion target = version(releases.get(releases.size() - 1));
        Run run = new Run(Method.valueOf(way.name()), from, target);
        return clusterObstacle(cluster, run)
                .or(() -> UpgradePolicy.obstacle(run).flatMap(SwapPlanner::noWay))
                .or(() -> hopObstacle(from, target, hops(from, releases)))
                .or(() -> untested(run.method(), target, accepted))
                .stream()
                .toList();
    }

    private static Optional<Finding> hopObstacle(
            MemberVersion from, MemberVersion target, Set<MemberVersion> hops) {
        String remedy = "remove it from via in the file";
        if (UpgradePolicy.mustSkip2x(from, target)
                && !hops.stream().allMatch(NacosReleases::isNacos3)) {
            return noWay("a roll to Nacos 3.x passes no release of 2.x", remedy);
        }
        return hops.stream()
                .flatMap(hop -> UpgradePolicy.unlisted(hop).stream())
                .findFirst()
                .flatMap(unlisted -> noWay(unlisted.reason(), remedy));
    }

    /** Refuses a target that was never run, unless the operator accepts it. */
    static Optional<Finding> untested(Method method, MemberVersion target, Set<String> accepted) {
        return UpgradePolicy.untested(method, target)
                .filter(one -> !accepted.contains(one.id()))
                .map(one -> new Finding("", one.id(), one.reason(), one.remedy()));
    }

    private static Optional<Finding> clusterObstacle(ClusterState cluster, Run run) {
        if (run.method() == Method.SINGLE) {
            return cluster.nodes().get(0).leaders().isEmpty()
                    ? Optional.empty()
                    : noWay(
                            "the server runs in cluster mode",
                            "write the file again with catamaran upgrade init; for a cluster of"
                                    + " one, use parallel clusters, as catamaran plan describes");
        }
        if (run.method() == Method.OFFLINE) {
            return cluster.running(Software.CATAMARAN).isEmpty()
                    ? Optional.empty()
                    : noWay("a staged upgrade has begun", "finish it, or roll it back");
        }
        if (Method.of(false, run.from()) != Method.ROLLING
                || !cluster.running(Software.CATAMARAN).isEmpty()) {
            return noWay(
                    "a roll needs Nacos 2.x on every node",
                    "write the file again with catamaran upgrade init");
        }
        return cluster.nodes().stream()
                        .anyMatch(
                                node -> node.leaders().containsKey(Planner.EMBEDDED_STORAGE_GROUP))
                ? noWay(UpgradePolicy.EMBEDDED_STORAGE)
                : Optional.empty();
    }

    static Optional<Finding> noWay(Obstacle obstacle) {
        return noWay(obstacle.reason(), obstacle.remedy());
    }

    static Optional<Finding> noWay(String evidence, String remedy) {
        return Optional.of(new Finding("", "no-way", evidence, remedy));
    }

    /** The supplied releases after the oldest server's, in order, up to the target. */
    private static Set<MemberVersion> hops(MemberVersion from, List<String> releases) {
        MemberVersion target = version(releases.get(releases.size() - 1));
        Set<MemberVersion> hops = new TreeSet<>(Set.of(target));
        releases.stream()
                .map(NacosReleases::version)
                .filter(one -> isBefore(from, one) && isBefore(one, target))
                .forEach(hops::add);
        return hops;
    }

    /**
     * The steps for servers without obstacles.
     *
     * @param doubleWrite whether any server still keeps its 1.x store
     */
    public static List<Step> upgrade(
            ClusterState cluster, Way way, CheckResult check, boolean doubleWrite) {
        MemberVersion oldest = cluster.oldestRelease().orElseThrow();
        String target = check.target();
        Function<Kind, Step> step = kind -> new Step(kind, 0, oldest.text(), target);
        Kind backup = check.extensions().database().isPresent() ? Kind.EXPORT : Kind.BACKUP;
        List<Step> steps = new ArrayList<>(List.of(step.apply(Kind.PREFLIGHT), step.apply(backup)));
        if (check.usesMysql()) {
            steps.add(step.apply(Kind.SCHEMA));
        }
        steps.add(step.apply(Kind.PROVE));
        // also offline: after a cold start, Nacos 2.0 would copy its older 1.x store over the other
        if (doubleWrite) {
            steps.add(step.apply(Kind.DOUBLE_WRITE));
        }
        if (way.hasOutage()) {
            steps.add(step.apply(Kind.REPLACE));
        } else {
            steps.addAll(rolls(cluster, oldest, check.releases()));
            steps.add(step.apply(Kind.REBALANCE));
        }
        steps.add(step.apply(Kind.COMPARE));
        return steps;
    }

    private static List<Step> rolls(
            ClusterState cluster, MemberVersion oldest, List<String> releases) {
        List<Step> steps = new ArrayList<>();
        String from = oldest.text();
        for (MemberVersion hop : hops(oldest, releases)) {
            String to = hop.text();
            for (int left = cluster.where(node -> node.runsBefore(to)).size(); left > 0; left--) {
                Kind kind = left == 1 ? Kind.LAST_ROLL : Kind.ROLL;
                steps.add(new Step(kind, steps.size() + 1, from, to));
            }
            from = to;
        }
        return steps;
    }

    /**
     * The steps back within the unfinished hop of a roll; none if no server can go back.
     *
     * @param current the step at which the upgrade stands
     * @param replacing the node that this step has chosen
     */
    public static List<Step> rollback(
            ClusterState cluster, Step current, Optional<String> replacing) {
        // until the last step has chosen its node, a silent server may be the last earlier one
        boolean mayBeSilent = current.kind() == Kind.ROLL || replacing.isEmpty();
        Predicate<NodeState> mayBeEarlier =
                node -> node.runsBefore(current.to()) || (mayBeSilent && node.release().isEmpty());
        if (!current.swapsForward() || cluster.where(mayBeEarlier).isEmpty()) {
            return List.of();
        }
        Predicate<NodeState> isBetween =
                node -> node.release().isEmpty() && replacing.equals(Optional.of(node.address()));
        int moved = cluster.where(isBetween.or(node -> node.runsAtLeast(current.to()))).size();
        // a server that is just restarting may be of the later release, and a spare step does
        // nothing
        int steps = moved == 0 ? 0 : cluster.where(node -> !node.runsBefore(current.to())).size();
        return IntStream.rangeClosed(1, steps)
                .mapToObj(number -> new Step(Kind.ROLL_BACK, number, current.from(), current.to()))
                .toList();
    }
}
