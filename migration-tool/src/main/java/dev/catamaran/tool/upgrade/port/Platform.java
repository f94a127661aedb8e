package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.Optional;

/**
 * How servers are inspected, stopped and started where they run. Steps, gates and undo are the same
 * on every platform.
 */
public interface Platform {

    /**
     * Runs a command for the node or companion at an address, and returns when it has ended. The
     * output of {@code pack-records} is kept, as the input of each later {@code unpack-records}.
     *
     * @param step has the releases, which a platform needs outside the staged way
     * @throws StepFailedException if it fails or hangs, with its output
     */
    void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException;

    /** Does the rest of a start that was cut off, although its server answers. */
    default void finishStart(CommandName start, String address, Step step)
            throws StepFailedException, InterruptedException {}

    /** Brings back the servers that have waited for a driver since the last run of this step. */
    default void resumeRoll(Step step) throws StepFailedException, InterruptedException {}

    /**
     * The end of a server's log, if its process has ended since this command started it. Empty if
     * it runs, or if that is unknown. Called from another thread than {@link #run}.
     */
    default Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        return Optional.empty();
    }

    default PlatformInspector inspector() {
        return this instanceof PlatformInspector own ? own : new PlatformInspector() {};
    }
}
