package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a procedure plans with. Planning changes no server.
 *
 * @param accepted the findings that the operator accepts
 * @param known the cluster's unfinished job, also if this run replaces it
 * @param takesOver whether this run replaces whichever job has the cluster
 * @param inherited the holds of that job
 */
public record Planning(
        Observer observer,
        PlatformInspector platform,
        Set<String> accepted,
        Optional<JobProgress> known,
        boolean takesOver,
        List<Held> inherited) {

    UpgradeFile file() {
        return observer.file();
    }

    void print(List<String> lines) {
        lines.forEach(observer.log());
    }

    /** The node that the unfinished job was replacing. */
    Optional<String> replacing() {
        return known.flatMap(job -> job.mark(Mark.NODE));
    }

    JobSpec spec(JobSpec.Purpose purpose, String from, String to, JobSpec.Database database) {
        Strategy strategy =
                purpose == JobSpec.Purpose.UPGRADE
                        ? file().strategy()
                        : file().strategy().ofRestart();
        return new JobSpec(
                purpose, strategy, from, to, database, file().plugins().release(), accepted);
    }

    /** Fails with a heading and its problems, if there are any. */
    static void refuse(String why, List<String> problems) throws StepFailedException {
        if (!problems.isEmpty()) {
            throw new StepFailedException(why, problems);
        }
    }
}
