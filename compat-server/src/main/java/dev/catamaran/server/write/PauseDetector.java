package dev.catamaran.server.write;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that this process was paused, as on a frozen or migrated machine. Requests sent meanwhile
 * wait in its sockets. Their clients have retried at another member and may have written again, so
 * executing those requests now could undo acknowledged writes.
 */
final class PauseDetector {

    /** Longer than any pause of a healthy process, and no longer than clients wait. */
    static final Duration HALT = Duration.ofSeconds(3);

    /** In this time everything that lay in the connections is read. */
    static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration BEAT = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(PauseDetector.class);

    private final LongSupplier nanoTime;
    private boolean started;
    private long lastBeat;
    private boolean halted;
    private long goesOn;

    /**
     * A watch that knows of no halt.
     *
     * @param nanoTime a clock that goes on during a halt, in nanoseconds
     */
    PauseDetector(LongSupplier nanoTime) {
        this.nanoTime = requireNonNull(nanoTime, "nanoTime is null");
    }

    void start(ScheduledExecutorService timer) {
        beat();
        timer.scheduleWithFixedDelay(
                this::beat, BEAT.toMillis(), BEAT.toMillis(), TimeUnit.MILLISECONDS);
    }

    synchronized void beat() {
        look();
        started = true;
        lastBeat = nanoTime.getAsLong();
    }

    /** Whether a write that is read now may have been sent before a halt. */
    synchronized boolean mayBeOld() {
        look();
        return halted;
    }

    /** Whoever comes first after a halt finds it: a request or the next beat. */
    private void look() {
        long now = nanoTime.getAsLong();
        long still = now - lastBeat;
        if (started && still > HALT.toNanos()) {
            halted = true;
            goesOn = now + GRACE.toNanos();
            lastBeat = now;
            LOG.warn(
                    "halted for={} ms; writes that were sent meanwhile are refused as retry",
                    TimeUnit.NANOSECONDS.toMillis(still));
        } else if (halted && now - goesOn >= 0) {
            halted = false;
        }
    }
}
