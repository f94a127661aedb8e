package dev.catamaran.tool.command;

import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.warmup.WarmUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the class data archive that the launcher gives to members. */
@Command(
        name = "warm-up",
        description = {
            "Makes members on this machine start faster.",
            "",
            "Starts a trial member on free ports of 127.0.0.1, and keeps the classes that it loads"
                + " in a class data archive. Run it after installing, and after an update of Java."
        },
        footer = {"", "Example:", "  catamaran warm-up"})
final class WarmUpCommand implements Callable<Integer> {

    private static final String ARCHIVE_PROPERTY = "catamaran.server.archive";

    @Spec private CommandSpec spec;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<LaunchSpec> launch = LaunchSpec.from(System.getProperties());
        String named = System.getProperty(ARCHIVE_PROPERTY, "");
        if (launch.isEmpty() || named.isEmpty()) {
            return Refusals.print("only the catamaran script knows the server; run that.", spec);
        }
        Path archive = Path.of(named).toAbsolutePath();
        if (!isWritable(archive.getParent())) {
            return Refusals.print(
                    "this user cannot write "
                            + archive
                            + ". Run the verb as the user who installed Catamaran.",
                    spec);
        }
        Replies replies = new Replies(spec, json);
        WarmUp.write(launch.get(), archive, replies::progress);
        return replies.done(
                List.of("Members now start with " + archive + "."),
                List.of(),
                Map.of("archive", archive.toString(), "bytes", Files.size(archive)));
    }

    private static boolean isWritable(Path folder) {
        try {
            return Files.isWritable(Files.createDirectories(folder));
        } catch (IOException cannotCreate) {
            return false;
        }
    }
}
