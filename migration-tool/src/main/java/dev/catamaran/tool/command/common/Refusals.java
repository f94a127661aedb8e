package dev.catamaran.tool.command.common;

import java.io.PrintWriter;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Model.CommandSpec;

/** Says no, why, and what to do. */
public final class Refusals {

    private Refusals() {}

    /** Prints a refusal on standard error and answers its exit code. */
    public static int print(String why, CommandSpec spec) {
        return print(why, spec, UnaryOperator.identity());
    }

    public static int print(String why, CommandSpec spec, UnaryOperator<String> translation) {
        PrintWriter err = spec.commandLine().getErr();
        // on a line of its own: the reason may end in a command to copy
        err.println(translation.apply("refused: " + why));
        err.println(translation.apply("Nothing was changed."));
        err.flush();
        return ExitCodes.REFUSED;
    }
}
