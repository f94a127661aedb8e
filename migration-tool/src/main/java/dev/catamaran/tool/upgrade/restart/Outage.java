package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;

/** Measures the planned time in which clients are refused, also across a kill of the driver. */
public final class Outage {

    static final Action BEGIN =
            Action.unlessStarted("begin-outage", Outage::begin)
                    .writing(Mark.STOPPED_AT, Mark.OUTAGE);

    static final Action END =
            Action.always("end-outage", Outage::end)
                    .reading(Mark.STOPPED_AT)
                    .writing(Mark.OUTAGE, Mark.OUTAGE_UNWATCHED, Mark.EDITS_PENDING);

    private Outage() {}

    private static void begin(Restart restart) throws IOException {
        RunningJob job = restart.job();
        if (!job.has(Mark.STOPPED_AT) || job.has(Mark.OUTAGE)) {
            // after a failed gate, an undo or a repair has an outage of its own
            job.update(
                    progress ->
                            progress.withMarks(marks -> marks.remove(Mark.OUTAGE.key()))
                                    .with(Mark.STOPPED_AT, Long.toString(restart.nowMs())));
            restart.watcher().record(Event.Kind.OUTAGE_BEGAN);
        }
    }

    private static void end(Restart restart) throws IOException {
        RunningJob job = restart.job();
        if (!isOpen(job.progress())) {
            return;
        }
        if (restart.resumedAt() == Stage.STARTED && !job.has(Mark.REPAIRS)) {
            job.set(Mark.OUTAGE_UNWATCHED);
        } else {
            job.clear(Mark.OUTAGE_UNWATCHED);
        }
        job.set(Mark.EDITS_PENDING);
        job.set(Mark.OUTAGE, seconds(job.progress(), restart.nowMs()));
        restart.watcher().record(Event.Kind.OUTAGE_ENDED);
    }

    /** Whether an outage has begun, and no run has seen its end. */
    public static boolean isOpen(JobProgress job) {
        return job.has(Mark.STOPPED_AT) && !job.has(Mark.OUTAGE);
    }

    /** How long an open outage has lasted by this time, rounded up. */
    public static long seconds(JobProgress job, long nowMs) {
        return (nowMs - Long.parseLong(job.mark(Mark.STOPPED_AT).orElseThrow()) + 999) / 1000;
    }

    /** What the step's summary should add. */
    public static String describe(RunningJob job) {
        return job.mark(Mark.OUTAGE)
                .map(seconds -> describe(Long.parseLong(seconds)))
                .map(text -> job.has(Mark.OUTAGE_UNWATCHED) ? text + " at most" : text)
                .orElse("");
    }

    public static String describe(long seconds) {
        return "; no server answered for %d s".formatted(seconds);
    }
}
