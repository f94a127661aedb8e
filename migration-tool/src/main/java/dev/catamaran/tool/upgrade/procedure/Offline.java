package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Step.Property.RESTARTS;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.file.CommandName;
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
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Stops all servers, and starts the target on a converted copy of their data. The old data stays,
 * so a rollback is possible even after the job has ended.
 */
class Offline extends Direct {

    private static final List<Task> TASKS =
            with(
                    CLOSE_DOUBLE_WRITE,
                    Tasks.replacement(Kind.REPLACE),
                    Tasks.restart(Kind.RETURN).confirmed());

    @Override
    public List<Task> tasks() {
        return TASKS;
    }

    @Override
    Optional<Finding> misfit(ClusterState cluster) {
        return Finding.noWay("a staged upgrade has begun", "finish it, or roll it back")
                .when(!cluster.running(Software.CATAMARAN).isEmpty());
    }

    @Override
    List<Step> replacements(String from, String to, int servers) {
        return List.of(new Step(Kind.REPLACE, 0, from, to));
    }

    @Override
    JobProgress turnBack(Planning planning, ClusterState cluster, Optional<JobProgress> upgrade)
            throws StepFailedException, InterruptedException {
        if (inheritsOnlyLock(planning, cluster)) {
            return releaseOnly(planning, cluster, upgrade);
        }
        String target = targetToLeave(planning, cluster);
        JobProgress back =
                withStepsBack(planning, upgrade, List.of(new Step(Kind.RETURN, 0, "", target)))
                        .with(Mark.NODE, cluster.nodes().get(0).address());
        if (back.spec().from().isEmpty()) {
            back = back.with(back.spec().withFrom(earlierRelease(planning, cluster, target)));
        }
        if (planning.replacing().isEmpty()) {
            return back;
        }

        JobProgress known = planning.known().orElseThrow();
        String node = planning.replacing().get();
        // the old servers of an undo may have newer writes than the target, which had no client
        if (!known.hasBegun(CommandName.PUT_BACK, node)
                && (known.has(Mark.ANSWERED) || known.hasBegun(CommandName.START_NEW, node))) {
            back = back.with(Mark.TARGET_STARTED, "yes");
        }
        // A server that the step or its undo has only just started lacks the operators' edits, so
        // the baseline from before its start stays.
        boolean justStarted =
                known.hasBegun(CommandName.START_OLD, node)
                        || known.has(Mark.EDITS_PENDING)
                        || (!known.has(Mark.OUTAGE) && cluster.nodes().get(0).runsAtLeast(target));
        return !planning.takesOver() && known.has(Mark.BASELINE) && justStarted
                ? back.with(Mark.BASELINE, "yes")
                : back;
    }

    /** Only for the plan's text, so a node that cannot tell it stops nothing. */
    private static String earlierRelease(Planning planning, ClusterState cluster, String target)
            throws InterruptedException {
        try {
            return planning.platform()
                    .savedRelease(cluster.nodes().get(0).address(), target)
                    .orElse("");
        } catch (IOException unknown) {
            return "";
        }
    }

    /**
     * The release that the rollback stops. Without a job, it fails unless the old one can return.
     */
    private static String targetToLeave(Planning planning, ClusterState cluster)
            throws StepFailedException, InterruptedException {
        NodeState server =
                cluster.nodes().stream()
                        .filter(node -> node.release().isPresent())
                        .findFirst()
                        .orElse(cluster.nodes().get(0));
        if (planning.known().isPresent()) {
            String target = planning.known().get().spec().to();
            if (planning.replacing().isEmpty() && !server.runsAtLeast(target)) {
                throw new StepFailedException("the server has not been replaced");
            }
            return target;
        }
        Optional<String> silent =
                server.runs(Software.NONE) ? planning.platform().targetRelease() : Optional.empty();
        if (server.release().isEmpty() && silent.isEmpty()) {
            throw new StepFailedException(
                    "the rollback cannot begin: %s. Start the new server, or the old one by hand"
                            .formatted(String.join("; ", server.problems())));
        }
        if (silent.isEmpty()
                && !server.runsRelease(
                        release -> UpgradePolicy.canEndAt(Strategy.OFFLINE, release))) {
            throw new StepFailedException("the server has not been replaced");
        }

        String target = silent.orElse(server.version());
        try {
            planning.platform().requireWayBack(target);
            planning.platform().supplyPrograms(cluster);
        } catch (IOException e) {
            throw new StepFailedException("the rollback cannot begin: " + e.getMessage());
        }
        Optional<String> other =
                planning.platform().knownTarget().filter(named -> !named.equals(target));
        if (other.isPresent()) {
            throw new StepFailedException(
                    "the server runs Nacos %s, and this file leads to %s. To leave %1$s, use the file that led to it"
                            .formatted(target, other.get()));
        }
        return target;
    }

    @Override
    boolean stopsAllServers(List<Step> steps) {
        return steps.stream().anyMatch(step -> step.has(RESTARTS));
    }

    @Override
    String gaps(UpgradeFile file, List<Step> steps) {
        return PlanText.gapsOfOutage("one to three");
    }

    @Override
    String rollbackLimit(List<Step> steps) {
        return "possible even after the upgrade, until a cleanup removes the old release";
    }
}
