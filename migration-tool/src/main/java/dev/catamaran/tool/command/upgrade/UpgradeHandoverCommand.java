package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.job.JobSpec;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Returns upgraded servers to Helm, Argo CD, kubectl or Compose. */
@Command(
        name = "handover",
        description = {
            "Returns the upgraded servers to your own tool: Helm, Argo CD, Flux, kubectl or"
                    + " Compose.",
            "",
            "On Kubernetes, first apply the files in final/git with that tool, which restarts no"
                + " pod. With Compose, first merge compose.changes.yaml into your file, and do not"
                + " run docker compose up.",
            "",
            "This verb then checks your definition: the image, the probes, the data, the settings"
                + " and the plugins. It refuses one that would not work, restarts the servers one"
                + " at a time if they differ from it, and restores the update strategy."
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade handover upgrade.yaml",
            "",
            "Exit codes: 0 done, 1 a step failed, 2 wrong usage or a wrong file,",
            "3 refused (no server changed), 5 the restart of a single server was not confirmed."
        })
final class UpgradeHandoverCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private UpgradeRun run;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run.drive(spec, JobSpec.Purpose.HANDOVER);
    }
}
