package dev.catamaran.tool.command.home;

import dev.catamaran.tool.command.common.Failures;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.command.common.ShutdownHook;
import dev.catamaran.tool.job.JournalException;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** Runs what works on homes; broken I/O and interruptions become answers that say what is live. */
public final class HomeRun {

    private HomeRun() {}

    /** What is run. */
    @FunctionalInterface
    interface Work {
        int run() throws IOException;
    }

    /**
     * What is told when it does not end well.
     *
     * @param homes homes whose state is to be asked after an interruption; may be added to
     * @param afterFailure how things stand after broken I/O
     */
    record Told(List<Path> homes, Supplier<List<String>> afterFailure) {}

    /** Carries an order out under its job. */
    public static int of(CommandSpec spec, Replies replies, HomeOrder order, HomeJob job) {
        return guarded(
                spec,
                replies,
                new Told(order.touched(), order::afterFailure),
                () -> order.run(replies, job));
    }

    static int guarded(CommandSpec spec, Replies replies, Told told, Work work) {
        ShutdownHook hook =
                new ShutdownHook(
                        "interruption",
                        () ->
                                interrupted(
                                        spec.commandLine().getErr(),
                                        told.homes(),
                                        replies.resume()));
        try {
            return work.run();
        } catch (JournalException e) {
            // only a job that has not begun is stopped by its journal
            return replies.refused(
                    List.of(
                            Finding.refuses(
                                    "no-journal",
                                    e.getMessage(),
                                    "the journal of jobs",
                                    "A job is recorded there before it changes a home. Repair the"
                                        + " journal, or keep this job elsewhere: --journal FILE")));
        } catch (IOException e) {
            return replies.failed(Failures.text(e), told.afterFailure().get());
        } finally {
            hook.remove();
        }
    }

    private static void interrupted(PrintWriter err, List<Path> homes, Optional<String> resume) {
        if (!homes.isEmpty()) {
            err.println(
                    "Interrupted. Start no server before you asked what is live: catamaran rebuild"
                            + " status "
                            + String.join(" ", homes.stream().map(Path::toString).toList()));
        }
        resume.ifPresent(
                how -> err.println((homes.isEmpty() ? "Interrupted. " : "") + "Go on by: " + how));
        err.flush();
    }
}
