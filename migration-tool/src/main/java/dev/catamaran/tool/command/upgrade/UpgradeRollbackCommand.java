package dev.catamaran.tool.command.upgrade;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Returns a cluster to Nacos 1.x. */
@Command(
        name = "rollback",
        description = {
            "Returns the servers to their earlier release.",
            "",
            "A staged upgrade returns to Nacos 1.x from any step before FINALIZED.",
            "",
            "While a Nacos 1.x server remains, members go back one at a time. After that all"
                    + " servers restart together, and the registry is down meanwhile.",
            "",
            "A roll of 2.x returns to the release that some server still runs. A single server or"
                + " an offline cluster returns to its old home, also after its upgrade has ended."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade rollback upgrade.yaml",
            "",
            "Exit codes: 0 done, 1 a step failed or content was not kept, 2 wrong usage",
            "or a wrong file, 3 refused (no server changed)."
        })
final class UpgradeRollbackCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Mixin private UpgradeRun run;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run.rollBack(spec);
    }
}
