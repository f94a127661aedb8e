package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a forwarded write from being taken after its sender has given it up. TCP delivers what a
 * bad network has held for half a minute, and the deadline of gRPC counts from the arrival: the
 * write would undo what its client has been acknowledged since.
 *
 * <p>So a write has a deadline on the leader's own monotonic clock. Answers bring a reading of that
 * clock, which is never ahead of it; times of day need not agree. Real servers neither send nor
 * mind it. One instance is what a sender knows of one leader.
 */
public final class WriteDeadline {

    /** Clocks drift apart by 0.3 s at most in this time (500 ppm). */
    static final Duration READING_LASTS = Duration.ofMinutes(10);

    private final Duration allowed;
    private final LongSupplier nanoClock;
    private volatile Optional<Reading> last = Optional.empty();

    /** A time on one clock; each start of a member has another. */
    private record Time(String clock, long nanos) {
        static Optional<Time> parse(@Nullable String text) {
            String[] parts = String.valueOf(text).split(" ", 2);
            try {
                return parts.length == 2
                        ? Optional.of(new Time(parts[0], Long.parseLong(parts[1])))
                        : Optional.empty();
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }

        String after(long moreNanos) {
            return clock + " " + (nanos + moreNanos);
        }
    }

    private record Reading(Time theirs, long ownNanos) {}

    /** For writes that may be under way for {@code allowed}. */
    public WriteDeadline(Duration allowed, LongSupplier nanoClock) {
        this.allowed = requireNonNull(allowed, "allowed is null");
        this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
    }

    /** The deadline of a write that leaves now. */
    public String next() {
        long now = nanoClock.getAsLong();
        return last.filter(read -> now - read.ownNanos() < READING_LASTS.toNanos())
                .map(read -> read.theirs().after(now - read.ownNanos() + allowed.toNanos()))
                .orElse("unknown");
    }

    /** Takes the reading that an answer has brought, if any. */
    public void heard(@Nullable String reading) {
        Time.parse(reading)
                .ifPresent(time -> last = Optional.of(new Reading(time, nanoClock.getAsLong())));
    }

    /** The leader's side. */
    public static final class Check {
        private final String clock = UUID.randomUUID().toString();
        private final LongSupplier nanoClock;

        /** With a clock like {@link System#nanoTime}. */
        public Check(LongSupplier nanoClock) {
            this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
        }

        /** What a sender is told of this clock. */
        public String reading() {
            return new Time(clock, nanoClock.getAsLong()).after(0);
        }

        /** Whether a deadline is one of this very clock, and still ahead. */
        public boolean isInTime(String deadline) {
            return Time.parse(deadline)
                    .filter(
                            time ->
                                    time.clock().equals(clock)
                                            && time.nanos() - nanoClock.getAsLong() > 0)
                    .isPresent();
        }
    }
}
