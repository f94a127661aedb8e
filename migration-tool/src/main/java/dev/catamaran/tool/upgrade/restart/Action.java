package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.Set;
import java.util.function.Function;

/**
 * One part of a restart. It must be safe to repeat, and keeps in the journal whatever a later
 * action needs from it.
 *
 * @param name its name in the logs, the report and the manual
 * @param lastStage a run that takes the restart up at a later stage skips this action
 * @param reads the marks of earlier actions that it uses
 * @param writes the marks that it sets or clears
 */
record Action(String name, Stage lastStage, Set<Mark> reads, Set<Mark> writes, Body body) {

    /** What an action does. */
    interface Body {
        void run(Restart restart) throws IOException, StepFailedException, InterruptedException;
    }

    Action(String name, Stage lastStage, Body body) {
        this(name, lastStage, Set.of(), Set.of(), body);
    }

    /** An action that needs the server that leaves. */
    static Action whileServing(String name, Body body) {
        return new Action(name, Stage.SERVING, body);
    }

    /** A resumed run skips it if the driver has begun to stop the server that leaves. */
    static Action unlessStopped(String name, Body body) {
        return new Action(name, Stage.DOWN, body);
    }

    /** A resumed run skips it if the next server answers. */
    static Action unlessStarted(String name, Body body) {
        return new Action(name, Stage.STOPPED, body);
    }

    static Action always(String name, Body body) {
        return new Action(name, Stage.STARTED, body);
    }

    /** Runs a command of the platform or a hook, unless this step has run it to its end. */
    static Action command(CommandName command, Stage lastStage) {
        return new Action(command.key(), lastStage, restart -> restart.once(command));
    }

    Action reading(Mark... marks) {
        return new Action(name, lastStage, Set.of(marks), writes, body);
    }

    Action writing(Mark... marks) {
        return new Action(name, lastStage, reads, Set.of(marks), body);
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
        return new Action("try-" + name, lastStage, reads, writes, tolerant);
    }
}
