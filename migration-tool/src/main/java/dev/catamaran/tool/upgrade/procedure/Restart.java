package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.upgrade.check.UpgradeCheck;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restarts the servers of a cluster one after the other, on the release that they run. */
final class Restart implements Procedure {

    static final List<Task> TASKS =
            List.of(Tasks.PREFLIGHT, Tasks.restart(Kind.RESTART), Tasks.REBALANCE);

    @Override
    public List<Task> tasks() {
        return TASKS;
    }

    @Override
    public Optional<JobProgress> plan(Planning planning)
            throws IOException, StepFailedException, InterruptedException {
        Handover.refuseIfOpen(planning);
        if (planning.file().replacement().isSingleServer()) {
            throw new StepFailedException(
                    "a single server has no peer to take its clients. Restart it as you usually"
                            + " do");
        }
        planning.observer().say("note: " + SecurityNotes.ROTATION);
        return Optional.of(job(planning, Purpose.RESTART));
    }

    /** Checks that every server can be restarted, and plans that. */
    static JobProgress job(Planning planning, Purpose purpose)
            throws StepFailedException, InterruptedException {
        if (!planning.file().has(CommandName.STOP_SAME)) {
            throw new StepFailedException(
                    "your own commands cannot restart a cluster. Write a file with catamaran"
                            + " upgrade init --ssh, --compose or --statefulset");
        }
        String release =
                requireHealthy(planning, "a restart needs a healthy cluster of Nacos 2.x or 3.x");
        requireSafe(planning);
        planning.platform()
                .traffic()
                .describe()
                .forEach(
                        note ->
                                planning.observer()
                                        .say("note: " + note.replace(CheckResult.CALLERS, "")));

        int servers = planning.file().nodes().size();
        List<Step> steps = new ArrayList<>(List.of(new Step(Kind.PREFLIGHT, 0, release, release)));
        steps.addAll(Step.numbered(Kind.RESTART, 1, servers, release, release));
        if (servers > 1) {
            steps.add(new Step(Kind.REBALANCE, 0, release, release));
        }
        return JobProgress.of(planning.spec(purpose, release, release, Database.NONE), steps);
    }

    /** Returns the release of the first server. */
    static String requireHealthy(Planning planning, String need)
            throws StepFailedException, InterruptedException {
        Observer observer = planning.observer();
        Planning.refuse(
                need + ". Repair what catamaran doctor reports, or upgrade first",
                observer.poll(
                        "a healthy cluster",
                        Duration.ofSeconds(15),
                        () -> observer.state().unready(Kind.RESTART.allowed())));
        return observer.awaitState("a healthy cluster", now -> now.unready(Kind.RESTART.allowed()))
                .nodes()
                .get(0)
                .version();
    }

    /** Fails if a restart would cost the majority, or could not keep clients away. */
    static void requireSafe(Planning planning) throws StepFailedException, InterruptedException {
        if (planning.file().nodes().size() == 2) {
            throw new StepFailedException(
                    "this needs restarts, and two servers lose their raft majority with each. Add a"
                            + " third server, or make the change and restart them yourself in a"
                            + " maintenance window");
        }
        List<Finding> findings =
                UpgradeCheck.missingFilters(
                        planning.file(), planning.platform(), planning.accepted());
        if (!findings.isEmpty()) {
            throw StepFailedException.of("the restarts cannot begin", findings);
        }
    }
}
