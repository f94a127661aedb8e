package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The command line of the release archive, run by the operator of a {@link ClusterRun}. */
final class HostsDriver {

    static final String FILE = "upgrade.yaml";

    private static final int KILLED = 128 + 9;
    private static final String SOAK = "1m";
    private static final Duration LIMIT = Duration.ofMinutes(60);

    /** What a test does again and again while a command runs. */
    interface Watcher {
        void look(Tool running) throws IOException;
    }

    private final Function<List<String>, ProcessBuilder> asOperator;
    private final Path release;
    private final Path folder;
    private final Map<String, String> environment;
    private final Consumer<String> notes;
    private String settle = System.getProperty("catamaran.it.settle", "");
    private int commands;
    private String archive = HostsSupplies.release().toString();
    private boolean inPlace;

    HostsDriver(
            Function<List<String>, ProcessBuilder> asOperator,
            Path runFolder,
            boolean logins,
            Consumer<String> notes)
            throws IOException {
        this.asOperator = asOperator;
        // outside the checkout, so that the archive cannot rely on anything in it
        this.release = Files.createTempDirectory("catamaran-release");
        this.folder = Files.createDirectories(runFolder.resolve("driver"));
        this.notes = notes;
        this.environment =
                logins
                        ? Map.of(
                                "CATAMARAN_FROM_USER", Hosts.ADMIN,
                                "CATAMARAN_FROM_PASSWORD", Logins.PASSWORD)
                        : Map.of();
        unpack();
    }

    /** From now on, commands come from this release archive. */
    void use(Path other) throws IOException {
        archive = other.toString();
        Hosts.execute(new ProcessBuilder("find", release.toString(), "-mindepth", "1", "-delete"));
        unpack();
    }

    void uninstall() throws IOException {
        Hosts.execute(new ProcessBuilder("rm", "-rf", release.toString()));
    }

    private void unpack() throws IOException {
        Hosts.execute(
                new ProcessBuilder("tar", "-xzf", archive, "--strip-components=1")
                        .directory(release.toFile()));
    }

    /** The working directory, with the file, the journal, the jobs and all output. */
    Path folder() {
        return folder;
    }

    /** Makes {@link #init} ignore {@code catamaran.it.settle}. */
    void keepDefaultSettle() {
        settle = "";
    }

    /**
     * Makes {@link #init} keep the layout of a new file. Otherwise it gets that of released files.
     */
    void keepLayout() {
        inPlace = true;
    }

    /** Writes the file with {@code upgrade init}, and shortens its soak. */
    void init(String... options) throws IOException {
        expect(
                0,
                Stream.concat(Stream.of("upgrade", "init"), Stream.of(options))
                        .toArray(String[]::new));
        if (Files.readString(folder.resolve(FILE)).contains("\nsoak:")) {
            set("soak", SOAK);
        }
        if (inPlace) {
            assertThat(folder.resolve(FILE)).content().contains("\nlayout: in-place");
        } else {
            Files.writeString(
                    folder.resolve(FILE),
                    Files.readString(folder.resolve(FILE)).replaceFirst("\nlayout: .*", ""));
        }
        if (!settle.isEmpty()) {
            set("settle", settle);
        }
    }

    private void set(String key, String value) throws IOException {
        Path file = folder.resolve(FILE);
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.removeIf(line -> line.startsWith(key + ":"));
        lines.add(key + ": " + value);
        Files.write(file, lines);
    }

    Tool expect(int exitCode, String... arguments) throws IOException {
        return expect(exitCode, running -> {}, arguments);
    }

    /** Runs a command that must end with this exit code, because the test cannot go on else. */
    Tool expect(int exitCode, Watcher watcher, String... arguments) throws IOException {
        Tool ended = run(Map.of(), watcher, arguments);
        while (ended.awaitExit() != exitCode && Operator.awaitsRetry()) {
            unpack();
            ended = run(Map.of(), watcher, arguments);
        }
        assertThat(ended.awaitExit()).as("exit code; see %s", ended.err()).isEqualTo(exitCode);
        return ended;
    }

    /** Runs a command until its output meets a condition, and ends it as {@code kill -9} does. */
    void killWhen(Predicate<String> output, String... arguments) throws IOException {
        // only once, since a dying driver has no command, and its children would be taken for it
        AtomicBoolean killed = new AtomicBoolean();
        Watcher kill =
                running -> {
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
        List<String> command = new ArrayList<>(List.of(release + "/bin/catamaran"));
        command.addAll(List.of(arguments));
        String name = "%02d-%s".formatted(++commands, arguments[0]);
        Path out = folder.resolve(name + ".out");
        Path err = folder.resolve(name + ".err");
        ProcessBuilder builder =
                asOperator
                        .apply(command)
                        .directory(folder.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile());
        builder.environment().put("XDG_DATA_HOME", folder.toString());
        builder.environment().putAll(environment);
        builder.environment().putAll(variables);
        notes.accept("catamaran " + String.join(" ", arguments) + " 2>" + err.getFileName());
        try (Tool tool = new Tool(builder.start(), out, err)) {
            tool.process().getOutputStream().close();
            await(name)
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(200))
                    .until(
                            () -> {
                                boolean ended = !tool.process().isAlive();
                                watcher.look(tool);
                                return ended;
                            });
            System.out.println(tool.text());
            notes.accept("exit code " + tool.awaitExit());
            return tool;
        }
    }
}
