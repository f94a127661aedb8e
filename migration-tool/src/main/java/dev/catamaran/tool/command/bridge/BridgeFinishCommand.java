package dev.catamaran.tool.command.bridge;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cutover.BridgeTeardown;
import dev.catamaran.tool.bridge.cutover.Report;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the bridging. */
@Command(
        name = "finish",
        description = {
            "Ends the bridging, if nobody uses the old cluster any more.",
            "",
            "It watches as report does. Then it stops the bridges that have the same filters and"
                    + " ids, turns the persistent copies into ordinary instances, and removes the"
                    + " ephemeral copies. It can be run again."
        },
        footer = {
            "",
            "Example:",
            "  catamaran bridge finish --old 10.0.0.1,10.0.0.2 --new 10.1.0.1",
            "",
            "Exit codes: 0 done; 1 failed (run it again); 2 wrong usage;",
            "3 refused (nothing was changed)."
        })
final class BridgeFinishCommand implements Callable<Integer> {

    @Mixin private BridgeOptions options = new BridgeOptions();

    @Mixin private BridgeWatchOptions watching = new BridgeWatchOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ClusterPair pair = options.pair(false)) {
            Report report;
            try {
                report = watching.watch(pair, options);
            } catch (RefusedException refused) {
                return options.refuse(refused);
            }
            if (!report.safe()) {
                options.print(report, report.lines());
                options.progress(
                        "refused: the old cluster is not safe to stop. Nothing was changed.");
                return ExitCodes.REFUSED;
            }
            BridgeTeardown finish = BridgeTeardown.run(pair, TerminalProgress.ofThisProcess());
            List<String> lines = new ArrayList<>(finish.problems());
            lines.add(
                    "%d persistent copies are now ordinary instances; %d ephemeral copies were removed."
                            .formatted(finish.unmarked(), finish.withdrawn()));
            boolean done = finish.problems().isEmpty();
            lines.add(
                    done
                            ? "The old cluster can be switched off."
                            : "Not finished: run this again.");
            options.print(finish, lines);
            return done ? ExitCodes.DONE : ExitCodes.FAILED;
        }
    }
}
