package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.decode.PlainText;

/**
 * How one check ended.
 *
 * @param verdict what it says of the instance
 * @param tookMs how long the instance took
 * @param because what was seen, for the log
 */
record Evidence(Verdict verdict, long tookMs, String because) {

    private static final int MAX_TEXT = 500;

    /** What a check says. */
    enum Verdict {
        /** It answered as it should. */
        GOOD,
        /** It did not answer in time, or said that it is busy: one such answer decides nothing. */
        BAD,
        /** Nobody is there, or the answer is plainly wrong: this one answer is enough. */
        DEAD,
        /** This member could not knock: nothing is known of the instance. */
        NOT_ASKED
    }

    Evidence {
        requireNonNull(verdict, "verdict is null");
        // it quotes what the instance answered, and goes into the log
        because = PlainText.of(because.substring(0, Math.min(because.length(), MAX_TEXT)));
    }
}
