package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.container.NewFile;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What {@code upgrade init} was given for a platform of containers.
 *
 * @param out the file to write, which may exist already
 * @param image the image of Catamaran
 * @param nacos2Image the image to upgrade to
 * @param via the images of the releases that a roll passes
 */
record InitRequest(
        CommandSpec spec,
        Path out,
        boolean json,
        String image,
        String nacos2Image,
        List<String> via) {

    /** Writes the upgrade file, and returns the exit code. */
    int write(NewFile.Source source) throws IOException, InterruptedException {
        Finding exists =
                new Finding("", "file-exists", out + " exists", "name another file with --out");
        NewFile file;
        try {
            file = source.read(Files.exists(out) ? List.of(exists) : List.of());
        } catch (StepFailedException refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), spec);
        }
        Files.writeString(out, file.text(), StandardOpenOption.CREATE_NEW);
        return new Replies(spec, json)
                .done(
                        List.of(
                                "Wrote %s with %s. Read it, then run:"
                                        .formatted(out, count(file.nodes().size())),
                                "  catamaran upgrade check " + out),
                        List.of(),
                        Map.of("file", out.toString(), "nodes", file.nodes()));
    }

    static String count(int nodes) {
        return nodes == 1 ? "a single server" : nodes + " nodes";
    }
}
