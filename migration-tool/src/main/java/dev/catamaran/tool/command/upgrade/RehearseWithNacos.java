package dev.catamaran.tool.command.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.OrderlyExit;
import dev.catamaran.tool.command.common.ToolVersion;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.rehearse.upgrade.NacosBuild;
import dev.catamaran.tool.rehearse.upgrade.UpgradeRehearsal;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.ProgressTimer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which rehearse runs the upgrade driver on two Nacos distributions. */
final class RehearseWithNacos {

    private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @Option(
            names = "--old",
            paramLabel = "DIR",
            description = "With --new: an unpacked Nacos 1.4.1 or later 1.4, to upgrade from.")
    private @Nullable Path old;

    @Option(
            names = "--new",
            paramLabel = "DIR",
            description = "An unpacked Nacos 2.3 to 2.5, to upgrade to. Needs MariaDB installed.")
    private @Nullable Path next;

    @Option(
            names = "--old-java",
            paramLabel = "DIR",
            description = "The Java home, or its bin/java, for --old; default: this tool's.")
    private @Nullable Path oldJava;

    /** Whether these options are used, which they must be without those of the other rehearsal. */
    boolean isChosen(CommandSpec verb) {
        if (old == null && next == null && oldJava == null) {
            return false;
        }
        if (old == null || next == null) {
            throw new ParameterException(verb.commandLine(), "name both --old DIR and --new DIR");
        }
        Optional<String> other =
                Stream.of("--writes-per-second", "--dwell", "--keep")
                        .filter(verb.commandLine().getParseResult()::hasMatchedOption)
                        .findFirst();
        if (other.isPresent()) {
            throw new ParameterException(
                    verb.commandLine(), other.get() + " has no meaning with --old; leave it out");
        }
        return true;
    }

    int run(
            CommandSpec verb,
            RegistryTable records,
            List<Path> homes,
            LaunchSpec launch,
            @Nullable Path page,
            boolean json)
            throws IOException, Refusal {
        UpgradeRehearsal rehearsal =
                new UpgradeRehearsal(
                        NacosBuild.old(Optional.ofNullable(old).orElseThrow(), oldJava(verb)),
                        NacosBuild.next(Optional.ofNullable(next).orElseThrow(), OWN_JAVA),
                        launch,
                        homes);
        UpgradePrinter printer = new UpgradePrinter(verb, json, Language.EN, new ProgressTimer());
        Path folder = Files.createTempDirectory("catamaran-rehearsal");
        String kept = "homes and logs are kept in " + folder;
        UpgradeJob.Ending ending;
        try (OrderlyExit exit = new OrderlyExit()) {
            exit.watch();
            ending =
                    rehearsal.play(
                            records, folder, new ToolVersion().getVersion()[0], printer::progress);
        } catch (StepFailedException e) {
            throw new IOException(e.getMessage() + "\n" + kept, e);
        } catch (InterruptedException e) {
            throw new IOException("interrupted; " + kept, e);
        }
        boolean passed = ending.result().outcome() == Driver.Outcome.UPGRADED;
        Optional<Path> report = ending.report().filter(inFolder -> !passed);
        if (page != null && ending.report().isPresent()) {
            report =
                    Optional.of(
                            Files.copy(
                                    ending.report().get(),
                                    page,
                                    StandardCopyOption.REPLACE_EXISTING));
        }
        if (passed) {
            HomeCopy.remove(folder);
        } else {
            printer.progress(kept);
        }
        printer.ending(
                new UpgradeJob.Ending(
                        ending.job(), ending.result(), report, ending.harm(), List.of()),
                UpgradeRehearsal.NODES,
                "");
        return passed ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private Path oldJava(CommandSpec verb) {
        if (oldJava == null) {
            return OWN_JAVA;
        }
        Path java = Files.isDirectory(oldJava) ? oldJava.resolve("bin/java") : oldJava;
        if (!Files.isExecutable(java)) {
            throw new ParameterException(
                    verb.commandLine(),
                    "--old-java " + oldJava + " is not a Java home or its bin/java");
        }
        return java.toAbsolutePath();
    }
}
