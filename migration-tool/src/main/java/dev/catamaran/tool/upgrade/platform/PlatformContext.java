package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.nio.file.Path;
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

    /** Whether the operator gave an admin's login. */
    public boolean hasLogin() {
        return !trial.admin().isNone();
    }
}
