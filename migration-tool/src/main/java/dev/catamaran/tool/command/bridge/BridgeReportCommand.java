package dev.catamaran.tool.command.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cutover.Report;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.OutFile;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tells who still uses the old cluster. */
@Command(
        name = "report",
        description = {
            "Tells who still registers, subscribes or listens at the old cluster, by service and"
                    + " by address. Changes nothing.",
            "",
            "If it finds nobody, it keeps watching for ten minutes before it calls the old cluster"
                    + " safe to stop. Name every member in --old."
        },
        footer = {
            "",
            "Example:",
            "  catamaran bridge report --old 10.0.0.1 --new 10.1.0.1 --html report.html",
            "",
            "Exit codes: 0 safe to stop; 1 failed; 2 wrong usage; 3 in use, or unknown."
        })
final class BridgeReportCommand implements Callable<Integer> {

    @Mixin private BridgeOptions options = new BridgeOptions();

    @Mixin private BridgeWatchOptions watching = new BridgeWatchOptions();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write the report as a page. Replaces only an earlier report.")
    private @Nullable Path html;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (html != null
                && OutFile.refusal(html, false, BridgeReportCommand::isReport).isPresent()) {
            throw options.misuse(
                    "--html "
                            + html
                            + " cannot be written. Name a new file in a folder that exists");
        }
        try (ClusterPair pair = options.pair(false)) {
            Report report = watching.watch(pair, options);
            options.print(report, report.lines());
            if (html != null) {
                Files.writeString(html, report.html());
            }
            return report.safe() ? ExitCodes.DONE : ExitCodes.REFUSED;
        } catch (RefusedException refused) {
            return options.refuse(refused);
        }
    }

    private static boolean isReport(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(256), UTF_8);
            return start.isEmpty() || start.contains(Report.GENERATOR);
        }
    }
}
