package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.file.CommandName;
import java.io.IOException;
import java.util.function.Function;

/**
 * One part of a restart. It must be safe to repeat, and keeps in the journal whatever a later
 * action needs from it.
 *
 * @param name its name in the logs, the report and the manual
 * @param lastStage a run that takes the restart up at a later stage skips this action
 */
record Action(String name, Stage lastStage, Body body) {

    /** What an action does. */
    interface Body {
        void run(Restart restart) throws IOException, StepFailedException, InterruptedException;
    }

    /** An action that needs the server that leaves. */
    static Action whileServing(String name, Body body) {
        return new Action(name, Stage.SERVING, body);
    }

    static Action untilStopped(String name, Body body) {
        return new Action(name, Stage.DOWN, body);
    }

    static Action untilStarted(String name, Body body) {
        return new Action(name, Stage.STOPPED, body);
    }

    static Action always(String name, Body body) {
        return new Action(name, Stage.STARTED, body);
    }

    /** Runs a command of the platform or a hook, unless this step has run it to its end. */
    static Action command(CommandName command, Stage lastStage) {
        return new Action(command.key(), lastStage, restart -> restart.once(command));
    }

    /**
     * The same action for an undo or a rollback, in which its failure is only a warning. An alarm
     * still ends the next wait.
     */
    Action orWarn(Function<Restart, String> consequence) {
        Body tolerant =
                restart -> {
                    try {
                        body.run(restart);
                    } catch (StepFailedException failed) {
                        restart.warn(consequence.apply(restart) + ": " + failed.getMessage());
                    }
                };
        return new Action("try-" + name, lastStage, tolerant);
    }
}
