package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.compose.ComposeInit;
import dev.catamaran.tool.upgrade.compose.ComposePlatform;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** What the verbs of {@code upgrade} do for the platform {@code compose}. */
final class ComposeOptions {

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description =
                    "Experimental: the Compose file of a cluster that runs on this machine; may be"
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
        Path out = request.out();
        List<Finding> earlier = new ArrayList<>();
        if (Files.exists(out)) {
            earlier.add(
                    new Finding(
                            "", "file-exists", out + " exists", "name another file with --out"));
        }
        ComposeInit.Written written;
        try {
            written =
                    new ComposeInit(
                                    files.stream()
                                            .map(one -> one.toAbsolutePath().normalize())
                                            .toList(),
                                    request.image(),
                                    request.nacos2Image())
                            .read(earlier);
        } catch (StepFailedException refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), request.spec());
        }
        Files.writeString(out, written.text(), StandardOpenOption.CREATE_NEW);
        return new Replies(request.spec(), request.json())
                .done(
                        List.of(
                                "Wrote %s with %d nodes. Read it, then run:"
                                        .formatted(out, written.nodes().size()),
                                "  catamaran upgrade check " + out),
                        List.of(),
                        Map.of("file", out.toString(), "nodes", written.nodes()));
    }

    static Platform platform(UpgradeOptions.Session session, Path folder) {
        return new ComposePlatform(
                session.file(),
                new CommandProcess(session.directory(), folder, session.file().times().command()),
                session.admin(),
                session.printer()::progress);
    }
}
