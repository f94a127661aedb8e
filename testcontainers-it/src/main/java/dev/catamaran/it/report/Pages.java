package dev.catamaran.it.report;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The folder of a report. Each trial has a file of its own there as soon as it has ended, so a run
 * that is killed leaves what it had; the pages are made of these files. Several runs may write into
 * one folder at once.
 *
 * @param folder for example {@code target/compatibility}
 * @param build fingerprint of what is tested
 * @param spansBuilds whether trials of other builds count, too; the pages then say so
 */
public record Pages(Path folder, String build, boolean spansBuilds) {

    public Pages {
        requireNonNull(folder, "folder is null");
        requireNonNull(build, "build is null");
    }

    /** What was found out before about this test. */
    public Optional<Trial> find(String id) {
        return read(file(id)).filter(this::counts);
    }

    private boolean counts(Trial trial) {
        return spansBuilds || trial.build().equals(build);
    }

    /**
     * Keeps a trial, in place of an earlier one of the same test, and makes the pages anew. A skip
     * does not replace a verdict.
     *
     * @throws IOException if they cannot be written
     */
    public void add(Trial trial) throws IOException {
        Files.createDirectories(trials());
        // the lock of a file keeps other JVMs out, not other threads
        synchronized (Pages.class) {
            try (FileChannel channel =
                    FileChannel.open(
                            folder.resolve(".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE)) {
                channel.lock();
                if (isVerdict(trial) || find(trial.id()).filter(Pages::isVerdict).isEmpty()) {
                    write(file(trial.id()), json(trial));
                }
                render();
            }
        }
    }

    /** All trials that count. */
    public List<Trial> all() throws IOException {
        List<Trial> found = new ArrayList<>();
        if (!Files.isDirectory(trials())) {
            return found;
        }
        try (Stream<Path> files = Files.list(trials())) {
            for (Path file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
                Optional<Trial> trial = read(file);
                if (trial.isPresent() && counts(trial.get())) {
                    found.add(trial.get());
                }
            }
        }
        return found;
    }

    /** What was run, and where more stands. */
    public String summary() throws IOException {
        Matrix matrix = new Matrix(all());
        return Words.summary(matrix)
                + "; see "
                + folder.resolve("index.html")
                + Words.covered(matrix);
    }

    private static boolean isVerdict(Trial trial) {
        return trial.result() != Trial.Result.NOT_RUN;
    }

    private void render() throws IOException {
        Matrix matrix = new Matrix(all());
        write(folder.resolve("compatibility.json"), json(matrix.trials()));
        write(folder.resolve("compatibility.md"), MarkdownPage.of(matrix));
        write(folder.resolve("index.html"), HtmlPage.of(matrix));
    }

    private static String json(Object value) {
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value);
    }

    /** Whole or not at all. */
    private static void write(Path file, String text) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, text);
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Optional<Trial> read(Path file) {
        try {
            return Optional.of(JsonMapper.shared().readValue(Files.readString(file), Trial.class));
        } catch (IOException | JacksonException e) {
            // missing, or of another format
            return Optional.empty();
        }
    }

    private Path trials() {
        return folder.resolve("trials");
    }

    private Path file(String id) {
        return trials().resolve(Integer.toHexString(id.hashCode()) + "-" + id.length() + ".json");
    }
}
