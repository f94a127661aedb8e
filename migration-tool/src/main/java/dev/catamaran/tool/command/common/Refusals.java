package dev.catamaran.tool.command.common;

import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Says no, why, and what to do. */
public final class Refusals {

    private Refusals() {}

    /** Prints a refusal on standard error and answers its exit code. */
    public static int print(String why, CommandSpec spec) {
        PrintWriter err = spec.commandLine().getErr();
        // on a line of its own: the reason may end in a command to copy
        err.println("refused: " + why);
        err.println("Nothing was changed.");
        err.flush();
        return ExitCodes.REFUSED;
    }
}
