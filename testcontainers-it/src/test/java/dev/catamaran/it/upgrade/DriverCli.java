package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The command line of the release archive, run by the operator of a {@link ClusterRun}. */
final class DriverCli {

    static final String FILE = "upgrade.yaml";

    private static final int KILLED = 128 + 9;
    private static final Duration LIMIT = Duration.ofMinutes(90);

    /** What a test does again and again while a command runs. */
    interface Watcher {
        void look(Tool running) throws IOException;
    }

    private final ClusterRun run;
    private final Path folder;
    private final Map<String, String> environment;
    private Path release;
    private int commands;
    private String journal = "";

    DriverCli(ClusterRun run) {
        this.run = run;
        this.folder = run.folder.resolve("driver");
        this.environment =
                run.row.hasLogins() || run.row.gainsAdminLogin()
                        ? Map.of(
                                "CATAMARAN_FROM_USER",
                                Hosts.ADMIN,
                                "CATAMARAN_FROM_PASSWORD",
                                Logins.PASSWORD)
                        : Map.of();
    }

    /** From now on, commands come from this release archive. */
    void use(Path archive) throws IOException {
        if (release == null) {
            // outside the checkout, so that the archive cannot rely on anything in it
            release = Files.createTempDirectory("catamaran-release");
        }
        Hosts.execute(new ProcessBuilder("find", release.toString(), "-mindepth", "1", "-delete"));
        Hosts.execute(
                new ProcessBuilder("tar", "-xzf", archive.toString(), "--strip-components=1")
                        .directory(release.toFile()));
    }

    /** From now on, the journal is in this subfolder; an empty name is the first journal's. */
    void useJournalIn(String name) {
        journal = name;
    }

    void uninstall() throws IOException {
        if (release != null) {
            Hosts.execute(new ProcessBuilder("rm", "-rf", release.toString()));
        }
    }

    /** The working directory, with the file, the journal, the jobs and all output. */
    Path folder() {
        return folder;
    }

    /** Replaces a top-level key of the file, or removes it if the value is empty. */
    void set(String key, String value) throws IOException {
        Path file = folder.resolve(FILE);
        String rest = Files.readString(file).replaceFirst("(?m)^" + key + ":.*\n( +.*\n)*", "");
        Files.writeString(file, value.isEmpty() ? rest : rest + key + ": " + value + "\n");
    }

    Tool expect(int exitCode, String... arguments) throws IOException {
        return expect(exitCode, running -> {}, arguments);
    }

    /** Runs a command that must end with this exit code, because the test cannot go on else. */
    Tool expect(int exitCode, Watcher watcher, String... arguments) throws IOException {
        Tool ended = run(Map.of(), watcher, arguments);
        while (ended.awaitExit() != exitCode && run.awaitsRetry(ended)) {
            ended = run(Map.of(), watcher, arguments);
        }
        assertThat(ended.awaitExit()).as("exit code; see %s", ended.err()).isEqualTo(exitCode);
        return ended;
    }

    /** Runs a command until its output meets a condition, and ends it as {@code kill -9} does. */
    void killWhen(Predicate<String> output, String... arguments) throws IOException {
        killWhen(output, running -> {}, arguments);
    }

    void killWhen(Predicate<String> output, Watcher meanwhile, String... arguments)
            throws IOException {
        // only once, since a dying driver has no command, and its children would be taken for it
        AtomicBoolean killed = new AtomicBoolean();
        Watcher kill =
                running -> {
                    meanwhile.look(running);
                    if (output.test(running.text()) && !killed.getAndSet(true)) {
                        // nsenter stays as the parent of what it starts in a process namespace
                        ProcessHandle process = running.process().toHandle();
                        boolean isDriver = process.info().command().orElse("").endsWith("/java");
                        (isDriver ? Stream.of(process) : process.children())
                                .forEach(ProcessHandle::destroyForcibly);
                    }
                };
        expect(KILLED, kill, arguments);
    }

    /** Runs a command to its end, with further variables. */
    Tool run(Map<String, String> variables, Watcher watcher, String... arguments)
            throws IOException {
        String name = "%02d-%s".formatted(++commands, arguments[0]);
        Path out = folder.resolve(name + ".out");
        Path err = folder.resolve(name + ".err");
        ProcessBuilder builder =
                run.asDriver(release, List.of(arguments))
                        .directory(folder.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        builder.environment().put("XDG_DATA_HOME", folder.resolve(journal).toString());
        builder.environment().putAll(environment);
        builder.environment().putAll(variables);
        run.note("catamaran " + String.join(" ", arguments) + " 2>" + err.getFileName());
        try (Tool tool = new Tool(builder.start(), out, err)) {
            tool.process().getOutputStream().close();
            AtomicInteger shown = new AtomicInteger();
            await(name)
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(200))
                    .until(
                            () -> {
                                boolean ended = !tool.process().isAlive();
                                String progress = new String(Files.readAllBytes(err), UTF_8);
                                int wholeLines = progress.lastIndexOf('\n') + 1;
                                run.log(
                                        progress.substring(
                                                shown.getAndSet(wholeLines), wholeLines));
                                watcher.look(tool);
                                return ended;
                            });
            run.log(Files.readString(out));
            run.note("exit code " + tool.awaitExit());
            return tool;
        }
    }
}
