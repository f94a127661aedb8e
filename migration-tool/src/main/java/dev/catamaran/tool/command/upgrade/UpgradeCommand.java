package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.job.JobSpec;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Takes a cluster from Nacos 1.x to 2.x. */
@Command(
        name = "upgrade",
        subcommands = {
            UpgradeInitCommand.class,
            UpgradeCheckCommand.class,
            UpgradeRollbackCommand.class,
            UpgradeHandoverCommand.class,
            UpgradeSecureCommand.class,
            UpgradeRestartCommand.class,
            UpgradeCleanupCommand.class,
            UpgradeSettingsCommand.class,
            UpgradeHomeCommand.class,
            UpgradePortsCommand.class,
            UpgradeProveCommand.class
        },
        synopsisSubcommandLabel = "[VERB]",
        description = {
            "Upgrades a running Nacos, one server at a time: a cluster from 1.x or 2.x to 2.5, and"
                    + " on to 3.x, or a single server straight to 2.5 or 3.x.",
            "",
            "FILE comes from upgrade init. The driver checks everything first, watches the cluster"
                + " during every step, and undoes a step that does harm. If the run stops for any"
                + " reason, the same command resumes it."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran upgrade init --member 10.0.0.1:8848 --ssh ops \\",
            "      --to nacos-server-2.5.5.tar.gz",
            "  catamaran upgrade check upgrade.yaml",
            "  catamaran upgrade upgrade.yaml --until prove",
            "  catamaran upgrade upgrade.yaml",
            "",
            "Exit codes: 0 done, or paused by --until; 1 a step failed or was undone;",
            "2 wrong usage or a wrong file; 3 refused (no server changed); 5 a step that",
            "cannot be undone was not confirmed."
        })
public final class UpgradeCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Mixin private UpgradeRun run;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run.drive(spec, JobSpec.Purpose.UPGRADE);
    }
}
