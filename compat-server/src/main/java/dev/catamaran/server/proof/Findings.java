package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Doubts;
import java.util.List;

/**
 * What the deciding member has found, as it tells the others with each question. So the next one to
 * decide does not begin by knowing nothing, and an odd member learns that it is.
 *
 * @param doubts what stands in the way of a switch
 * @param oddInLegacy members whose legacy copy is not that of a majority, sorted
 */
record Findings(Doubts doubts, List<String> oddInLegacy) {

    Findings {
        requireNonNull(doubts, "doubts is null");
        oddInLegacy = List.copyOf(oddInLegacy);
    }
}
