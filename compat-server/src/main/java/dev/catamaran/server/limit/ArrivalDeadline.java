package dev.catamaran.server.limit;

import java.time.Duration;

/**
 * The time by which more of a request must have arrived. Pure.
 *
 * @param atNanos on the clock of {@link System#nanoTime()}
 * @param timeout how long a request may be silent, and how long a short one may take
 */
public record ArrivalDeadline(long atNanos, Duration timeout) {

    /** Each byte extends the deadline by this much, so a sender of 10 KB a second meets it. */
    private static final long NANOS_PER_BYTE = 100_000;

    public static ArrivalDeadline start(long nowNanos, Duration timeout) {
        return new ArrivalDeadline(nowNanos + timeout.toNanos(), timeout);
    }

    /** The deadline after more bytes. A fast start earns no credit for a slow rest. */
    public ArrivalDeadline after(long bytes, long nowNanos) {
        long left = Math.min(leftNanos(nowNanos) + bytes * NANOS_PER_BYTE, timeout.toNanos());
        return new ArrivalDeadline(nowNanos + left, timeout);
    }

    /** Negative once the deadline has passed. */
    public long leftNanos(long nowNanos) {
        return atNanos - nowNanos;
    }
}
