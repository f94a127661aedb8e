package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.task.Run;
import java.io.IOException;

/** Starts and stops the Nacos server that serves configs and authentication for the members. */
record CompanionControl(Observer observer, RunningJob job, Watcher watcher) {

    CompanionControl(Run run) {
        this(run.observer(), run.job(), run.context().watcher());
    }

    void start() throws IOException, StepFailedException, InterruptedException {
        String address = address();
        Observer.Check answers =
                () -> observer.cluster().companionProblem(address).stream().toList();
        job.start(CommandName.START_COMPANION, CommandName.STOP_COMPANION, address, answers);
        watcher.alarm().follow(CommandName.START_COMPANION, address);
        job.awaitStart(CommandName.START_COMPANION, address, answers);
    }

    /** On a host without units, a reboot leaves the companion down unless a member runs there. */
    void restartIfEnded(Step step) throws IOException, StepFailedException, InterruptedException {
        if (observer.file().hosts().isPresent()
                && observer.file().companion().isPresent()
                && step.has(Step.Property.NEEDS_COMPANION)
                && !job.progress().rollback()
                && !answers()) {
            job.forgetCommands(address());
            job.once(CommandName.START_COMPANION, address());
        }
    }

    void stop() throws StepFailedException, InterruptedException {
        job.stopIfRunning(CommandName.STOP_COMPANION, address(), answers());
    }

    private boolean answers() throws StepFailedException {
        return observer.cluster().companionProblem(address()).isEmpty();
    }

    private String address() throws StepFailedException {
        if (observer.file().companion().isEmpty()) {
            throw new StepFailedException(
                    "the job began with a companion, and the file now has none. Name it again");
        }
        return observer.file().companion().get().address();
    }
}
