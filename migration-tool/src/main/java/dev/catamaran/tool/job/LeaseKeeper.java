package dev.catamaran.tool.job;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells the journal again and again that this worker lives, and tells the worker when it must stop
 * because the journal does not believe so any more.
 */
public final class LeaseKeeper implements AutoCloseable {

    /** A quarter of the lease. */
    private final long intervalMs;

    /** A worker that could not renew stops itself before another may have begun. */
    private final long trustNanos;

    private final Claim claim;
    private final ScheduledExecutorService thread;
    private volatile long renewedNanos = System.nanoTime();
    private volatile @Nullable IOException lost;

    /** Begins nothing yet. */
    public LeaseKeeper(Claim claim) {
        this.claim = claim;
        this.intervalMs = claim.leaseMs() / 4;
        this.trustNanos = TimeUnit.MILLISECONDS.toNanos(claim.leaseMs() - intervalMs);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(
                        task -> {
                            Thread daemon = new Thread(task, "lease");
                            daemon.setDaemon(true);
                            return daemon;
                        });
    }

    /** Begins to renew the claim. */
    public void start() {
        thread.scheduleWithFixedDelay(this::renew, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    void renew() {
        long begun = System.nanoTime();
        try {
            claim.renew();
            renewedNanos = begun;
        } catch (LostClaimException e) {
            lost = e;
        } catch (JournalException e) {
            // the lease still runs; check() stops the worker if no renewal succeeds in time
        }
    }

    /**
     * To be asked before each write.
     *
     * @throws IOException if the claim is lost or may be
     */
    public void check() throws IOException {
        if (claim.isReleased()) {
            throw new IOException("this process was told to end; resume the job");
        }
        IOException why = lost;
        if (why != null) {
            throw new IOException(why.getMessage(), why);
        }
        long now = System.nanoTime();
        if (now - renewedNanos > trustNanos) {
            // after failed renewals, or a long sleep of the whole process: ask now
            claim.renew();
            renewedNanos = now;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
