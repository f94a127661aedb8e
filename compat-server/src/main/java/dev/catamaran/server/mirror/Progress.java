package dev.catamaran.server.mirror;

import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.stack.RegistryStack.Copy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the mirror's thread remembers between turns; touched by it only. */
final class Progress {

    private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);
    private static final Duration FAILURE_PAUSE = Duration.ofMillis(100);

    /** Shortest time between two full passes that only bring the findings up to date. */
    private static final Duration RECHECK = Duration.ofSeconds(5);

    Optional<Assignment> assignment = Optional.empty();
    boolean complete;

    /** Whether removals were left out since the last full pass because a stack was not whole. */
    boolean partial;

    /** Whether the phase has changed since the last full pass. */
    boolean moved;

    /** Whether a record that blocks was written or mended since the last full pass. */
    boolean findingsOutdated;

    long fullPassNanos;

    /** When the full pass that is under way, perhaps in several parts, was begun. */
    Optional<Long> passing = Optional.empty();

    OptionalLong fullPassAtMs = OptionalLong.empty();
    PassReport lastPass = PassReport.NONE;
    long pauseUntilNanos;
    long copied;

    /** Loads of both stacks together, as the last full pass found them. */
    long loads;

    final Unbalanced unbalanced = new Unbalanced();
    long failed;
    int quarantined;
    List<Loss> findings = List.of();
    private String lastProblem = "";

    private Progress(long nowNanos) {
        this.pauseUntilNanos = nowNanos;
    }

    /**
     * What has changed in the source and is not copied yet.
     *
     * @param services how many services
     * @param oldestMs age of the oldest change in milliseconds
     */
    record Waiting(int services, long oldestMs) {}

    /** Whether everything is to be compared now. */
    boolean wantsPass(long nowNanos, MirrorSettings settings, Copy source, Copy target) {
        return !complete
                || moved
                || (findingsOutdated && nowNanos - fullPassNanos > RECHECK.toNanos())
                || (partial && source.complete() && target.complete())
                || source.loads() + target.loads() != loads
                || nowNanos - fullPassNanos > settings.fullPassInterval().toNanos();
    }

    /** Whether a blocking finding is about one of these services. */
    boolean blocks(Set<ServiceKey> services) {
        return findings.stream()
                .takeWhile(Loss::blocking)
                .anyMatch(found -> services.stream().anyMatch(key -> isAbout(found, key.text())));
    }

    static boolean isAbout(Loss finding, String service) {
        return finding.key().equals(service) || finding.key().startsWith(service + "/");
    }

    /** A full pass has ended, and this is what it came to. */
    void passed(
            ReconcilePlan<RegistryCommand> plan, Checkpoint reached, long nowNanos, long wallMs) {
        boolean all = !partial && plan.held() == 0 && findings.stream().noneMatch(Loss::blocking);
        moved = false;
        findingsOutdated = false;
        lastPass =
                PassReport.of(
                        plan,
                        all ? Optional.of(reached) : Optional.empty(),
                        passing.orElse(nowNanos),
                        nowNanos);
        complete = true;
        fullPassNanos = nowNanos;
        fullPassAtMs = OptionalLong.of(wallMs);
        quarantined = (int) Math.min(Integer.MAX_VALUE, plan.held());
        passing = Optional.empty();
    }

    /** What the mirror tells of itself; {@code whole} is what the source says of itself. */
    MirrorStatus status(Assignment now, Balance.Look look, Waiting waiting, boolean whole) {
        boolean onItsWay = waiting.services() == 0 && look.onItsWay();
        return new MirrorStatus(
                true,
                now.epoch(),
                Optional.of(now.from()),
                Optional.of(now.to()),
                waiting.services() + (complete ? 0 : 1) + (onItsWay ? 1 : 0),
                onItsWay ? look.standsMs() : waiting.oldestMs(),
                Optional.of(look.legacy().hex()),
                Optional.of(look.jraft().hex()),
                fullPassAtMs,
                copied,
                failed,
                quarantined,
                complete && whole,
                findings);
    }

    /** Nothing is copied for a moment; the log has each reason once. */
    void pause(String what, String because, long nowNanos) {
        pauseUntilNanos = nowNanos + FAILURE_PAUSE.toNanos();
        if (!because.equals(lastProblem)) {
            lastProblem = because;
            LOG.info("{} because=\"{}\"", what, because);
        }
    }

    /** Logs a full pass that has found something. */
    void tell(Assignment now, ReconcilePlan<?> plan, long tookNanos) {
        if (!plan.isEmpty()) {
            LOG.info(
                    "full-pass from={} epoch={} commands={} quarantined={} tookMs={}"
                            + " because=\"{}\"",
                    now.from(),
                    now.epoch(),
                    plan.commands().size(),
                    plan.held(),
                    tookNanos / 1_000_000,
                    plan.because());
        }
    }

    static Progress none(long nowNanos) {
        return new Progress(nowNanos);
    }
}
