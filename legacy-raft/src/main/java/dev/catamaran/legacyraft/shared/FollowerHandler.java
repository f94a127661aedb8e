package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Handles the leader's messages at a follower (spec: legacy-raft 3.6, 4.2, 4.4, 4.5). */
final class FollowerHandler {

    private static final String KEEPS_ITS_OWN =
            "caused: this member keeps what the leader has lost, and does not count for this;";

    private FollowerHandler() {}

    static void onBeat(StepContext context, Event.BeatArrived arrived) {
        Beat beat = arrived.beat();
        Optional<String> refusal = refusal(context, beat.peer());
        if (refusal.isPresent()) {
            context.emit(
                    new Effect.ReplyText(arrived.replyId(), 400, "caused: " + refusal.get() + ";"));
            return;
        }
        follow(context, beat.peer());
        if (context.has(Defence.PROMPT_ANSWER)) {
            context.emit(
                    new Effect.ReplyPeer(arrived.replyId(), true, context.selfFor(beat.peer())));
        }
        Position leaders =
                beat.peer().pledge().map(RaftPeer.Pledge::position).orElse(Position.NONE);
        if (beat.peer().pledge().isEmpty()
                || context.progress.lists(leaders)
                || !context.has(Defence.COMMIT_ORDER)) {
            reconcile(context, beat, leaders);
        }
        if (!context.has(Defence.PROMPT_ANSWER) && !context.asking(StepContext.Purpose.FOLLOW)) {
            context.emit(
                    new Effect.ReplyPeer(arrived.replyId(), true, context.selfFor(beat.peer())));
        }
    }

    private static Optional<String> refusal(StepContext context, RaftPeer peer) {
        boolean member = context.isMember(peer.ip()) || !context.has(Defence.MEMBERS_ONLY);
        if (!member || peer.ip().equals(context.me())) {
            return Optional.of("beat from a stranger: " + peer.ip());
        }
        if (peer.state() != RaftPeer.State.LEADER) {
            return Optional.of("invalid state from master, state: " + peer.state());
        }
        long known = context.held.term();
        boolean other = context.leader.isPresent() && !context.leader.get().equals(peer.ip());
        if (other && context.nowMs - context.heardLeaderMs < 2 * context.core().beatIntervalMs()) {
            known = Math.max(known, context.leaderTerm);
        }
        if (peer.term() < known && !takesAnything(context, peer)) {
            return Optional.of(
                    "out of date beat, beat-from-term: "
                            + peer.term()
                            + ", beat-to-term: "
                            + known);
        }
        if (!Terms.believes(context, peer.ip(), peer.term())) {
            return Optional.of(
                    "out of date beat, term " + peer.term() + " is too far ahead of " + known);
        }
        return Optional.empty();
    }

    /**
     * Real servers forget their term when they restart, ours do not: one of ours that is empty or
     * has lost files takes the records of a real leader all the same, if it hears no other (spec:
     * legacy-raft 3.9).
     */
    private static boolean takesAnything(StepContext context, RaftPeer peer) {
        boolean hearsOther =
                context.leader.isPresent()
                        && !context.leader.get().equals(peer.ip())
                        && context.nowMs - context.heardLeaderMs
                                < 2 * context.core().beatIntervalMs();
        return (context.held.datums().size() == 0 || context.held.damaged())
                && context.lead == null
                && peer.pledge().isEmpty()
                && !hearsOther;
    }

    private static void follow(StepContext context, RaftPeer peer) {
        if (context.lead != null) {
            context.stepDown("a beat of " + peer.ip() + " in term " + peer.term() + " came");
        }
        if (context.role != RaftPeer.State.FOLLOWER) {
            context.role = RaftPeer.State.FOLLOWER;
            context.votes.clear();
        }
        boolean known = context.leader.equals(Optional.of(peer.ip()));
        if (!known) {
            context.leader = Optional.of(peer.ip());
            context.passedTerm = 0;
            context.fromLeader = KeyMap.empty();
            context.progress.stopsAwaiting();
            context.doubts = KeyMap.empty();
            context.verifiedBeats = 0;
            Quarantine.follows(context, peer.pledge().isEmpty());
            context.asked.clear();
            context.note("leader-followed leader=" + peer.ip() + " term=" + peer.term());
        }
        if (!known || context.has(Defence.FRESH_LEADER_TERM)) {
            context.leaderTerm = peer.term();
        }
        context.leaderIsReal = peer.pledge().isEmpty();
        context.heardReal = context.leaderIsReal;
        // a leader of ours keeps its term, so what is older than it is over
        if (peer.pledge().isPresent() && peer.term() > context.held.term()) {
            context.vote(peer.term(), Optional.of(peer.ip()));
        }
        if (context.isMember(peer.ip()) || !context.has(Defence.MEMBERS_ONLY)) {
            context.seen.put(peer.ip(), peer);
        }
        context.heardLeaderMs = context.nowMs;
        context.heartbeatDueMs = context.core().beatIntervalMs();
        context.resetLeaderDue();
    }

    private static void reconcile(StepContext context, Beat beat, Position leaders) {
        Set<String> listed = new HashSet<>();
        List<String> missing = new ArrayList<>();
        List<String> doubtful = new ArrayList<>();
        for (Beat.Item item : beat.items()) {
            listed.add(item.key());
            long own = context.held.datums().get(item.key()).map(Datum::timestamp).orElse(0L);
            if (context.leaderIsReal && Outvoted.isDoubtful(context, item, own)) {
                doubtful.add(item.key());
            }
            if (own >= item.timestamp() || isRefused(context, item, own)) {
                continue;
            }
            missing.add(item.key());
        }
        context.progress.expects(missing);
        boolean all = Fetches.follow(context, beat.peer().ip(), missing);
        // a beat may be older than a change that overtook it
        long recentMs = context.nowMs - 2 * context.core().beatIntervalMs();
        context.forgetTouched(recentMs);
        TreeSet<String> unlisted = new TreeSet<>();
        TreeSet<String> spared = new TreeSet<>();
        context.held
                .datums()
                .forEach(
                        (key, datum) -> {
                            if (!listed.contains(key)) {
                                boolean newer =
                                        context.touchedSince(key, recentMs)
                                                || isAfter(context, datum, beat.peer(), leaders);
                                (newer ? spared : unlisted).add(key);
                            }
                        });
        Quarantine.consider(context, beat, unlisted);
        if (context.leaderIsReal) {
            AntiEntropy.onBeat(context, beat);
        }
        Outvoted.consider(context, doubtful);
        if (all && spared.isEmpty() && context.heldBack == null) {
            context.progress.awaits(leaders, missing);
            if (missing.isEmpty()) {
                context.progress.hasAll(leaders);
                context.isWhole();
            }
        }
    }

    /**
     * Whether a datum was written after a beat of a leader of ours, which counts its changes. A
     * member that has started since does not know what it took a moment ago.
     */
    private static boolean isAfter(
            StepContext context, Datum datum, RaftPeer leader, Position sent) {
        return leader.pledge().isPresent()
                && ProposalHandler.term(datum.timestamp()) == leader.term()
                && ProposalHandler.number(datum.timestamp()) >= sent.index()
                && context.has(Defence.COMMIT_ORDER);
    }

    /**
     * What a real leader holds of an earlier life of a service is not taken, and asked for once.
     */
    private static boolean isRefused(StepContext context, Beat.Item item, long own) {
        return own > 0 && context.fromLeader.get(item.key()).orElse(0L) >= item.timestamp();
    }

    static void onCommit(StepContext context, Event.CommitArrived arrived) {
        RaftPeer source = arrived.source();
        Optional<String> refusal = refusalOfCommit(context, source);
        if (refusal.isPresent()) {
            context.emit(
                    new Effect.ReplyText(arrived.replyId(), 500, "caused: " + refusal.get() + ";"));
            return;
        }
        context.resetLeaderDue();
        context.heardLeaderMs = context.nowMs;
        long number = arrived.change().position().index();
        if (arrived.change() instanceof Change.Put put) {
            if (!isUndone(context, source, put)) {
                applyPut(context, source, put.datum());
            }
        } else if (arrived.change() instanceof Change.Delete delete) {
            applyDelete(context, source, delete.tombstone().key(), delete.tombstone().timestamp());
        }
        context.progress.applied(source.term(), number);
        boolean notSaved =
                arrived.change() instanceof Change.Put put
                        && Quarantine.isBeside(context, put.datum());
        context.emit(
                notSaved
                        ? new Effect.ReplyText(arrived.replyId(), 500, KEEPS_ITS_OWN)
                        : new Effect.ReplyText(arrived.replyId(), 200, "ok"));
    }

    /**
     * Whether the leader took a change back before its newest beat: that beat lists all it had, and
     * lists the key no more. The answer is still {@code ok}, for the leader counts on it.
     */
    private static boolean isUndone(StepContext context, RaftPeer source, Change.Put put) {
        return source.pledge().isPresent()
                && context.progress.isListed(source.term(), put.position().index())
                && context.held.datums().get(put.key()).isEmpty()
                && !context.progress.expects(put.key())
                && context.has(Defence.COMMIT_ORDER);
    }

    private static Optional<String> refusalOfCommit(StepContext context, RaftPeer source) {
        if (!context.leader.equals(Optional.of(source.ip())) || context.lead != null) {
            return Optional.of("peer(" + source.ip() + ") tried to publish data but wasn't leader");
        }
        if (source.term() < context.held.term()) {
            return Optional.of(
                    "out of date publish, pub-term:"
                            + source.term()
                            + ", cur-term: "
                            + context.held.term());
        }
        return Terms.believes(context, source.ip(), source.term())
                ? Optional.empty()
                : Optional.of(
                        "out of date publish, pub-term:" + source.term() + " is too far ahead");
    }

    private static void applyPut(StepContext context, RaftPeer source, Datum datum) {
        long last = context.fromLeader.get(datum.key()).orElse(0L);
        // after a delete a real leader counts from 1 again; one of ours never goes back
        boolean late =
                source.pledge().isPresent()
                        ? datum.timestamp() <= context.held.lastTimestamp(datum.key())
                        : datum.timestamp() < last || (datum.timestamp() == last && last > 1);
        if (late && context.has(Defence.COMMIT_ORDER)) {
            // not an error: the leader counts on the answer
            return;
        }
        forgetOldList(context, datum, source.pledge().isPresent());
        take(context, datum, source.term());
    }

    /**
     * A service that was removed and made again lost its old list, whether that was heard or not.
     *
     * @param ordered whether the leader is ours, whose timestamps order changes of all keys
     */
    private static void forgetOldList(StepContext context, Datum made, boolean ordered) {
        Optional<String> list = LegacyKey.instancesBeside(made.key());
        Optional<Datum> own = context.held.datums().get(made.key());
        if (list.isPresent()
                && !Quarantine.isUnaware(context, made)
                && Lives.isMadeAgain(own, made)) {
            if (ordered && isNewer(context, list.get(), made.timestamp())) {
                return;
            }
            context.fromLeader = context.fromLeader.without(list.get());
            if (context.held.datums().get(list.get()).isPresent()) {
                context.delete(list.get(), 0);
            }
        }
    }

    /** Takes what the leader has made; if it may not know what is held, beside that. */
    static void take(StepContext context, Datum datum, long leadersTerm) {
        context.fromLeader = context.fromLeader.with(datum.key(), datum.timestamp());
        if (Quarantine.isUnaware(context, datum)) {
            Quarantine.keepBeside(context, datum);
        } else {
            context.put(datum.key(), datum.value(), datum.timestamp());
        }
        moveTerm(context, leadersTerm);
    }

    private static void applyDelete(
            StepContext context, RaftPeer source, String key, long timestamp) {
        long own = context.held.datums().get(key).map(Datum::timestamp).orElse(0L);
        if (timestamp > 0 && own > timestamp && context.has(Defence.COMMIT_ORDER)) {
            // a leader of ours says which version it deleted; this one is newer
            return;
        }
        context.fromLeader = context.fromLeader.without(key);
        context.delete(key, timestamp);
        Optional<String> instances = LegacyKey.instancesBeside(key);
        if (instances.isPresent()) {
            if (timestamp == 0 || !isNewer(context, instances.get(), timestamp)) {
                cascade(context, source, instances.get());
            }
            moveTerm(context, source.term());
        }
    }

    /** Whether a key was written after a change of another one, which comes late. */
    private static boolean isNewer(StepContext context, String key, long timestamp) {
        return context.has(Defence.COMMIT_ORDER)
                && context.held
                        .datums()
                        .get(key)
                        .filter(one -> one.timestamp() > timestamp)
                        .isPresent();
    }

    /** A service's instances go with it; real nodes do that each for itself (4.3). */
    private static void cascade(StepContext context, RaftPeer source, String list) {
        // 1.x checks its own cascade as if the leader had sent it, in the term it first heard
        boolean allowed =
                context.has(Defence.FRESH_LEADER_TERM)
                        || Math.min(context.leaderTerm, source.term()) >= context.held.term();
        if (allowed && context.held.datums().get(list).isPresent()) {
            context.delete(list, 0);
        }
    }

    /** The follower's rule of spec 3.8. */
    static void moveTerm(StepContext context, long sourceTerm) {
        if (context.held.term() + 100 > sourceTerm) {
            if (context.has(Defence.FRESH_LEADER_TERM)) {
                context.leaderTerm = Math.max(context.leaderTerm, sourceTerm);
            }
            context.moveTerm(Math.max(context.held.term(), sourceTerm));
        } else {
            context.moveTerm(context.held.term() + 100);
        }
    }
}
