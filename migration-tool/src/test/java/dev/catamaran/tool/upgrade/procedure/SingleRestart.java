package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.util.List;
import java.util.Optional;

/** The restart of a single server, which only a handover or {@code secure} asks for. */
public final class SingleRestart {

    private SingleRestart() {}

    public static JobProgress of(Admission admission)
            throws StepFailedException, InterruptedException {
        Planning planning =
                new Planning(
                        admission.observer(),
                        admission.platform(),
                        admission.accepted(),
                        Optional.empty(),
                        false,
                        List.of());
        return Restart.job(planning, JobSpec.Purpose.RESTART);
    }
}
