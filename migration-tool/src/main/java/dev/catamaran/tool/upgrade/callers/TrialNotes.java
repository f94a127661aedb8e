package dev.catamaran.tool.upgrade.callers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.catamaran.tool.upgrade.plan.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * What a job's trials have found or could not compare. It is kept in the job's folder, so that the
 * summary has it even if another run ends the job.
 */
public final class TrialNotes {
    /** Begins a line about a difference that is no evidence of harm. */
    public static final String DIFFERS = "Differs:   ";

    public static final String NOT_COMPARED = CheckResult.NOT_COMPARED;

    private static final String FILE = "trial-notes.txt";

    private TrialNotes() {}

    /** Logs a trial's lines, without the notes that another server's trial has given already. */
    public static synchronized void add(Path job, List<String> lines, Consumer<String> log)
            throws IOException {
        List<String> known = read(job);
        for (String line : lines) {
            if (!known.contains(line)) {
                log.accept(line);
                if (isNote(line)) {
                    Files.write(job.resolve(FILE), List.of(line), CREATE, APPEND);
                }
            }
        }
    }

    public static boolean isNote(String line) {
        return line.startsWith(DIFFERS) || line.startsWith(NOT_COMPARED);
    }

    public static List<String> read(Path job) throws IOException {
        return Files.exists(job.resolve(FILE)) ? Files.readAllLines(job.resolve(FILE)) : List.of();
    }
}
