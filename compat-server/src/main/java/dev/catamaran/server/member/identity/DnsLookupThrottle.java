package dev.catamaran.server.member.identity;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Looks the members' names up again when a call comes from an unknown address, which may be that of
 * a replaced pod or container. A stranger that keeps calling causes one lookup a second at most.
 */
public final class DnsLookupThrottle {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Runnable lookUp;
    private final LongSupplier nanoTime;

    /** A slow name service blocks only one caller. */
    private final Semaphore looking = new Semaphore(1);

    private volatile long lookedNanos;

    /** Counts its creation as the first lookup. */
    public DnsLookupThrottle(Runnable lookUp, LongSupplier nanoTime) {
        this.lookUp = lookUp;
        this.nanoTime = nanoTime;
        this.lookedNanos = nanoTime.getAsLong();
    }

    /** Returns whether it has looked the names up. */
    public boolean lookAgain() {
        long now = nanoTime.getAsLong();
        if (now - lookedNanos < INTERVAL.toNanos() || !looking.tryAcquire()) {
            return false;
        }
        try {
            lookedNanos = now;
            lookUp.run();
            return true;
        } finally {
            looking.release();
        }
    }
}
