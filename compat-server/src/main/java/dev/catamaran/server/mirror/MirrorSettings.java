package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import java.time.Duration;

/**
 * How a {@link Mirror} works.
 *
 * @param limits what counts as a mass delete
 * @param fullPassInterval interval of full passes
 * @param linger how long a change waits for others, with which it then shares a barrier, a sync of
 *     each disk and, within a service, one list of 1.x; a drain does not wait for it
 */
public record MirrorSettings(ReconcileLimits limits, Duration fullPassInterval, Duration linger) {

    /** The linger of a server: far below the lag at which the judge puts up no fence. */
    public static final Duration LINGER = Duration.ofMillis(200);

    private static final int BUSY = 16;
    private static final int BUSY_LINGERS = 5;

    public MirrorSettings {
        requireNonNull(limits, "limits is null");
        requireNonNull(fullPassInterval, "fullPassInterval is null");
        requireNonNull(linger, "linger is null");
    }

    /** Settings by which each change is copied at once. */
    public static MirrorSettings eager(ReconcileLimits limits, Duration fullPassInterval) {
        return new MirrorSettings(limits, fullPassInterval, Duration.ZERO);
    }

    /**
     * How long changes linger after a batch of so many commands. While clients are busy it is
     * longer: more changes coalesce, and the mirror takes less from them.
     */
    Duration lingerAfter(int commands) {
        return commands < BUSY ? linger : linger.multipliedBy(BUSY_LINGERS);
    }
}
