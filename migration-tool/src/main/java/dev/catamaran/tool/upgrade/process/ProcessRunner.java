package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The platform {@code commands}: runs those that the operator wrote into the upgrade file.
 *
 * @param directory where commands run: the folder of the upgrade file
 * @param folder the job's folder, for their output
 */
public record ProcessRunner(UpgradeFile file, Path directory, Path folder)
        implements Platform, PlatformInspector {

    /** The examples name images this way until the operator has filled them in. */
    private static final Pattern UNFILLED =
            Pattern.compile("\\b(PAUSE|CATAMARAN|NACOS[12])_IMAGE\\b");

    /** The programs of the file's commands that this machine does not have. */
    public static List<String> missingPrograms(UpgradeFile file, Path directory) {
        List<String> missing = new ArrayList<>();
        file.deployment().ifPresent(known -> missing.addAll(known.programs()));
        missing.removeIf(program -> exists(program, directory));
        for (CommandName name : CommandName.values()) {
            file.commands().getOrDefault(name, List.of()).stream()
                    .map(arguments -> arguments.get(0))
                    .filter(program -> !program.contains("{") && !exists(program, directory))
                    .distinct()
                    .forEach(program -> missing.add(name.key() + ": " + program));
        }
        return missing;
    }

    static boolean exists(String program, Path directory) {
        File named =
                program.startsWith("/") ? new File(program) : new File(directory.toFile(), program);
        Stream<String> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1));
        Stream<File> places =
                program.contains("/")
                        ? Stream.of(named)
                        : path.map(folder -> new File(folder, program));
        return places.anyMatch(place -> place.isFile() && place.canExecute());
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        new CommandProcess(directory, folder, file.times().command())
                .run(name, address, file.arguments(name, address), CommandProcess.Input.NONE);
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        String fillIn = "write the image's name in its place";
        file.commands().values().stream()
                .flatMap(List::stream)
                .flatMap(List::stream)
                .filter(argument -> !argument.contains("$"))
                .flatMap(argument -> UNFILLED.matcher(argument).results())
                .map(MatchResult::group)
                .distinct()
                .sorted()
                .map(name -> "a command still holds " + name)
                .map(why -> new Finding("", "placeholder", why, fillIn))
                .forEach(findings::add);
        for (String address : file.addresses()) {
            for (List<String> arguments : file.arguments(CommandName.CHECK_NODE, address)) {
                String remedy = "repair the node or the command";
                failure(arguments)
                        .map(why -> new Finding(address, "check-node", why, remedy))
                        .ifPresent(findings::add);
            }
        }
        return new CheckResult(
                findings,
                List.of(
                        "With your own commands, settings, ports and Nacos 2.x are not checked"
                            + " beforehand. catamaran upgrade init --ssh writes a file with which"
                            + " they are."));
    }

    private Optional<String> failure(List<String> arguments) throws InterruptedException {
        try {
            ProcessBuilder builder = new ProcessBuilder(arguments).directory(directory.toFile());
            CommandProcess.Output output =
                    CommandProcess.capture(
                            builder, CommandProcess.Input.NONE, file.times().command());
            String why =
                    "%s ended with exit code %d: %s"
                            .formatted(arguments.get(0), output.exitCode(), output.error());
            return output.exitCode() == 0 ? Optional.empty() : Optional.of(why);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
