package dev.catamaran.tool.upgrade.job;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a job is. It is decided when the job is planned, and stored with its progress.
 *
 * @param from the release before the job; empty if it is unknown
 * @param to the release after it; empty if it is unknown, as with the operator's own commands
 * @param artifact the archive or image of that release, as the upgrade file names it; may be empty
 * @param accepted the findings that the operator has accepted for the job's check
 */
public record JobSpec(
        Purpose purpose,
        Strategy strategy,
        String from,
        String to,
        Database database,
        String artifact,
        Set<String> accepted) {

    /** The verb that runs a job. A rollback is an upgrade that has turned back. */
    public enum Purpose {
        UPGRADE,
        RESTART,
        SECURE,
        HANDOVER;

        /** The command that begins and resumes such a job. */
        public String command() {
            return "catamaran upgrade"
                    + (this == UPGRADE ? "" : " " + name().toLowerCase(Locale.ROOT));
        }
    }

    /** Where the servers keep their configs, as far as the job is concerned. */
    public enum Database {
        /** In the servers themselves, or in a database that the job does not use. */
        NONE,
        /** The driver dumps and extends it. */
        MYSQL,
        /** The driver runs no SQL on it, and exports the configs instead. */
        OTHER
    }

    public JobSpec {
        accepted = Collections.unmodifiableSet(new TreeSet<>(accepted));
    }

    /** Whether the job leaves the servers on their release. */
    public boolean keepsRelease() {
        return purpose != Purpose.UPGRADE;
    }

    /** The refusal of another verb while this job has not ended. */
    public StepFailedException unfinished() {
        return new StepFailedException(
                purpose == Purpose.UPGRADE
                        ? "an upgrade of this cluster has not ended. Finish it or roll it back"
                                + " first"
                        : "a %s of this cluster has not ended. Finish it with %s, or add --take-over"
                                .formatted(
                                        purpose == Purpose.SECURE
                                                ? "job"
                                                : purpose.name().toLowerCase(Locale.ROOT),
                                        purpose.command()));
    }

    /** A rollback without its upgrade's journal learns the earlier release only when that runs. */
    public JobSpec withFrom(String release) {
        return new JobSpec(purpose, strategy, release, to, database, artifact, accepted);
    }

    public JobSpec withPurpose(Purpose other) {
        return new JobSpec(other, strategy, from, to, database, artifact, accepted);
    }
}
