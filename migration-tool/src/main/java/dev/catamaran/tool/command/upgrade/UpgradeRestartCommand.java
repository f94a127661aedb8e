package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.job.JobSpec;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Restarts a cluster without changing its release. */
@Command(
        name = "restart",
        description = {
            "Restarts the servers of a 2.x or 3.x cluster one at a time, so that a changed setting"
                            + " takes effect.",
                    "",
            "Clients and raft leaders are moved off each server first, as in an upgrade. Change the"
                + " setting on every node beforehand. If a server does not come back, the run stops"
                + " there; correct the setting, and run the same command again.",
                    "",
            "FILE is that of an earlier upgrade, or comes from upgrade init with the running"
                            + " release as the target."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade restart upgrade.yaml",
            "",
            "Exit codes: 0 done, 1 a step failed, 2 wrong usage or a wrong file,",
            "3 refused (no server changed)."
        })
final class UpgradeRestartCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private UpgradeRun run;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run.drive(spec, JobSpec.Purpose.RESTART);
    }
}
