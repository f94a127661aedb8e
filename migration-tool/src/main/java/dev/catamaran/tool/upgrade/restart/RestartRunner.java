package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;

/**
 * Runs the actions of a restart. It journals each, and skips those that an earlier run has made
 * needless.
 */
record RestartRunner(RunContext context) {

    /** A failure leaves the holds in place, because an undo needs them. */
    void run(RestartFacts facts, Stage stage)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        Restart restart = new Restart(facts, stage, context);
        for (Action action : RestartPlan.of(facts)) {
            if (stage.compareTo(action.lastStage()) <= 0) {
                job.set(Mark.ACTION, action.name());
                job.store().log("action %s at %s".formatted(action.name(), facts.node()));
                job.withOnly(action.reads(), action.writes(), () -> action.body().run(restart));
            }
        }
        job.clear(Mark.ACTION);
    }
}
