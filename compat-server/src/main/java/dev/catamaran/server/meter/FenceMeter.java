package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Fence;
import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.transition.TransitionWatch;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * How long this member had no stack to write to, fence by fence: from the moment it acts on a fence
 * to the moment it acts on what came of it.
 */
public final class FenceMeter {

    private final TransitionWatch watch;
    private final LongSupplier nanoClock;
    private final Timer through;
    private final Timer back;
    private volatile Optional<Duration> last = Optional.empty();

    /** Touched by one change at a time. */
    private Optional<Up> up = Optional.empty();

    private record Up(Fence fence, long epoch, long sinceNanos) {}

    /**
     * A meter; call {@link #start()}.
     *
     * @param watch what this member acts on
     * @param nanoClock a clock that only goes forward
     */
    public FenceMeter(MeterRegistry registry, TransitionWatch watch, LongSupplier nanoClock) {
        this.watch = requireNonNull(watch, "watch is null");
        this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
        this.through = Metric.FENCE_SECONDS.timer(registry, "outcome", "through");
        this.back = Metric.FENCE_SECONDS.timer(registry, "outcome", "back");
    }

    /** Follows the transition from now on. */
    public void start() {
        watch.onChange(view -> follow(view.upgrade()));
    }

    private synchronized void follow(UpgradeState state) {
        long nowNanos = nanoClock.getAsLong();
        if (up.isPresent() && up.get().epoch() != state.epoch()) {
            // a member that was away, and skipped an epoch, does not know how long it was
            if (up.get().epoch() + 1 == state.epoch()) {
                ended(up.get(), state.phase(), nowNanos - up.get().sinceNanos());
            }
            up = Optional.empty();
        }
        if (up.isEmpty()) {
            up = state.fence().map(fence -> new Up(fence, state.epoch(), nowNanos));
        }
    }

    private void ended(Up ended, Phase phase, long tookNanos) {
        (phase == ended.fence().to() ? through : back).record(Duration.ofNanos(tookNanos));
        last = Optional.of(Duration.ofNanos(tookNanos));
    }

    /** The last fence that this member has seen from its beginning to its end. */
    public Optional<Duration> last() {
        return last;
    }
}
