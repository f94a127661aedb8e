package dev.catamaran.tool.bridge.sync;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.failsafe.RateLimiter;
import java.io.InterruptedIOException;

/**
 * What all parts of a running bridge share.
 *
 * @param limiter paces registrations and removals; renewals are spread by their own schedule
 */
record BridgeContext(ClusterPair pair, ProblemLog notices, RateLimiter<Object> limiter) {

    private static final long ORIGIN = System.nanoTime();

    /** Milliseconds on a monotonic clock; never negative. */
    static long now() {
        return NANOSECONDS.toMillis(System.nanoTime() - ORIGIN);
    }

    void awaitWritePermit() throws InterruptedIOException {
        try {
            limiter.acquirePermit();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the bridge is stopping");
        }
    }
}
