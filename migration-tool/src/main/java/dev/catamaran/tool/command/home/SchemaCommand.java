package dev.catamaran.tool.command.home;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The verbs for the config database. */
@Command(
        name = "schema",
        description = {
            "Checks, extends and dumps the Nacos config database, and fills it from"
                    + " embedded Derby.",
            "",
            "Changes of the schema only add or widen, so old and new servers can write at once."
        },
        synopsisSubcommandLabel = "VERB",
        subcommands = {
            SchemaCheckCommand.class,
            SchemaPlanCommand.class,
            SchemaApplyCommand.class,
            SchemaConvertCommand.class,
            SchemaDumpCommand.class,
            SchemaColumnsCommand.class,
            ImportDerbyCommand.class
        },
        footer = {
            "",
            "Examples:",
            "  catamaran schema check --home /home/nacos",
            "  catamaran schema apply --home /home/nacos --to 2.5.5",
            "",
            "Exit codes: 0 done, 1 failed or the schema does not fit, 2 wrong usage,",
            "3 refused (nothing was changed)."
        })
public final class SchemaCommand implements Runnable {

    @Spec private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing verb");
    }
}
