package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A follower's way to its leader's version: what differs is fetched first and kept in memory, then
 * stored as one version. Changed only inside the {@link StepContext} that copied it.
 */
final class CatchUp {

    final long ballot;
    final Beat target;
    final List<Long> replyIds;
    final long replyByMs;

    /** The fetch under way; 0 when none is, and a new beat must come. */
    long fetchId;

    Set<String> asked = Set.of();

    /** Immutable, because every step copies this object and a fetch may bring all records. */
    KeyMap<Datum> fetched;

    /** The target's items before this index are held or fetched. */
    int done;

    CatchUp(long ballot, Beat target, KeyMap<Datum> fetched, long replyId, long replyByMs) {
        this.ballot = ballot;
        this.target = target;
        this.fetched = fetched;
        this.replyIds = new ArrayList<>(List.of(replyId));
        this.replyByMs = replyByMs;
    }

    private CatchUp(CatchUp other) {
        this.ballot = other.ballot;
        this.target = other.target;
        this.fetched = other.fetched;
        this.replyIds = new ArrayList<>(other.replyIds);
        this.replyByMs = other.replyByMs;
        this.fetchId = other.fetchId;
        this.asked = other.asked;
        this.done = other.done;
    }

    /** The same with the fetch that is under way, to the version of a newer beat. */
    CatchUp goingTo(Beat newer, long replyId, long nextReplyByMs) {
        long first = replyIds.isEmpty() ? nextReplyByMs : replyByMs;
        CatchUp next = new CatchUp(ballot, newer, fetched, replyId, first);
        next.replyIds.addAll(0, replyIds);
        next.fetchId = fetchId;
        next.asked = asked;
        return next;
    }

    CatchUp copy() {
        return new CatchUp(this);
    }
}
