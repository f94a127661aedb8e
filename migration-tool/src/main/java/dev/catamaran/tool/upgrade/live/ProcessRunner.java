package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.upgrade.CommandRunner;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the operator's commands as processes, without a shell. Their output goes to a file, not a
 * pipe, so a server that a command leaves in the background neither blocks it nor dies with it.
 *
 * @param directory where commands run: the folder of the upgrade file
 * @param folder the job's folder, for their output
 */
public record ProcessRunner(UpgradeFile file, Path directory, Path folder)
        implements CommandRunner {

    private static final int TAIL_BYTES = 2_000;

    /** The programs of the file's commands that this machine does not have. */
    public static List<String> missingPrograms(UpgradeFile file, Path directory) {
        return Stream.of(CommandName.values())
                .flatMap(
                        name ->
                                file.commands().getOrDefault(name, List.of()).stream()
                                        .map(arguments -> arguments.get(0))
                                        .filter(program -> !program.contains("{"))
                                        .filter(program -> !exists(program, directory))
                                        .map(program -> name.key() + ": " + program))
                .distinct()
                .toList();
    }

    private static boolean exists(String program, Path directory) {
        Stream<File> places =
                program.contains("/")
                        ? Stream.of(
                                program.startsWith("/")
                                        ? new File(program)
                                        : new File(directory.toFile(), program))
                        : Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                                .map(folder -> new File(folder, program));
        return places.anyMatch(place -> place.isFile() && place.canExecute());
    }

    @Override
    public void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        String what = name.key() + " for " + address;
        try {
            awaitCommandOfKilledDriver();
            Path logs = Files.createDirectories(folder.resolve("commands"));
            Path log =
                    logs.resolve((name.key() + "-" + address).replaceAll("[^\\w.-]", "_") + ".log");
            if (name == CommandName.PACK_RECORDS) {
                Files.deleteIfExists(records());
            }
            for (List<String> arguments : file.arguments(name, address)) {
                run(what, builder(name, arguments, log), log);
            }
            if (name == CommandName.PACK_RECORDS) {
                DurableFiles.sync(records());
                if (Files.size(records()) == 0) {
                    throw new StepFailedException(
                            what
                                    + " printed nothing. It must write the records to standard"
                                    + " output");
                }
            }
        } catch (IOException e) {
            throw new StepFailedException(what + " cannot be run: " + e.getMessage());
        }
    }

    private Path records() {
        return folder.resolve("leader-records");
    }

    private ProcessBuilder builder(CommandName name, List<String> arguments, Path log) {
        ProcessBuilder builder =
                new ProcessBuilder(arguments)
                        .directory(directory.toFile())
                        .redirectError(Redirect.appendTo(log.toFile()))
                        .redirectOutput(
                                Redirect.appendTo(
                                        (name == CommandName.PACK_RECORDS ? records() : log)
                                                .toFile()));
        if (name == CommandName.UNPACK_RECORDS) {
            builder.redirectInput(records().toFile());
        }
        // a server that a command starts must not inherit the admin's password
        builder.environment().remove("CATAMARAN_FROM_PASSWORD");
        return builder;
    }

    private void run(String what, ProcessBuilder builder, Path log)
            throws IOException, StepFailedException, InterruptedException {
        Files.writeString(
                log,
                "--- " + Instant.now() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        long offset = Files.size(log);
        Process process = builder.start();
        Files.writeString(pidFile(), identity(process.toHandle()));
        process.getOutputStream().close();
        long seconds = file.times().command().toSeconds();
        String failure = "";
        if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
            failure =
                    ("did not end within %d s (timeouts.command) and was killed. It must not ask"
                                    + " questions or keep a server in the foreground")
                            .formatted(seconds);
        } else if (process.exitValue() != 0) {
            failure = "ended with exit code " + process.exitValue();
        }
        Files.delete(pidFile());
        if (!failure.isEmpty()) {
            throw new StepFailedException(
                    "%s (%s) %s. Its output, all in %s:\n%s"
                            .formatted(
                                    what,
                                    builder.command().get(0),
                                    failure,
                                    log,
                                    tail(log, offset)));
        }
    }

    private static String tail(Path log, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(offset, Files.size(log) - TAIL_BYTES));
            String text = SavedText.decode(in.readNBytes(TAIL_BYTES)).strip();
            return (text.isEmpty() ? "(none)" : text)
                    .lines()
                    .map(line -> "  | " + line.replaceAll("[\\p{Cntrl}&&[^\t]]", "?"))
                    .collect(Collectors.joining("\n"));
        }
    }

    private Path pidFile() {
        return folder.resolve("command.pid");
    }

    /** The start time tells the process from a later one with the same id. */
    private static String identity(ProcessHandle process) {
        return process.pid()
                + " "
                + process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    /** A command outlives a killed driver, and must not run beside its own repetition. */
    private void awaitCommandOfKilledDriver()
            throws IOException, StepFailedException, InterruptedException {
        String noted = Files.exists(pidFile()) ? Files.readString(pidFile()) : "";
        if (!noted.matches("\\d{1,18} \\d{1,18}")) {
            return;
        }
        String[] parts = noted.split(" ", -1);
        Optional<ProcessHandle> orphan =
                ProcessHandle.of(Long.parseLong(parts[0]))
                        .filter(process -> startedNear(process, Long.parseLong(parts[1])));
        if (orphan.isPresent()) {
            try {
                orphan.get().onExit().get(file.times().command().toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new StepFailedException(
                        "a command of the interrupted run still runs, as process %s. End it first"
                                .formatted(parts[0]));
            }
        }
    }

    /** Each JVM derives start times from the time of boot, which shifts with the clock. */
    private static boolean startedNear(ProcessHandle process, long startedMs) {
        return process.info()
                .startInstant()
                .filter(start -> Math.abs(start.toEpochMilli() - startedMs) < 5_000)
                .isPresent();
    }
}
