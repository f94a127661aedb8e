package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.reconcile.ReconcileLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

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

    /** Changes a second up to which that holds. */
    private static final double CALM = 20;

    /** With {@link #LINGER} three seconds: still below the lag at which no fence is put up. */
    private static final int MOST_LINGERS = 15;

    public MirrorSettings {
        requireNonNull(limits, "limits is null");
        requireNonNull(fullPassInterval, "fullPassInterval is null");
        requireNonNull(linger, "linger is null");
    }

    /** Settings by which each change is copied at once. */
    public static MirrorSettings eager(ReconcileLimits limits, Duration fullPassInterval) {
        return new MirrorSettings(limits, fullPassInterval, Duration.ZERO);
    }

    /** Between two looks for what is due; each goes through all services that have changed. */
    Duration look() {
        return Collections.min(List.of(linger, LINGER)).dividedBy(2);
    }

    /**
     * How long changes linger while so many come in a second. 1.x writes a whole list for each
     * copy, so the busier clients are, the more seldom the mirror takes that from them.
     */
    Duration lingerAt(double perSecond) {
        return linger.multipliedBy((long) Math.max(1, Math.min(MOST_LINGERS, perSecond / CALM)));
    }
}
