package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the leadership and replicates to the followers (spec: legacy-raft 3.5, 4.1). */
final class LeaderHandler {

    /** Pause before a follower that is behind, or could not be reached, is sent a beat again. */
    static final long BEAT_AGAIN_MS = 300;

    /** Pause after a beat that got no answer. */
    static final long BEAT_FAILED_MS = 1_000;

    private LeaderHandler() {}

    static void begin(StepContext context, LeaderState leadership) {
        context.heartbeatDueMs = context.settings.beatIntervalMs();
        if (context.held.position().index() == 0) {
            Rounds.ofBeats(context, leadership);
            LeaderRecovery.begin(context, leadership);
        } else {
            stamp(context, leadership, context.held.datums().values());
        }
    }

    /**
     * Makes the given datums this leader's first version and sends it to all. Foreign ones are
     * written again with a position, also where a member is alone: later a record without one shows
     * that a 1.x server has written to the home since, whose changes would be undone.
     */
    static void stamp(StepContext context, LeaderState leadership, Collection<Datum> datums) {
        Position stamp = new Position(leadership.ballot, context.held.position().index() + 1);
        List<Datum> puts = new ArrayList<>();
        Set<String> changed = new HashSet<>();
        KeyMap<Datum> all = context.held.datums();
        for (Datum datum : datums) {
            boolean own = all.get(datum.key()).equals(Optional.of(datum));
            if (!own || datum.position().equals(Position.NONE)) {
                puts.add(datum.at(stamp));
                all = all.with(datum.key(), datum.at(stamp));
            }
            if (!own) {
                changed.add(datum.key());
            }
        }
        context.held = context.held.at(stamp, all, context.held.tombstones());
        context.emit(
                puts.isEmpty()
                        ? new Effect.SavePosition(stamp)
                        : new Effect.SaveVersion(puts, List.of(), stamp));
        if (!changed.isEmpty()) {
            context.emit(new Effect.Changed(changed));
        }
        leadership.stamp = stamp;
        Rounds.ofBeats(context, leadership);
        advance(context, leadership);
    }

    /** Another member shall lead; a group of one has no other. */
    static void giveUp(StepContext context, String because) {
        if (context.leads() && context.settings.majority() > 1) {
            context.stepDown(because);
            // whoever else can lead has time to
            context.leaderDueMs += context.settings.leaderTimeoutMs();
        }
    }

    static void onTick(StepContext context, long elapsedMs) {
        LeaderState leadership = context.leadership;
        if (leadership == null) {
            return;
        }
        long silenceMs =
                context.settings.leaderTimeoutMs() + LeaderRecovery.graceMs(context, leadership);
        long heard =
                leadership.followers.values().stream()
                        .filter(follower -> context.nowMs - follower.lastAnswerMs < silenceMs)
                        .count();
        if (heard + 1 < context.settings.majority()) {
            context.stepDown("no majority answered for " + silenceMs + " ms");
            return;
        }
        context.resetLeaderDue();
        expire(context, leadership);
        if (leadership.stage == LeaderState.Stage.GATHERING) {
            LeaderRecovery.onTick(context, leadership);
        }
        context.heartbeatDueMs -= elapsedMs;
        if (context.heartbeatDueMs <= 0) {
            Rounds.ofBeats(context, leadership);
        }
        leadership.followers.values().forEach(follower -> pump(context, leadership, follower));
        advance(context, leadership);
    }

    static void onBeatAnswered(StepContext context, Event.BeatAnswered answered) {
        RaftPeer peer = answered.peer();
        if (peer.pledge().isEmpty() || !peer.ip().equals(answered.member())) {
            LeaderRecovery.onReal(context, answered.member());
            return;
        }
        RaftPeer.Pledge pledge = peer.pledge().get();
        LeaderState.Follower follower = heard(context, peer, answered.round());
        LeaderState leadership = context.leadership;
        if (follower == null || leadership == null) {
            return;
        }
        ack(leadership, follower, pledge.position());
        if (follower.inFlight.isEmpty()) {
            follower.at = Optional.of(pledge.position());
        }
        if (!caughtUp(context, follower)) {
            follower.nextBeatMs = context.nowMs + BEAT_AGAIN_MS;
        }
        pump(context, leadership, follower);
        advance(context, leadership);
    }

    /** It proves its round and no more: where a follower stands is told by beats and commits. */
    static void onProbeAnswered(StepContext context, Event.ProbeAnswered answered) {
        RaftPeer peer = answered.peer();
        if (peer.pledge().isEmpty() || !peer.ip().equals(answered.member())) {
            return;
        }
        LeaderState.Follower follower = heard(context, peer, answered.round());
        LeaderState leadership = context.leadership;
        if (follower != null && leadership != null) {
            advance(context, leadership);
        }
    }

    /** Notes the answer of a member of ours to a round; null unless it follows this leadership. */
    private static LeaderState.@Nullable Follower heard(
            StepContext context, RaftPeer peer, long round) {
        context.saw(peer);
        RaftPeer.Pledge pledge = peer.pledge().orElseThrow();
        long ballot = pledge.ballot();
        if (ballot > context.held.ballot()) {
            context.adoptBallot(ballot);
            return null;
        }
        LeaderState leadership = context.leadership;
        if (leadership == null || ballot != leadership.ballot) {
            return null;
        }
        LeaderState.Follower follower = leadership.followers.get(peer.ip());
        if (follower != null) {
            follower.lastAnswerMs = context.nowMs;
            follower.round = Math.max(follower.round, round);
            boolean kept = pledge.position().compareTo(follower.acked) >= 0;
            // past the next round, not past the one after it
            follower.trustedUntilMs =
                    kept ? context.nowMs + context.settings.beatIntervalMs() * 3 / 2 : 0;
        }
        return follower;
    }

    static void onBeatFailed(StepContext context, Event.BeatFailed failed) {
        LeaderState leadership = context.leadership;
        if (leadership != null && leadership.followers.containsKey(failed.member())) {
            LeaderState.Follower follower = leadership.followers.get(failed.member());
            follower.nextBeatMs =
                    context.nowMs + Math.min(BEAT_FAILED_MS, context.settings.beatIntervalMs());
            if (follower.inFlight.isEmpty()) {
                follower.at = Optional.empty();
            }
        }
    }

    /** A real follower that has campaigned wants a term not below its own (spec 3.6, 9.3.8). */
    static void onBeatRefused(StepContext context, Event.BeatRefused refused) {
        long term = context.held.term();
        if (context.leads()
                && refused.term() > term
                && refused.term() <= term + StepContext.MAX_TERM_JUMP) {
            context.held = context.held.withTerm(refused.term());
            context.emit(new Effect.SaveTerm(refused.term()));
        }
    }

    static void onCommitAnswered(StepContext context, Event.CommitAnswered answered) {
        LeaderState leadership = context.leadership;
        if (leadership == null || answered.position().ballot() != leadership.ballot) {
            return;
        }
        LeaderState.Follower follower = leadership.followers.get(answered.member());
        if (follower == null) {
            return;
        }
        boolean awaited = follower.inFlight.equals(Optional.of(answered.position()));
        if (answered.accepted()) {
            follower.lastAnswerMs = context.nowMs;
            ack(leadership, follower, answered.position());
        }
        if (awaited) {
            follower.inFlight = Optional.empty();
            follower.at = answered.accepted() ? Optional.of(answered.position()) : Optional.empty();
            if (!answered.accepted()) {
                beatSoon(context, follower);
                repeatUnderThisEpoch(context, follower);
            }
            pump(context, leadership, follower);
        }
        advance(context, leadership);
    }

    static void onEpoch(StepContext context) {
        LeaderState leadership = context.leadership;
        if (leadership != null) {
            for (LeaderState.Follower follower : leadership.followers.values()) {
                repeatUnderThisEpoch(context, follower);
                pump(context, leadership, follower);
            }
        }
    }

    /**
     * A follower that heard of a move first has refused changes for their epoch alone. They are
     * sent again: clients wait behind the fence, and to catch up by beats takes it far longer.
     */
    private static void repeatUnderThisEpoch(StepContext context, LeaderState.Follower follower) {
        if (follower.at.isEmpty()
                && follower.sentEpoch < context.epoch
                && !follower.acked.equals(context.held.position())) {
            follower.at = Optional.of(follower.acked);
        }
    }

    static void onCommitFailed(StepContext context, Event.CommitFailed failed) {
        LeaderState leadership = context.leadership;
        LeaderState.Follower follower =
                leadership == null ? null : leadership.followers.get(failed.member());
        if (leadership != null
                && follower != null
                && follower.inFlight.equals(Optional.of(failed.position()))) {
            follower.inFlight = Optional.empty();
            follower.at = Optional.empty();
            beatSoon(context, follower);
        }
    }

    /** Sends a follower what it lacks: the next change, or a beat when that would not do. */
    static void pump(StepContext context, LeaderState leadership, LeaderState.Follower follower) {
        if (leadership.stage == LeaderState.Stage.GATHERING
                || follower.inFlight.isPresent()
                || caughtUp(context, follower)) {
            return;
        }
        List<Change> next = follower.at.map(leadership::after).orElse(List.of());
        if (!next.isEmpty()) {
            Effect.SendCommit commit =
                    new Effect.SendCommit(
                            follower.member,
                            context.self(),
                            next.get(0),
                            next.subList(1, next.size()));
            follower.inFlight = Optional.of(commit.last());
            follower.offered = Optional.empty();
            follower.sentEpoch = context.epoch;
            context.emit(commit);
        } else if (context.nowMs >= follower.nextBeatMs) {
            Rounds.sendBeat(context, leadership, follower);
        }
    }

    private static void beatSoon(StepContext context, LeaderState.Follower follower) {
        follower.nextBeatMs = Math.max(context.nowMs, follower.lastBeatMs + BEAT_AGAIN_MS);
    }

    /** Commits what a majority holds, ends what waited for it, and opens the next round. */
    static void advance(StepContext context, LeaderState leadership) {
        if (leadership.stage == LeaderState.Stage.GATHERING) {
            return;
        }
        Position reached =
                Stream.concat(
                                Stream.of(context.held.position()),
                                leadership.followers.values().stream()
                                        .map(follower -> follower.acked))
                        .sorted(Comparator.reverseOrder())
                        .skip(context.settings.majority() - 1L)
                        .findFirst()
                        .orElse(Position.NONE);
        if (reached.ballot() == leadership.ballot && reached.compareTo(leadership.committed) > 0) {
            leadership.committed = reached;
        }
        boolean ready = leadership.committed.compareTo(leadership.stamp) >= 0;
        if (leadership.stage == LeaderState.Stage.STAMPING && ready) {
            leadership.stage = LeaderState.Stage.SERVING;
            context.note(
                    "leader-ready ballot=" + leadership.ballot + " position=" + leadership.stamp);
            context.emit(new Effect.LeadershipReady(leadership.ballot));
        }
        leadership.ops.removeIf(
                op -> {
                    boolean done = op.position().compareTo(leadership.committed) <= 0;
                    if (done) {
                        context.emit(
                                new Effect.Ended(op.opId(), new Outcome.Committed(op.position())));
                    }
                    return done;
                });
        endConfirms(context, leadership);
    }

    private static void endConfirms(StepContext context, LeaderState leadership) {
        if (leadership.stage != LeaderState.Stage.SERVING || leadership.confirms.isEmpty()) {
            return;
        }
        long proved =
                Stream.concat(
                                Stream.of(leadership.round),
                                leadership.followers.values().stream()
                                        .map(follower -> follower.round))
                        .sorted(Comparator.reverseOrder())
                        .skip(context.settings.majority() - 1L)
                        .findFirst()
                        .orElse(0L);
        leadership.confirms.removeIf(
                confirm -> {
                    boolean done =
                            confirm.round() <= proved
                                    && confirm.position().compareTo(leadership.committed) <= 0;
                    if (done) {
                        context.emit(
                                new Effect.Ended(
                                        confirm.opId(),
                                        new Outcome.Committed(leadership.committed)));
                    }
                    return done;
                });
        boolean next =
                proved == leadership.round
                        && leadership.confirms.stream()
                                .anyMatch(confirm -> confirm.round() > leadership.round);
        if (next) {
            Rounds.ofProbes(context, leadership);
            if (context.settings.majority() == 1) {
                endConfirms(context, leadership);
            }
        }
    }

    private static void expire(StepContext context, LeaderState leadership) {
        leadership.ops.removeIf(
                op -> {
                    boolean late = op.deadlineMs() <= context.nowMs;
                    if (late) {
                        context.emit(
                                new Effect.Ended(
                                        op.opId(),
                                        new Outcome.Unknown(
                                                "data publish failed, caused failed to notify"
                                                        + " majority")));
                    }
                    return late;
                });
        leadership.confirms.removeIf(
                confirm -> {
                    boolean late = confirm.deadlineMs() <= context.nowMs;
                    if (late) {
                        context.emit(
                                new Effect.Ended(
                                        confirm.opId(),
                                        new Outcome.NotNow("no majority answered in time")));
                    }
                    return late;
                });
    }

    private static void ack(
            LeaderState leadership, LeaderState.Follower follower, Position position) {
        if (position.ballot() == leadership.ballot && position.compareTo(follower.acked) > 0) {
            follower.acked = position;
        }
    }

    static boolean caughtUp(StepContext context, LeaderState.Follower follower) {
        return follower.at.equals(Optional.of(context.held.position()));
    }
}
