package dev.catamaran.server.stack.gate;

import dev.catamaran.server.stack.WriteOrigin;
import java.util.Optional;

/**
 * Keeps the mirror of a deposed leader of the transition group from writing old records over what
 * its successor has copied: the term is its fencing token. Stands behind the {@link GateRules}, so
 * all that it sees is of the epoch of now. For one thread at a time.
 */
final class TermFence {

    private long epoch;
    private long newestTerm;

    /**
     * Why a write is not taken; empty if it is.
     *
     * @param knownTerm of the last leader of the transition group that this member has heard
     */
    Optional<String> refusal(WriteOrigin origin, long knownTerm) {
        if (origin.term() == WriteOrigin.NO_TERM) {
            return Optional.empty();
        }
        newestTerm =
                Math.max(
                        origin.epoch() == epoch ? newestTerm : 0,
                        Math.max(origin.term(), knownTerm));
        epoch = origin.epoch();
        return origin.term() < newestTerm
                ? Optional.of("sent by the mirror of term " + origin.term() + ", not " + newestTerm)
                : Optional.empty();
    }
}
