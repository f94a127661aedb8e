package dev.catamaran.tool.command.bridge;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cutover.Report;
import dev.catamaran.tool.bridge.cutover.UsageMonitor;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.live.RefusedException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** How long {@code bridge report} and {@code bridge finish} watch the old cluster. */
final class BridgeWatchOptions {

    @Option(
            names = "--quiet-for",
            paramLabel = "SECONDS",
            defaultValue = "600",
            description = "How long the old cluster must have no user (default: ${DEFAULT-VALUE}).")
    private int quiet;

    @Option(
            names = "--collect-for",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long to collect users if there are any (default: ${DEFAULT-VALUE}).")
    private int collect;

    Report watch(ClusterPair pair, BridgeOptions options)
            throws RefusedException, InterruptedException {
        if (quiet < 0 || collect < 0) {
            throw options.misuse("--quiet-for and --collect-for take 0 or more seconds");
        }
        pair.connect();
        return UsageMonitor.watch(
                pair,
                Duration.ofSeconds(quiet),
                Duration.ofSeconds(collect),
                TerminalProgress.ofThisProcess(),
                options::progress);
    }
}
