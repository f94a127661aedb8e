package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.procedure.Planning;
import dev.catamaran.tool.upgrade.procedure.Procedure;
import dev.catamaran.tool.upgrade.procedure.Upgrade;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a run may begin, and whether it resumes a job or has a new one planned. It
 * changes no server.
 *
 * @param takeOver what the run inherits, if it replaces whichever job has the cluster
 * @param accepted the findings that the operator accepts
 */
public record Admission(
        Observer observer,
        PlatformInspector platform,
        Optional<Admission.Unfinished> unfinished,
        Optional<InheritedJob> takeOver,
        Set<String> accepted) {

    /**
     * A job of this cluster that has not ended.
     *
     * @param id its id in the journal
     */
    public record Unfinished(String id, JobProgress progress) {}

    /** The progress with which a job begins or goes on; empty if there is nothing to do. */
    public Optional<JobProgress> begin(Purpose purpose)
            throws IOException, StepFailedException, InterruptedException {
        Procedure procedure = Procedure.of(purpose, observer.file().strategy());
        Predicate<JobSpec> fits =
                spec -> spec.purpose() == purpose || procedure.continues(spec.purpose());
        Optional<JobProgress> resumed = resumed(fits, job -> !job.rollback());
        if (resumed.isEmpty()) {
            return procedure.plan(planning()).map(job -> job.withHolds(inheritedHolds()));
        }
        if (purpose == Purpose.UPGRADE && !resumed.get().rollback()) {
            refuseAnotherInstallation(resumed.get());
            platform.supplyPrograms(observer.state());
        }
        return Optional.of(procedure.resume(planning(), resumed.get()));
    }

    /** The progress with which a rollback begins or goes on. */
    public JobProgress rollback() throws StepFailedException, InterruptedException {
        Optional<JobProgress> resumed = resumed(spec -> !spec.keepsRelease(), any -> true);
        JobProgress back = Upgrade.of(observer.file().strategy()).rollback(planning(), resumed);
        return resumed.isPresent() ? back : back.withHolds(inheritedHolds());
    }

    private Planning planning() {
        Optional<JobProgress> known =
                takeOver.flatMap(InheritedJob::job).or(() -> unfinished.map(Unfinished::progress));
        return new Planning(
                observer, platform, accepted, known, takeOver.isPresent(), inheritedHolds());
    }

    /**
     * The job that this run continues: its own, which must fit, or an inherited one that does.
     *
     * @param worthInheriting whether that is better than a new job
     */
    private Optional<JobProgress> resumed(
            Predicate<JobSpec> fits, Predicate<JobProgress> worthInheriting)
            throws StepFailedException {
        if (takeOver.isPresent()) {
            return takeOver.get()
                    .job()
                    .filter(job -> fits.test(job.spec()))
                    .filter(worthInheriting)
                    .map(job -> job.withHolds(inheritedHolds()));
        }
        List<String> others = observer.otherDrivers(unfinished.map(Unfinished::id).orElse(""));
        if (!others.isEmpty()) {
            throw new StepFailedException("another driver has locked this cluster", others);
        }
        Optional<JobProgress> own = unfinished.map(Unfinished::progress);
        if (own.isPresent() && !fits.test(own.get().spec())) {
            throw own.get().spec().unfinished();
        }
        return own;
    }

    /** A job is found by its addresses, which a cluster that was installed anew has too. */
    private void refuseAnotherInstallation(JobProgress progress)
            throws StepFailedException, InterruptedException {
        if (takeOver.isPresent() || progress.done().isEmpty() || progress.current().isEmpty()) {
            return;
        }
        // a server that has just started may list the lock late
        Observer.Check locked =
                () -> observer.isSurelyUnlocked() ? List.of("no server lists it") : List.of();
        if (!observer.poll("this job's lock", Duration.ofSeconds(10), locked).isEmpty()) {
            throw new StepFailedException(
                    "job %s has not ended, but no server has its lock. A restart may have lost the lock, another job may have taken over, or these addresses may have been installed anew. Add --take-over to check and plan from the present state"
                            .formatted(unfinished.orElseThrow().id()));
        }
    }

    /** The holds that this job must release for its predecessor. */
    private List<Held> inheritedHolds() {
        return takeOver.map(InheritedJob::holds).orElse(List.of());
    }
}
