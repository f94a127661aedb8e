package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.compose.ComposeInit;
import dev.catamaran.tool.upgrade.compose.ComposePlatform;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** What the verbs of {@code upgrade} do for the platform {@code compose}. */
final class ComposeOptions {

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description =
                    "The Compose file of a cluster that runs on this machine; may be"
                            + " repeated, like docker compose -f.")
    private List<Path> files = new ArrayList<>();

    /** Whether {@code upgrade init} was asked for this platform. */
    boolean given() {
        return !files.isEmpty();
    }

    /** Writes the upgrade file, and returns the exit code. */
    int init(InitRequest request) throws IOException, InterruptedException {
        for (Path file : files) {
            if (!Files.isRegularFile(file)) {
                throw new ParameterException(
                        request.spec().commandLine(),
                        "--compose " + file + " is not a file: name the cluster's Compose file");
            }
        }
        return request.write(
                new ComposeInit(
                        files.stream().map(one -> one.toAbsolutePath().normalize()).toList(),
                        request.image(),
                        request.nacos2Image(),
                        request.via()));
    }

    static Platform platform(UpgradeOptions.Session session, Path folder) {
        return new ComposePlatform(
                session.file(),
                new CommandProcess(session.directory(), folder, session.file().times().command()),
                session.admin(),
                session.trialComparesContent(),
                session.printer()::progress);
    }
}
