package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.SettingsHold;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** All that sets one strategy or verb apart. The driver runs every job through one of these. */
public interface Procedure {

    static Procedure of(Purpose purpose, Strategy strategy) {
        return switch (purpose) {
            case UPGRADE -> Upgrade.of(strategy);
            case RESTART -> new Restart();
            case SECURE -> new Secure();
            case HANDOVER -> new Handover();
        };
    }

    /** Runs the check, prints the plan, and returns a new job; empty if there is nothing to do. */
    Optional<JobProgress> plan(Planning planning)
            throws IOException, StepFailedException, InterruptedException;

    /** Whether it finishes a job that another verb has begun. */
    default boolean continues(Purpose other) {
        return false;
    }

    /** The progress with which an unfinished job goes on. */
    default JobProgress resume(Planning planning, JobProgress job)
            throws IOException, StepFailedException, InterruptedException {
        return job;
    }

    /** What the operator must agree to before the first step of a job with this file. */
    default Optional<String> question(UpgradeFile file) {
        return Optional.empty();
    }

    /** One for each kind of step that its jobs and their rollbacks may have. */
    List<Task> tasks();

    /** The holds that its jobs keep across their steps. */
    default List<Hold> holds(UpgradeFile file) {
        return file.replacement().hasOutage() ? List.of() : List.of(SettingsHold.HOLD);
    }

    /** Runs before each step, also when a run resumes it. */
    default void beforeStep(Run run)
            throws IOException, StepFailedException, InterruptedException {}

    /** Ends the job, as a part of its last step. */
    default void finish(Run run) throws IOException, StepFailedException, InterruptedException {}

    default Task task(Step step) {
        return tasks().stream()
                .filter(task -> task.kind() == step.kind())
                .findFirst()
                .orElseThrow();
    }
}
