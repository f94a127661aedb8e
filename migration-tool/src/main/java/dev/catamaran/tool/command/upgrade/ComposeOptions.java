package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.Platform;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** What the verbs of {@code upgrade} do for the platform {@code compose}. */
@Command
final class ComposeOptions {

    /** Whether {@code upgrade init} was asked for this platform. */
    boolean given() {
        return false;
    }

    /** Writes the upgrade file, and returns the exit code. */
    int init(InitRequest request) throws IOException, InterruptedException {
        throw new UnsupportedOperationException();
    }

    static Platform platform(UpgradeOptions.Session session, Path folder) {
        throw new UnsupportedOperationException();
    }
}
