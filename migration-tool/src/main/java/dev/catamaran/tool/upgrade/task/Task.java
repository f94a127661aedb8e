package dev.catamaran.tool.upgrade.task;

import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The work of a kind of step. It must be safe to repeat, since a killed run is resumed.
 *
 * @param consent asked before the work; the run pauses if it is refused
 */
public record Task(Step.Kind kind, Work work, Optional<Undo> undo, Question consent) {

    /** Takes the current step, and returns what its gate saw. */
    public interface Work {
        String run(Run run) throws IOException, StepFailedException, InterruptedException;
    }

    /** Something that a task finds out during a run. */
    public interface Question {
        boolean ask(Run run) throws StepFailedException, InterruptedException;
    }

    /** Takes a step back that has failed or done harm. */
    public interface Undo {

        /** Whether the step has changed anything yet. */
        boolean isNeeded(Run run);

        /**
         * Returns what runs again.
         *
         * @param announce takes what is about to happen
         * @throws StepFailedException.NoReturn if the undo would do more harm
         */
        String run(Run run, Consumer<String> announce)
                throws IOException, StepFailedException, InterruptedException;
    }

    /** A change that has no summary of its own. */
    public interface Change {
        void make(Run run) throws IOException, StepFailedException, InterruptedException;
    }

    public static Task of(Step.Kind kind, Work work) {
        return new Task(kind, work, Optional.empty(), run -> true);
    }

    /** A change between a reading of the ready cluster and the gate. */
    public static Task gated(Step.Kind kind, Change change) {
        return of(
                kind,
                run -> {
                    run.begin();
                    change.make(run);
                    return run.pass();
                });
    }

    public Task undoneBy(Undo other) {
        return new Task(kind, work, Optional.of(other), consent);
    }

    public Task withConsent(Question question) {
        return new Task(kind, work, undo, question);
    }

    /** The same for a step that the operator confirms once, before it begins. */
    public Task confirmed() {
        return withConsent(Run::isConfirmed);
    }
}
