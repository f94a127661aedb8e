package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.upgrade.plan.Step.Property.RESTARTS;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.task.Tasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Returns upgraded servers to the operator's own definition, and restarts those that differ. */
final class Handover implements Procedure {

    private static final Task PREFLIGHT =
            Task.of(
                    Kind.PREFLIGHT,
                    run ->
                            hasRestarts(run.job().progress())
                                    ? Tasks.PREFLIGHT.work().run(run)
                                    : "your definition matches the running servers");

    @Override
    public List<Task> tasks() {
        return List.of(PREFLIGHT, Tasks.restart(Kind.RESTART), Tasks.REBALANCE);
    }

    @Override
    public void beforeStep(Run run) throws IOException {
        run.job().inspector().definition().orElseThrow().begin();
    }

    static void refuseIfOpen(Planning planning)
            throws IOException, StepFailedException, InterruptedException {
        Optional<OwnDefinition> definition = planning.platform().definition();
        if (definition.isPresent() && definition.get().blocksRestart()) {
            throw new StepFailedException(
                    "the handover is open, and the template has not been checked. Run catamaran"
                            + " upgrade handover first, which also restarts the servers");
        }
    }

    private static boolean hasRestarts(JobProgress job) {
        return job.remaining().stream().anyMatch(step -> step.has(RESTARTS));
    }

    @Override
    public Optional<JobProgress> plan(Planning planning)
            throws IOException, StepFailedException, InterruptedException {
        Optional<Purpose> open = planning.known().map(job -> job.spec().purpose());
        if (open.filter(purpose -> purpose == Purpose.UPGRADE || purpose == Purpose.SECURE)
                .isPresent()) {
            throw planning.known().get().spec().unfinished();
        }
        if (planning.platform().definition().isEmpty()) {
            return Optional.empty();
        }
        if (needsRestart(planning) || open.isPresent()) {
            return Optional.of(Restart.job(planning, Purpose.HANDOVER));
        }
        String release =
                planning.observer().state().newestRelease().map(MemberVersion::text).orElse("");
        return Optional.of(
                JobProgress.of(
                        planning.spec(Purpose.HANDOVER, release, release, Database.NONE),
                        List.of(new Step(Kind.PREFLIGHT, 0, release, release))));
    }

    /** Fails unless the operator's definition works. */
    private static boolean needsRestart(Planning planning)
            throws IOException, StepFailedException, InterruptedException {
        OwnDefinition.Result result =
                planning.platform().definition().orElseThrow().check(planning.accepted());
        if (!result.findings().isEmpty()) {
            throw StepFailedException.of(
                    "the handover cannot begin, and no server was changed", result.findings());
        }
        result.notes().forEach(planning.observer()::warn);
        return result.needsRestart();
    }

    /** Up to 0.6.0, the job of a handover was that of a restart. */
    @Override
    public boolean continues(Purpose other) {
        return other == Purpose.RESTART;
    }

    /** A definition that has changed again since the last restart needs another round. */
    @Override
    public JobProgress resume(Planning planning, JobProgress job)
            throws IOException, StepFailedException, InterruptedException {
        if (planning.platform().definition().isEmpty()) {
            throw job.spec().unfinished();
        }
        boolean again = needsRestart(planning) && !hasRestarts(job);
        List<Step> next = new ArrayList<>(job.remaining());
        if (again) {
            Restart.job(planning, Purpose.HANDOVER).steps().stream().skip(1).forEach(next::add);
        }
        return job.continuedAs(Purpose.HANDOVER, next);
    }

    @Override
    public Optional<String> question(UpgradeFile file) {
        return Optional.of("The server must restart, and is down for 20 s to a minute.")
                .filter(any -> file.replacement().isSingleServer());
    }

    @Override
    public void finish(Run run) throws IOException, InterruptedException {
        run.job().inspector().definition().orElseThrow().complete();
    }
}
