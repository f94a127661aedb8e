package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.SharedProgress;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a run with {@code --take-over} inherits from the job that it replaces.
 *
 * @param job that job's progress, if it has begun to start or stop servers and this journal lacks
 *     it
 * @param holds the journal's entries for what that job may hold
 */
public record InheritedJob(Optional<JobProgress> job, List<Held> holds) {

    /** Reads the servers and the platform, and changes neither. */
    public static InheritedJob find(
            Observer observer,
            PlatformInspector platform,
            Optional<Admission.Unfinished> own,
            Set<String> accepted)
            throws StepFailedException, InterruptedException {
        String ownId = own.map(Admission.Unfinished::id).orElse("");
        Optional<JobProgress> job =
                readShared(observer, platform)
                        .filter(shared -> !shared.job().equals(ownId))
                        .map(SharedProgress::progress)
                        .filter(
                                progress ->
                                        hasTouchedServers(progress) && isOpen(progress, observer));
        List<Held> holds = new ArrayList<>();
        own.ifPresent(unfinished -> holds.addAll(unfinished.progress().holds()));
        job.ifPresent(shared -> holds.addAll(shared.holds()));
        for (UpgradeLock lock : observer.locks()) {
            if (!lock.isOf(ownId)) {
                holds.addAll(Holds.OF_DRIVER.adopt(observer, platform, lock, accepted));
            }
        }
        return new InheritedJob(job, holds.stream().distinct().toList());
    }

    private static Optional<SharedProgress> readShared(
            Observer observer, PlatformInspector platform)
            throws StepFailedException, InterruptedException {
        Optional<String> json =
                observer.retry(
                        "the other job's progress", Duration.ofSeconds(10), platform::readProgress);
        try {
            return json.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SharedProgress.parse(json.get(), observer.addresses().size()));
        } catch (IOException e) {
            observer.warn("the other job's progress cannot be used: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Until then a new job is the better choice, because it runs the check and the trial again. */
    private static boolean hasTouchedServers(JobProgress progress) {
        return progress.rollback()
                || progress.spec().purpose() == JobSpec.Purpose.SECURE
                || progress.has(Mark.NODE)
                || progress.steps().stream()
                        .limit(progress.done().size() + 1L)
                        .anyMatch(step -> step.kind() == Step.Kind.COMPANION)
                || !progress.steps().stream()
                        .limit(progress.done().size())
                        .allMatch(one -> one.has(Step.Property.PREPARES));
    }

    /** A cluster without the lock was installed anew. A single server's rollback takes no lock. */
    private static boolean isOpen(JobProgress progress, Observer observer) {
        return progress.current().isPresent()
                && (!observer.isSurelyUnlocked()
                        || (progress.rollback() && observer.file().replacement().hasOutage()));
    }
}
