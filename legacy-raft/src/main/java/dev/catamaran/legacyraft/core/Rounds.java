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
    static void ofBeats(StepContext context, LeaderState leadership) {
        leadership.round++;
        context.heartbeatDueMs = context.settings.beatIntervalMs();
        for (LeaderState.Follower follower : leadership.followers.values()) {
            if (follower.inFlight.isPresent() || isSpared(context, follower)) {
                sendProbe(context, leadership, follower);
            } else {
                sendBeat(context, leadership, follower);
            }
        }
    }

    /** Many keys cost both sides much, and tell nothing to one that is at the same position. */
    private static boolean isSpared(StepContext context, LeaderState.Follower follower) {
        long spared = Math.min(MOST_ROUNDS - 1, context.held.datums().size() / KEYS_PER_ROUND);
        long sinceBeatMs = context.nowMs - follower.lastBeatMs;
        long intervalMs = context.settings.beatIntervalMs();
        return spared > 0
                && LeaderHandler.caughtUp(context, follower)
                && context.nowMs < follower.trustedUntilMs
                && sinceBeatMs < spared * intervalMs + intervalMs / 2;
    }

    /**
     * A round that somebody waits for: each barrier and each write that changes nothing has one, so
     * it must not cost more with more keys. Followers that lag get their beats by the clock.
     */
    static void ofProbes(StepContext context, LeaderState leadership) {
        leadership.round++;
        leadership.followers.values().forEach(follower -> sendProbe(context, leadership, follower));
    }

    private static void sendProbe(
            StepContext context, LeaderState leadership, LeaderState.Follower follower) {
        context.emit(new Effect.SendProbe(follower.member, leadership.round, context.self()));
    }

    static void sendBeat(
            StepContext context, LeaderState leadership, LeaderState.Follower follower) {
        follower.lastBeatMs = context.nowMs;
        follower.offered = Optional.of(context.held);
        follower.nextBeatMs = context.nowMs + context.settings.beatIntervalMs();
        context.emit(
                new Effect.SendBeat(follower.member, leadership.round, beat(context, leadership)));
    }

    /** The same beat for everybody at the same version: its list of keys may be long. */
    private static Beat beat(StepContext context, LeaderState leadership) {
        RaftPeer self = context.self();
        Beat last = leadership.lastBeat;
        if (last != null && last.peer().equals(self)) {
            return last;
        }
        List<Beat.Item> items;
        if (last != null && last.peer().pledge().equals(self.pledge())) {
            items = last.items();
        } else if (leadership.stage == LeaderState.Stage.GATHERING) {
            items = List.of();
        } else {
            items = new ArrayList<>(context.held.datums().size());
            for (Datum datum : context.held.datums().values()) {
                items.add(new Beat.Item(datum.key(), datum.timestamp(), datum.position()));
            }
        }
        Beat beat = new Beat(self, items);
        leadership.lastBeat = beat;
        return beat;
    }
}
