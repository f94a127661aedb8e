package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Messages to all followers, whose answers prove that this member still leads (Raft dissertation,
 * 6.4). A beat names every key; a follower that has no use for them is sent a probe instead.
 */
final class Rounds {

    /** Keys that a follower which lacks nothing is named in a round, on average. */
    private static final int KEYS_PER_ROUND = 100;

    /** It is named all after so many rounds at the latest: its files may have been damaged. */
    private static final int MOST_ROUNDS = 6;

    private Rounds() {}

    /**
     * The round that is due by the clock. A follower to which changes are on their way would take
     * the keys for a reason to fetch those very changes.
     */
    static void ofBeats(Draft draft, Leadership leadership) {
        leadership.round++;
        draft.heartbeatDueMs = draft.settings.beatIntervalMs();
        for (Leadership.Follower follower : leadership.followers.values()) {
            if (follower.inFlight.isPresent() || isSpared(draft, follower)) {
                sendProbe(draft, leadership, follower);
            } else {
                sendBeat(draft, leadership, follower);
            }
        }
    }

    /** Many keys cost both sides much, and tell nothing to one that is at the same position. */
    private static boolean isSpared(Draft draft, Leadership.Follower follower) {
        long spared = Math.min(MOST_ROUNDS - 1, draft.held.datums().size() / KEYS_PER_ROUND);
        long sinceBeatMs = draft.nowMs - follower.lastBeatMs;
        long intervalMs = draft.settings.beatIntervalMs();
        return spared > 0
                && Leading.caughtUp(draft, follower)
                && draft.nowMs < follower.trustedUntilMs
                && sinceBeatMs < spared * intervalMs + intervalMs / 2;
    }

    /**
     * A round that somebody waits for: each barrier and each write that changes nothing has one, so
     * it must not cost more with more keys. Followers that lag get their beats by the clock.
     */
    static void ofProbes(Draft draft, Leadership leadership) {
        leadership.round++;
        leadership.followers.values().forEach(follower -> sendProbe(draft, leadership, follower));
    }

    private static void sendProbe(
            Draft draft, Leadership leadership, Leadership.Follower follower) {
        draft.emit(new Effect.SendProbe(follower.member, leadership.round, draft.self()));
    }

    static void sendBeat(Draft draft, Leadership leadership, Leadership.Follower follower) {
        follower.lastBeatMs = draft.nowMs;
        follower.offered = Optional.of(draft.held);
        follower.nextBeatMs = draft.nowMs + draft.settings.beatIntervalMs();
        draft.emit(new Effect.SendBeat(follower.member, leadership.round, beat(draft, leadership)));
    }

    /** The same beat for everybody at the same version: its list of keys may be long. */
    private static Beat beat(Draft draft, Leadership leadership) {
        RaftPeer self = draft.self();
        Beat last = leadership.lastBeat;
        if (last != null && last.peer().equals(self)) {
            return last;
        }
        List<Beat.Item> items;
        if (last != null && last.peer().pledge().equals(self.pledge())) {
            items = last.items();
        } else if (leadership.stage == Leadership.Stage.GATHERING) {
            items = List.of();
        } else {
            items = new ArrayList<>(draft.held.datums().size());
            for (Datum datum : draft.held.datums().values()) {
                items.add(new Beat.Item(datum.key(), datum.timestamp(), datum.position()));
            }
        }
        Beat beat = new Beat(self, items);
        leadership.lastBeat = beat;
        return beat;
    }
}
