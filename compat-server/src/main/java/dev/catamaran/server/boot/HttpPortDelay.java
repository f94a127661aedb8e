package dev.catamaran.server.boot;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a starting member's HTTP port closed until it has joined the JRaft group of Nacos 1.4.
 *
 * <p>Nacos forwards writes to every server whose port answers, and they time out while the member
 * is still joining that group. Joining needs only the raft port. The legacy raft needs the HTTP
 * port, which then opens at once.
 */
final class HttpPortDelay {

    /** After this time the port opens anyway, so that the member's status can say what it lacks. */
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(30);

    /** A busy server may miss the first question, but a dead host must not delay the start long. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(3);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** How far a member is with the group of Nacos 1.4. */
    enum Progress {
        /** A server has not answered, so it is unknown whether there is such a group. */
        ASKING,
        JOINING,
        /** The member has joined, needs an operator to join, or has no such group. */
        NOTHING_TO_WAIT_FOR
    }

    private HttpPortDelay() {}

    /** Returns when the port may open. */
    static void await(Supplier<Progress> progress, LongSupplier nanoTime, MemberLives.Pause pause) {
        long start = nanoTime.getAsLong();
        try {
            while (limit(progress.get()).toNanos() > nanoTime.getAsLong() - start) {
                pause.take(INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration limit(Progress progress) {
        return switch (progress) {
            case ASKING -> SILENCE_LIMIT;
            case JOINING -> JOIN_LIMIT;
            case NOTHING_TO_WAIT_FOR -> Duration.ZERO;
        };
    }
}
