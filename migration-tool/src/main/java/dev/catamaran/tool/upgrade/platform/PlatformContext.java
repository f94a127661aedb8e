package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a built-in platform works with.
 *
 * @param directory the folder of the upgrade file
 * @param job the job's folder
 */
public record PlatformContext(
        UpgradeFile file,
        Path directory,
        Path job,
        ProgramRunner programs,
        TrialClient trial,
        Ticker ticker,
        Consumer<String> log) {

    /** Logs what the trial of a node has compared, and keeps its notes for the summary. */
    public void reportTrial(String address, List<String> lines) throws IOException {
        TrialNotes.add(job, lines, line -> log.accept("  " + address + ": " + line));
    }

    /** Whether the operator gave an admin's login. */
    public boolean hasLogin() {
        return !trial.admin().isNone();
    }
}
