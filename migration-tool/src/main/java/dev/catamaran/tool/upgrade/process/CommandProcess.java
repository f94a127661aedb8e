package dev.catamaran.tool.upgrade.process;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Runs a platform's commands as processes, without a shell. Their output goes to a file, not a
 * pipe, so a server that a command leaves in the background neither blocks it nor dies with it.
 *
 * @param directory where commands run: the folder of the upgrade file
 * @param folder the job's folder, for their output
 * @param limit how long one process may run
 */
public record CommandProcess(Path directory, Path folder, Duration limit) implements ProgramRunner {

    /** For a verb that has no job, and only asks. */
    public static final ProgramRunner WITHOUT_JOB =
            new CommandProcess(Path.of(""), Path.of(""), Duration.ofMinutes(5));

    private static final int TAIL_BYTES = 2_000;

    /** The processes that a thread of this driver waits for, which are no orphans. */
    private static final Set<Long> AWAITED = ConcurrentHashMap.newKeySet();

    /** What a process gets on standard input. */
    public interface Input {
        Input NONE = out -> {};

        static Input of(Optional<Path> file) {
            return file.<Input>map(one -> out -> Files.copy(one, out)).orElse(NONE);
        }

        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Runs the argument lists of a command, one after the other.
     *
     * @param input for {@code unpack-records}, the packed records follow it
     */
    @Override
    public void run(CommandName name, String address, List<List<String>> lists, Input input)
            throws StepFailedException, InterruptedException {
        String what = name.key() + " for " + address;
        try {
            awaitCommandOfKilledDriver();
            Path log = logFile(folder, name, address);
            Files.createDirectories(log.getParent());
            Optional<Path> output = output(name, address);
            if (output.isPresent()) {
                Files.deleteIfExists(output.get());
            }
            Input all =
                    out -> {
                        input.writeTo(out);
                        if (name == CommandName.UNPACK_RECORDS) {
                            Files.copy(records(), out);
                        }
                    };
            for (List<String> arguments : lists) {
                run(what, builder(arguments, output.orElse(log), log), all, log);
            }
            if (output.isPresent()) {
                DurableFiles.sync(output.get());
                if (Files.size(output.get()) == 0) {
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

    /** Where a job keeps the output of a command. */
    public static Path logFile(Path job, CommandName name, String address) {
        return job.resolve("commands")
                .resolve((name.key() + "-" + address).replaceAll("[^\\w.-]", "_") + ".log");
    }

    /** The export of the records that the current step of a job has saved from a running server. */
    public static Path carriedFile(Path job) {
        return job.resolve("carried.jsonl");
    }

    private Path records() {
        return folder.resolve("leader-records");
    }

    /** The converted raft groups of one server in an offline upgrade. */
    public static Path packedFile(Path job, String address) {
        return job.resolve("packed-" + address.replaceAll("[^\\w.-]", "_") + ".zip");
    }

    /** The newest of those groups, on which every server starts. */
    public static Path mergedFile(Path job) {
        return job.resolve("merged.zip");
    }

    /** Where a command that writes data has its standard output. */
    private Optional<Path> output(CommandName name, String address) {
        return switch (name) {
            case PACK_RECORDS -> Optional.of(records());
            case PACK_OLD, PACK_NEW -> Optional.of(packedFile(folder, address));
            default -> Optional.empty();
        };
    }

    private ProcessBuilder builder(List<String> arguments, Path out, Path log) {
        return new ProcessBuilder(arguments)
                .directory(directory.toFile())
                .redirectError(Redirect.appendTo(log.toFile()))
                .redirectOutput(Redirect.appendTo(out.toFile()));
    }

    /** How a process ended. */
    public record Output(int exitCode, String out, String err) {

        /** Its standard output, unless it has failed. The prefix begins the message then. */
        public String outOrFail(String prefix) throws IOException {
            if (exitCode != 0) {
                throw new IOException(prefix + error());
            }
            return out;
        }

        /** The last lines of its messages, in one line. */
        public String error() {
            List<String> lines = (err.isBlank() ? out : err).strip().lines().toList();
            return String.join(" ", lines.subList(Math.max(0, lines.size() - 3), lines.size()))
                    .replaceAll("\\p{Cntrl}", " ");
        }
    }

    /** Runs a process outside a job, and keeps its output in memory. */
    public static Output capture(ProcessBuilder builder, Input input, Duration limit)
            throws IOException, InterruptedException {
        Path out = Files.createTempFile("catamaran-command", ".out");
        Path err = Files.createTempFile("catamaran-command", ".err");
        try {
            Process process =
                    start(builder.redirectOutput(out.toFile()).redirectError(err.toFile()), input);
            try {
                if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IOException(
                            "%s did not end within %d s"
                                    .formatted(program(builder.command()), limit.toSeconds()));
                }
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
            return new Output(
                    process.exitValue(),
                    SavedText.decode(Files.readAllBytes(out)),
                    SavedText.decode(Files.readAllBytes(err)));
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }

    @Override
    public Output ask(List<String> command, Input input, OutputStream out)
            throws IOException, InterruptedException {
        Path err = Files.createTempFile("catamaran-command", ".err");
        try {
            Process process = start(new ProcessBuilder(command).redirectError(err.toFile()), input);
            // ends the copying below, which has no timeout of its own
            CompletableFuture<Boolean> inTime =
                    process.onExit()
                            .thenApply(any -> true)
                            .completeOnTimeout(false, limit.toSeconds(), TimeUnit.SECONDS);
            CompletableFuture<Void> ended = inTime.thenRun(process.toHandle()::destroyForcibly);
            try (InputStream in = process.getInputStream()) {
                in.transferTo(out);
            }
            process.waitFor();
            ended.join();
            if (!inTime.join()) {
                throw new IOException(
                        "%s did not end within %d s (timeouts.command). See whether its engine or host still answers"
                                .formatted(program(command), limit.toSeconds()));
            }
            return new Output(process.exitValue(), "", SavedText.decode(Files.readAllBytes(err)));
        } finally {
            Files.delete(err);
        }
    }

    /** The program of a command, for messages, without what only sets its environment. */
    private static String program(List<String> command) {
        return command.stream()
                .filter(word -> !word.matches("(?s)env|-i|setsid|\\w+=.*"))
                .findFirst()
                .orElse(command.get(0));
    }

    /** Starts a process, and feeds it from another thread so that a hung one can be timed out. */
    private static Process start(ProcessBuilder builder, Input input) throws IOException {
        // a server that a command starts must not inherit the admin's password
        builder.environment().remove("CATAMARAN_FROM_PASSWORD");
        Process process = builder.start();
        Thread feeder = new Thread(() -> feed(process, input), "command-input");
        feeder.setDaemon(true);
        feeder.start();
        return process;
    }

    private static void feed(Process process, Input input) {
        try (OutputStream out = process.getOutputStream()) {
            input.writeTo(out);
        } catch (IOException cutOff) {
            // the process has ended or gets half an archive; its exit code tells
        }
    }

    private void run(String what, ProcessBuilder builder, Input input, Path log)
            throws IOException, StepFailedException, InterruptedException {
        String heading = "--- " + Instant.now() + "\n";
        Files.writeString(log, heading, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        long offset = Files.size(log);
        Process process = start(builder, input);
        Path pidFile = folder.resolve("command-" + process.pid() + ".pid");
        AWAITED.add(process.pid());
        Files.writeString(pidFile, identity(process.toHandle()));
        long seconds = limit.toSeconds();
        String failure = "";
        boolean ended;
        try {
            ended = process.waitFor(seconds, TimeUnit.SECONDS);
        } finally {
            AWAITED.remove(process.pid());
        }
        if (!ended) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
            failure =
                    ("did not end within %d s (timeouts.command) and was killed. It must not ask"
                         + " questions or keep a server in the foreground. Raise that limit if it"
                         + " only needs longer, as for a large database")
                            .formatted(seconds);
        } else if (process.exitValue() != 0) {
            failure = "ended with exit code " + process.exitValue();
        }
        Files.delete(pidFile);
        if (!failure.isEmpty()) {
            String program = program(builder.command());
            throw new StepFailedException.CommandFailed(
                    "%s (%s) %s. Its output, all in %s:\n%s"
                            .formatted(what, program, failure, log, tail(log, offset)),
                    process.exitValue());
        }
    }

    private static String tail(Path log, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(offset, Files.size(log) - TAIL_BYTES));
            return quoted(SavedText.decode(in.readNBytes(TAIL_BYTES)));
        }
    }

    /** Another program's output, set off for a message. */
    public static String quoted(String output) {
        return (output.isBlank() ? "(none)" : output.strip())
                .lines()
                .map(line -> "  | " + line.replaceAll("[\\p{Cntrl}&&[^\t]]", "?"))
                .collect(Collectors.joining("\n"));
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
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Files.createDirectories(folder), "command*.pid")) {
            for (Path file : files) {
                try {
                    awaitOrphan(Files.readString(file));
                } catch (NoSuchFileException ended) {
                    // a command that ran beside this one has just removed it
                }
            }
        }
    }

    private void awaitOrphan(String noted) throws StepFailedException, InterruptedException {
        if (!noted.matches("\\d{1,18} \\d{1,18}")) {
            return;
        }
        String[] parts = noted.split(" ", -1);
        Optional<ProcessHandle> orphan =
                ProcessHandle.of(Long.parseLong(parts[0]))
                        .filter(process -> !AWAITED.contains(process.pid()))
                        .filter(process -> startedNear(process, Long.parseLong(parts[1])));
        if (orphan.isPresent()) {
            try {
                orphan.get().onExit().get(limit.toSeconds(), TimeUnit.SECONDS);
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
