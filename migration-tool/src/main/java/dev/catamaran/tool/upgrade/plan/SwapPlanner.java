package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Decides the steps of the rolling and the single way, in which Nacos replaces Nacos. */
public final class SwapPlanner {

    /** The key by which the operator accepts a target that was never run. */
    public static final String UNTESTED_TARGET = "untested-target";

    /** The releases of 3.x that a roll has run to; see docs/compatibility.md. */
    private static final Set<String> TESTED_3X = Set.of("3.0.3");

    private static final MemberVersion FIRST_WITH_STORE_METRICS = version("2.0.2");
    private static final MemberVersion WITHOUT_1X_STORE = version("2.2.0");
    private static final MemberVersion LAST_2X = version("2.5.0");
    private static final MemberVersion FIRST_3X = version("3.0.0");
    private static final MemberVersion WITHOUT_HTTP_CLIENTS = version("3.2.0");
    private static final MemberVersion WITHOUT_NAMESPACE_MIGRATION = version("3.3.0");

    private SwapPlanner() {}

    private static MemberVersion version(String text) {
        return MemberVersion.parse(text).orElseThrow();
    }

    private static boolean isBefore(MemberVersion one, MemberVersion other) {
        return one.compareTo(other) < 0;
    }

    /** Whether a server of this release has the 1.x store beside the 2.x store. */
    public static boolean hasTwoStores(MemberVersion release) {
        return !isBefore(release, FIRST_WITH_STORE_METRICS) && isBefore(release, WITHOUT_1X_STORE);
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
        Optional<Finding> closed =
                way == Way.SINGLE
                        ? whyNoSingleWay(cluster, from, target)
                        : whyNoRoll(cluster, from, target);
        if (!isBefore(from, target)) {
            closed =
                    noWay(
                            "every server runs Nacos %s or later already".formatted(target),
                            "name a later release as the target");
        }
        if (closed.isPresent() || way == Way.SINGLE) {
            return closed.stream().toList();
        }
        List<Finding> findings = new ArrayList<>();
        if (!isBefore(target, FIRST_3X)
                && !TESTED_3X.contains(target.text())
                && !accepted.contains(UNTESTED_TARGET)) {
            findings.add(
                    new Finding(
                            "",
                            UNTESTED_TARGET,
                            "of Nacos 3.x, the driver has only run to %s, and the target is %s"
                                    .formatted(String.join(", ", new TreeSet<>(TESTED_3X)), target),
                            "take that release. Or read the target's upgrade notes, add the tables"
                                    + " that it needs, and give --accept "
                                    + UNTESTED_TARGET));
        }
        return findings;
    }

    private static Optional<Finding> whyNoSingleWay(
            ClusterState cluster, MemberVersion from, MemberVersion target) {
        if (!cluster.nodes().get(0).leaders().isEmpty()) {
            return noWay("the server runs in cluster mode", "see catamaran plan");
        }
        if (isBefore(from, version("1.3.0"))
                || !isBefore(from, LAST_2X)
                || isBefore(target, LAST_2X)
                || !isBefore(target, FIRST_3X)) {
            return noWay(
                    "a single server goes from 1.3 to 2.4 to Nacos 2.5, not from %s to %s"
                            .formatted(from, target),
                    "name a target of 2.5, or see catamaran plan");
        }
        return Optional.empty();
    }

    private static Optional<Finding> whyNoRoll(
            ClusterState cluster, MemberVersion from, MemberVersion target) {
        if (from.below2() || !cluster.running(Software.CATAMARAN).isEmpty()) {
            return noWay(
                    "a roll needs Nacos 2.x on every node",
                    "write the file again with catamaran upgrade init");
        }
        if (isBefore(from, FIRST_WITH_STORE_METRICS) || !isBefore(from, FIRST_3X)) {
            return noWay("a roll begins at 2.0.2 to 2.5, not at " + from, "see catamaran plan");
        }
        if (cluster.nodes().stream()
                .anyMatch(node -> node.leaders().containsKey(Planner.EMBEDDED_STORAGE_GROUP))) {
            return noWay(
                    "the cluster keeps its configuration in embedded storage",
                    "move it to a database first, with catamaran schema import-derby");
        }
        if (isBefore(target, LAST_2X) || (isBefore(from, LAST_2X) && !isBefore(target, FIRST_3X))) {
            return noWay(
                    "a roll from %s ends at 2.5, not at %s".formatted(from, target),
                    "name a target of 2.5; a second upgrade can go on to 3.x");
        }
        if (!isBefore(target, WITHOUT_NAMESPACE_MIGRATION)) {
            return noWay(
                    "Nacos %s does not migrate the configs of the default namespace, which would vanish"
                            .formatted(target),
                    "go to a release from 3.0 to 3.2 first");
        }
        return Optional.empty();
    }

    private static Optional<Finding> noWay(String evidence, String remedy) {
        return Optional.of(new Finding("", "no-way", evidence, remedy));
    }

    /** The supplied releases after the oldest server's, in order, up to the target. */
    private static Set<MemberVersion> hops(MemberVersion from, List<String> releases) {
        MemberVersion target = version(releases.get(releases.size() - 1));
        Set<MemberVersion> hops = new TreeSet<>(Set.of(target));
        releases.stream()
                .map(SwapPlanner::version)
                .filter(one -> isBefore(from, one) && isBefore(one, target))
                .forEach(hops::add);
        return hops;
    }

    /** The clients that this target no longer serves. */
    public static List<Client> cutOff(List<Client> clients, String target) {
        return isBefore(version(target), WITHOUT_HTTP_CLIENTS)
                ? List.of()
                : clients.stream().filter(client -> !client.grpc()).toList();
    }

    /**
     * The steps for servers without obstacles.
     *
     * @param doubleWrite whether any server still keeps its 1.x store
     */
    public static List<Step> upgrade(
            ClusterState cluster, Way way, CheckResult check, boolean doubleWrite) {
        MemberVersion oldest = cluster.oldestRelease().orElseThrow();
        String target = check.releases().get(check.releases().size() - 1);
        Function<Kind, Step> step = kind -> new Step(kind, 0, oldest.text(), target);
        List<Step> steps =
                new ArrayList<>(List.of(step.apply(Kind.PREFLIGHT), step.apply(Kind.BACKUP)));
        if (!check.embedded()) {
            steps.add(step.apply(Kind.SCHEMA));
        }
        steps.add(step.apply(Kind.PROVE));
        if (way == Way.SINGLE) {
            steps.add(step.apply(Kind.REPLACE));
        } else {
            if (doubleWrite) {
                steps.add(step.apply(Kind.DOUBLE_WRITE));
            }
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
                steps.add(
                        new Step(
                                left == 1 ? Kind.LAST_ROLL : Kind.ROLL,
                                steps.size() + 1,
                                from,
                                to));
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
        if (!current.swapsForward()
                || cluster.where(node -> node.runsBefore(current.to())).isEmpty()) {
            return List.of();
        }
        int moved =
                cluster.where(
                                node ->
                                        node.runsAtLeast(current.to())
                                                || (node.release().isEmpty()
                                                        && replacing.equals(
                                                                Optional.of(node.address()))))
                        .size();
        return IntStream.rangeClosed(1, moved)
                .mapToObj(number -> new Step(Kind.ROLL_BACK, number, current.from(), current.to()))
                .toList();
    }
}
