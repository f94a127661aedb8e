package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Bounded waits of the mirror's thread for what a stack says. */
final class Waits {

    private final Clockwork clockwork;

    Waits(Clockwork clockwork) {
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
    }

    <T> T get(CompletableFuture<T> future, Duration timeout)
            throws InterruptedException, NotInTime {
        try {
            return clockwork.await(future, timeout);
        } catch (ExecutionException failed) {
            throw new NotInTime(String.valueOf(failed.getCause()));
        } catch (TimeoutException late) {
            throw new NotInTime("no answer within " + timeout.toMillis() + " ms");
        }
    }

    /** See {@link Clockwork#reach}. */
    void reach(Failpoint point) {
        clockwork.reach(point);
    }

    void pause(Duration time) throws InterruptedException {
        try {
            get(new CompletableFuture<>(), time);
        } catch (NotInTime over) {
            // that was all there was to wait for
        }
    }

    long nowNanos() {
        return clockwork.nanoTime();
    }

    /** Time left until a deadline of {@link #nowNanos()}; never nothing. */
    Duration left(long deadlineNanos) {
        return Duration.ofNanos(Math.max(1_000_000, deadlineNanos - nowNanos()));
    }

    /** A stack did not say in time how far it is. */
    static final class NotInTime extends Exception {
        private static final long serialVersionUID = 1L;

        private NotInTime(String message) {
            super(message);
        }
    }
}
