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

/** What a follower makes of its leader's messages (spec: legacy-raft 3.6, 4.2, 4.4, 4.5). */
final class Heeding {

    private static final String KEEPS_ITS_OWN =
            "caused: this member keeps what the leader has lost, and does not count for this;";

    private Heeding() {}

    static void onBeat(Work work, Event.BeatArrived arrived) {
        Beat beat = arrived.beat();
        Optional<String> refusal = refusal(work, beat.peer());
        if (refusal.isPresent()) {
            work.emit(
                    new Effect.ReplyText(arrived.replyId(), 400, "caused: " + refusal.get() + ";"));
            return;
        }
        follow(work, beat.peer());
        if (work.has(Defence.PROMPT_ANSWER)) {
            work.emit(new Effect.ReplyPeer(arrived.replyId(), true, work.selfFor(beat.peer())));
        }
        Position leaders =
                beat.peer().pledge().map(RaftPeer.Pledge::position).orElse(Position.NONE);
        if (beat.peer().pledge().isEmpty()
                || work.progress.lists(leaders)
                || !work.has(Defence.COMMIT_ORDER)) {
            reconcile(work, beat, leaders);
        }
        if (!work.has(Defence.PROMPT_ANSWER) && !work.asking(Work.Purpose.FOLLOW)) {
            work.emit(new Effect.ReplyPeer(arrived.replyId(), true, work.selfFor(beat.peer())));
        }
    }

    private static Optional<String> refusal(Work work, RaftPeer peer) {
        boolean member = work.isMember(peer.ip()) || !work.has(Defence.MEMBERS_ONLY);
        if (!member || peer.ip().equals(work.me())) {
            return Optional.of("beat from a stranger: " + peer.ip());
        }
        if (peer.state() != RaftPeer.State.LEADER) {
            return Optional.of("invalid state from master, state: " + peer.state());
        }
        long known = work.held.term();
        boolean other = work.leader.isPresent() && !work.leader.get().equals(peer.ip());
        if (other && work.nowMs - work.heardLeaderMs < 2 * work.core().beatIntervalMs()) {
            known = Math.max(known, work.leaderTerm);
        }
        if (peer.term() < known && !takesAnything(work, peer)) {
            return Optional.of(
                    "out of date beat, beat-from-term: "
                            + peer.term()
                            + ", beat-to-term: "
                            + known);
        }
        if (!Terms.believes(work, peer.ip(), peer.term())) {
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
    private static boolean takesAnything(Work work, RaftPeer peer) {
        boolean hearsOther =
                work.leader.isPresent()
                        && !work.leader.get().equals(peer.ip())
                        && work.nowMs - work.heardLeaderMs < 2 * work.core().beatIntervalMs();
        return (work.held.datums().size() == 0 || work.held.damaged())
                && work.lead == null
                && peer.pledge().isEmpty()
                && !hearsOther;
    }

    private static void follow(Work work, RaftPeer peer) {
        if (work.lead != null) {
            work.stepDown("a beat of " + peer.ip() + " in term " + peer.term() + " came");
        }
        if (work.role != RaftPeer.State.FOLLOWER) {
            work.role = RaftPeer.State.FOLLOWER;
            work.votes.clear();
        }
        boolean known = work.leader.equals(Optional.of(peer.ip()));
        if (!known) {
            work.leader = Optional.of(peer.ip());
            work.passedTerm = 0;
            work.fromLeader = KeyMap.empty();
            work.progress.stopsAwaiting();
            work.doubts = KeyMap.empty();
            work.verifiedBeats = 0;
            Quarantine.follows(work, peer.pledge().isEmpty());
            work.asked.clear();
            work.note("leader-followed leader=" + peer.ip() + " term=" + peer.term());
        }
        if (!known || work.has(Defence.FRESH_LEADER_TERM)) {
            work.leaderTerm = peer.term();
        }
        work.leaderIsReal = peer.pledge().isEmpty();
        work.heardReal = work.leaderIsReal;
        // a leader of ours keeps its term, so what is older than it is over
        if (peer.pledge().isPresent() && peer.term() > work.held.term()) {
            work.vote(peer.term(), Optional.of(peer.ip()));
        }
        if (work.isMember(peer.ip()) || !work.has(Defence.MEMBERS_ONLY)) {
            work.seen.put(peer.ip(), peer);
        }
        work.heardLeaderMs = work.nowMs;
        work.heartbeatDueMs = work.core().beatIntervalMs();
        work.resetLeaderDue();
    }

    private static void reconcile(Work work, Beat beat, Position leaders) {
        Set<String> listed = new HashSet<>();
        List<String> missing = new ArrayList<>();
        List<String> doubtful = new ArrayList<>();
        for (Beat.Item item : beat.items()) {
            listed.add(item.key());
            long own = work.held.datums().get(item.key()).map(Datum::timestamp).orElse(0L);
            if (work.leaderIsReal && Outvoted.isDoubtful(work, item, own)) {
                doubtful.add(item.key());
            }
            if (own >= item.timestamp() || isRefused(work, item, own)) {
                continue;
            }
            missing.add(item.key());
        }
        work.progress.expects(missing);
        boolean all = Fetches.follow(work, beat.peer().ip(), missing);
        // a beat may be older than a change that overtook it
        long recentMs = work.nowMs - 2 * work.core().beatIntervalMs();
        work.forgetTouched(recentMs);
        TreeSet<String> unlisted = new TreeSet<>();
        TreeSet<String> spared = new TreeSet<>();
        work.held
                .datums()
                .forEach(
                        (key, datum) -> {
                            if (!listed.contains(key)) {
                                boolean newer =
                                        work.touchedSince(key, recentMs)
                                                || isAfter(work, datum, beat.peer(), leaders);
                                (newer ? spared : unlisted).add(key);
                            }
                        });
        Quarantine.consider(work, beat, unlisted);
        if (work.leaderIsReal) {
            AntiEntropy.onBeat(work, beat);
        }
        Outvoted.consider(work, doubtful);
        if (all && spared.isEmpty() && work.heldBack == null) {
            work.progress.awaits(leaders, missing);
            if (missing.isEmpty()) {
                work.progress.hasAll(leaders);
                work.isWhole();
            }
        }
    }

    /**
     * Whether a datum was written after a beat of a leader of ours, which counts its changes. A
     * member that has started since does not know what it took a moment ago.
     */
    private static boolean isAfter(Work work, Datum datum, RaftPeer leader, Position sent) {
        return leader.pledge().isPresent()
                && Publishing.term(datum.timestamp()) == leader.term()
                && Publishing.number(datum.timestamp()) >= sent.index()
                && work.has(Defence.COMMIT_ORDER);
    }

    /**
     * What a real leader holds of an earlier life of a service is not taken, and asked for once.
     */
    private static boolean isRefused(Work work, Beat.Item item, long own) {
        return own > 0 && work.fromLeader.get(item.key()).orElse(0L) >= item.timestamp();
    }

    static void onCommit(Work work, Event.CommitArrived arrived) {
        RaftPeer source = arrived.source();
        Optional<String> refusal = refusalOfCommit(work, source);
        if (refusal.isPresent()) {
            work.emit(
                    new Effect.ReplyText(arrived.replyId(), 500, "caused: " + refusal.get() + ";"));
            return;
        }
        work.resetLeaderDue();
        work.heardLeaderMs = work.nowMs;
        long number = arrived.change().position().index();
        if (arrived.change() instanceof Change.Put put) {
            if (!isUndone(work, source, put)) {
                applyPut(work, source, put.datum());
            }
        } else if (arrived.change() instanceof Change.Delete delete) {
            applyDelete(work, source, delete.tombstone().key(), delete.tombstone().timestamp());
        }
        work.progress.applied(source.term(), number);
        boolean notSaved =
                arrived.change() instanceof Change.Put put
                        && Quarantine.isBeside(work, put.datum());
        work.emit(
                notSaved
                        ? new Effect.ReplyText(arrived.replyId(), 500, KEEPS_ITS_OWN)
                        : new Effect.ReplyText(arrived.replyId(), 200, "ok"));
    }

    /**
     * Whether the leader took a change back before its newest beat: that beat lists all it had, and
     * lists the key no more. The answer is still {@code ok}, for the leader counts on it.
     */
    private static boolean isUndone(Work work, RaftPeer source, Change.Put put) {
        return source.pledge().isPresent()
                && work.progress.isListed(source.term(), put.position().index())
                && work.held.datums().get(put.key()).isEmpty()
                && !work.progress.expects(put.key())
                && work.has(Defence.COMMIT_ORDER);
    }

    private static Optional<String> refusalOfCommit(Work work, RaftPeer source) {
        if (!work.leader.equals(Optional.of(source.ip())) || work.lead != null) {
            return Optional.of("peer(" + source.ip() + ") tried to publish data but wasn't leader");
        }
        if (source.term() < work.held.term()) {
            return Optional.of(
                    "out of date publish, pub-term:"
                            + source.term()
                            + ", cur-term: "
                            + work.held.term());
        }
        return Terms.believes(work, source.ip(), source.term())
                ? Optional.empty()
                : Optional.of(
                        "out of date publish, pub-term:" + source.term() + " is too far ahead");
    }

    private static void applyPut(Work work, RaftPeer source, Datum datum) {
        long last = work.fromLeader.get(datum.key()).orElse(0L);
        // after a delete a real leader counts from 1 again; one of ours never goes back
        boolean late =
                source.pledge().isPresent()
                        ? datum.timestamp() <= work.held.lastTimestamp(datum.key())
                        : datum.timestamp() < last || (datum.timestamp() == last && last > 1);
        if (late && work.has(Defence.COMMIT_ORDER)) {
            // not an error: the leader counts on the answer
            return;
        }
        forgetOldList(work, datum, source.pledge().isPresent());
        take(work, datum, source.term());
    }

    /**
     * A service that was removed and made again lost its old list, whether that was heard or not.
     *
     * @param ordered whether the leader is ours, whose timestamps order changes of all keys
     */
    private static void forgetOldList(Work work, Datum made, boolean ordered) {
        Optional<String> list = LegacyKey.instancesBeside(made.key());
        Optional<Datum> own = work.held.datums().get(made.key());
        if (list.isPresent() && !Quarantine.isUnaware(work, made) && Lives.isMadeAgain(own, made)) {
            if (ordered && isNewer(work, list.get(), made.timestamp())) {
                return;
            }
            work.fromLeader = work.fromLeader.without(list.get());
            if (work.held.datums().get(list.get()).isPresent()) {
                work.delete(list.get(), 0);
            }
        }
    }

    /** Takes what the leader has made; if it may not know what is held, beside that. */
    static void take(Work work, Datum datum, long leadersTerm) {
        work.fromLeader = work.fromLeader.with(datum.key(), datum.timestamp());
        if (Quarantine.isUnaware(work, datum)) {
            Quarantine.keepBeside(work, datum);
        } else {
            work.put(datum.key(), datum.value(), datum.timestamp());
        }
        moveTerm(work, leadersTerm);
    }

    private static void applyDelete(Work work, RaftPeer source, String key, long timestamp) {
        long own = work.held.datums().get(key).map(Datum::timestamp).orElse(0L);
        if (timestamp > 0 && own > timestamp && work.has(Defence.COMMIT_ORDER)) {
            // a leader of ours says which version it deleted; this one is newer
            return;
        }
        work.fromLeader = work.fromLeader.without(key);
        work.delete(key, timestamp);
        Optional<String> instances = LegacyKey.instancesBeside(key);
        if (instances.isPresent()) {
            if (timestamp == 0 || !isNewer(work, instances.get(), timestamp)) {
                cascade(work, source, instances.get());
            }
            moveTerm(work, source.term());
        }
    }

    /** Whether a key was written after a change of another one, which comes late. */
    private static boolean isNewer(Work work, String key, long timestamp) {
        return work.has(Defence.COMMIT_ORDER)
                && work.held
                        .datums()
                        .get(key)
                        .filter(one -> one.timestamp() > timestamp)
                        .isPresent();
    }

    /** A service's instances go with it; real nodes do that each for itself (4.3). */
    private static void cascade(Work work, RaftPeer source, String list) {
        // 1.x checks its own cascade as if the leader had sent it, in the term it first heard
        boolean allowed =
                work.has(Defence.FRESH_LEADER_TERM)
                        || Math.min(work.leaderTerm, source.term()) >= work.held.term();
        if (allowed && work.held.datums().get(list).isPresent()) {
            work.delete(list, 0);
        }
    }

    /** The follower's rule of spec 3.8. */
    static void moveTerm(Work work, long sourceTerm) {
        if (work.held.term() + 100 > sourceTerm) {
            if (work.has(Defence.FRESH_LEADER_TERM)) {
                work.leaderTerm = Math.max(work.leaderTerm, sourceTerm);
            }
            work.moveTerm(Math.max(work.held.term(), sourceTerm));
        } else {
            work.moveTerm(work.held.term() + 100);
        }
    }
}
