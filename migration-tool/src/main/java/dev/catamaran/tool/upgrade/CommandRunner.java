package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.CommandName;

/** Runs the operator's commands. */
public interface CommandRunner {

    /**
     * Runs a command for the node or companion at an address, and returns when it has ended. The
     * output of {@code pack-records} is kept, as the input of each later {@code unpack-records}.
     *
     * @throws StepFailedException if it fails or hangs, with its output
     */
    void run(CommandName name, String address) throws StepFailedException, InterruptedException;
}
