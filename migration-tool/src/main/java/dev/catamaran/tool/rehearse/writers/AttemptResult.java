package dev.catamaran.tool.rehearse.writers;

import static java.util.Objects.requireNonNull;

import dev.catamaran.history.Outcome;

/**
 * The result of one write attempt, as the client saw it.
 *
 * @param outcome done, not done, or unknown
 * @param detail what the server or the connection said, in one line; empty when all is well
 * @param permanent whether trying the same again elsewhere is pointless
 */
record AttemptResult(Outcome outcome, String detail, boolean permanent) {

    static final AttemptResult DONE = new AttemptResult(Outcome.ACKNOWLEDGED, "", false);

    AttemptResult {
        requireNonNull(outcome, "outcome is null");
        requireNonNull(detail, "detail is null");
    }

    static AttemptResult refused(String detail) {
        return new AttemptResult(Outcome.REFUSED, detail, false);
    }

    static AttemptResult rejected(String detail) {
        return new AttemptResult(Outcome.REFUSED, detail, true);
    }

    static AttemptResult unknown(String detail) {
        return new AttemptResult(Outcome.UNKNOWN, detail, false);
    }
}
