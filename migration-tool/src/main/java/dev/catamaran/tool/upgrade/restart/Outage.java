package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;

/** Measures the planned time without any server, also across a kill of the driver. */
public final class Outage {

    static final Action BEGIN =
            Action.unlessStopped("begin-outage", restart -> restart.job().markTime(Mark.STOPPED_AT))
                    .writing(Mark.STOPPED_AT);

    static final Action END =
            Action.always(
                            "end-outage",
                            restart -> {
                                RunningJob job = restart.job();
                                if (job.has(Mark.STOPPED_AT) && !job.has(Mark.OUTAGE)) {
                                    job.set(Mark.EDITS_PENDING);
                                    long millis = restart.nowMs() - job.number(Mark.STOPPED_AT);
                                    job.set(Mark.OUTAGE, (millis + 999) / 1000);
                                }
                            })
                    .reading(Mark.STOPPED_AT)
                    .writing(Mark.OUTAGE, Mark.EDITS_PENDING);

    private Outage() {}

    /** What the step's summary should add. */
    public static String describe(RunningJob job) {
        return job.mark(Mark.OUTAGE).map("; no server answered for %s s"::formatted).orElse("");
    }
}
