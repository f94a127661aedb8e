package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Step.Property.UPGRADES_NACOS;

import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Replaces the servers of a cluster of 2.x or 3.x with a later release, one after the other. */
final class Rolling extends Direct {

    private static final List<Task> TASKS =
            with(
                    CLOSE_DOUBLE_WRITE,
                    Tasks.replacement(Kind.ROLL),
                    Tasks.replacement(Kind.LAST_ROLL).withConsent(Rolling::mayReplaceLast),
                    Tasks.REBALANCE,
                    Tasks.restart(Kind.ROLL_BACK));

    @Override
    public List<Task> tasks() {
        return TASKS;
    }

    private static boolean mayReplaceLast(Run run) {
        if (run.step().crossesTo3x()) {
            run.observer()
                    .say(
                            "Before the last server of 2.x stops: "
                                    + PublicRoutes.balancerAdvice(run.step().to()));
        }
        return run.isConfirmed();
    }

    @Override
    Optional<Finding> misfit(ClusterState cluster) {
        if (!cluster.running(Software.NACOS_1).isEmpty()
                || !cluster.running(Software.CATAMARAN).isEmpty()) {
            return Optional.of(
                    Finding.noWay(
                            "a roll needs Nacos 2.x on every node",
                            "write the file again with catamaran upgrade init"));
        }
        return Finding.noWay(UpgradePolicy.EMBEDDED_STORAGE)
                .when(!cluster.where(NodeState::hasEmbeddedStorage).isEmpty());
    }

    @Override
    List<Step> replacements(String from, String to, int servers) {
        List<Step> steps = new ArrayList<>(Step.numbered(Kind.ROLL, 1, servers - 1, from, to));
        steps.add(new Step(Kind.LAST_ROLL, servers, from, to));
        steps.add(new Step(Kind.REBALANCE, 0, from, to));
        return steps;
    }

    @Override
    JobProgress turnBack(Planning planning, ClusterState cluster, Optional<JobProgress> upgrade)
            throws StepFailedException {
        boolean isAtStart =
                cluster.runsOneRelease()
                        && planning.known()
                                .filter(
                                        job ->
                                                job.spec()
                                                        .from()
                                                        .equals(cluster.nodes().get(0).version()))
                                .isPresent();
        if (isAtStart || inheritsOnlyLock(planning, cluster)) {
            return releaseOnly(planning, cluster, upgrade);
        }
        List<Step> steps =
                planning.known()
                        .flatMap(JobProgress::current)
                        .or(() -> rollBetween(cluster).filter(any -> planning.takesOver()))
                        .map(step -> stepsBack(cluster, step, planning.replacing()))
                        .orElse(List.of());
        if (steps.isEmpty()) {
            throw new StepFailedException(
                    "no server can go back: a roll returns only while it is unfinished, and a"
                            + " server of the earlier release runs");
        }
        JobProgress back = withStepsBack(planning, upgrade, steps);
        // a node that was left half replaced goes back first, while the others keep their majority
        return planning.replacing()
                .filter(node -> !cluster.node(node).runsBefore(steps.get(0).to()))
                .map(node -> back.with(Mark.NODE, node))
                .orElse(back);
    }

    /** The step that has left two releases in a cluster, for a job that has shared no progress. */
    private static Optional<Step> rollBetween(ClusterState cluster) {
        return cluster.oldestRelease()
                .flatMap(
                        oldest ->
                                cluster.newestRelease()
                                        .filter(newest -> newest.compareTo(oldest) > 0)
                                        .map(
                                                newest ->
                                                        new Step(
                                                                Kind.ROLL,
                                                                1,
                                                                oldest.text(),
                                                                newest.text())));
    }

    /**
     * The steps back from the step at which the upgrade stands; none if no server can go back.
     *
     * @param replacing the node that this step has chosen
     */
    private static List<Step> stepsBack(
            ClusterState cluster, Step current, Optional<String> replacing) {
        // until the last step has chosen its node, a silent server may be the last earlier one
        boolean mayBeSilent = current.kind() == Kind.ROLL || replacing.isEmpty();
        Predicate<NodeState> mayBeEarlier =
                node -> node.runsBefore(current.to()) || (mayBeSilent && node.release().isEmpty());
        Predicate<NodeState> isBetween =
                node -> node.release().isEmpty() && replacing.equals(Optional.of(node.address()));
        if (!current.has(UPGRADES_NACOS)
                || cluster.where(mayBeEarlier).isEmpty()
                || cluster.where(isBetween.or(node -> node.runsAtLeast(current.to()))).isEmpty()) {
            return List.of();
        }
        // a server that is just restarting may be of the later release, and a spare step does
        // nothing
        int count = cluster.where(node -> !node.runsBefore(current.to())).size();
        return Step.numbered(Kind.ROLL_BACK, 1, count, current.from(), current.to());
    }

    @Override
    boolean stopsAllServers(List<Step> steps) {
        return false;
    }

    @Override
    String gaps(UpgradeFile file, List<Step> steps) {
        return PlanText.gapsOfRestarts(file);
    }
}
