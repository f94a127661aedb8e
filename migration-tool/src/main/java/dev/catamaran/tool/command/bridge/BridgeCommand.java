package dev.catamaran.tool.command.bridge;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The verbs for moving applications between two live clusters. */
@Command(
        name = "bridge",
        description = {
            "Keeps the services of two live clusters visible in both, while applications move"
                    + " from the old one to the new one."
        },
        synopsisSubcommandLabel = "VERB",
        subcommands = {
            BridgeRunCommand.class,
            BridgeReportCommand.class,
            BridgeFinishCommand.class
        },
        footer = {
            "",
            "Examples:",
            "  catamaran bridge run    --old 10.0.0.1:8848 --new 10.1.0.1:8848",
            "  catamaran bridge report --old 10.0.0.1:8848 --new 10.1.0.1:8848",
            "  catamaran bridge finish --old 10.0.0.1:8848 --new 10.1.0.1:8848"
        })
public final class BridgeCommand implements Runnable {

    @Spec private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing verb");
    }
}
