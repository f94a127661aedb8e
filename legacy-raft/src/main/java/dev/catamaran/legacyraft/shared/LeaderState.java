package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The state of a leader. Changed only inside the {@link StepContext} that copied it. */
final class LeaderState {

    /**
     * A change that waits for a majority, and for the real servers that follow: each makes its next
     * change of a list of its own copy and sends all of it, so what the copy lacks would be gone.
     *
     * @param acks who has it
     * @param copies real servers that do not have it yet
     * @param later real servers to which it is sent when the beats to them are over: it makes its
     *     key, those do not list it, and a real server deletes what a beat does not list
     */
    record Op(
            long number,
            Queued wish,
            Change change,
            Set<String> acks,
            Set<String> copies,
            Set<String> later) {
        Op {
            acks = Set.copyOf(acks);
            copies = Set.copyOf(copies);
            later = Set.copyOf(later);
        }

        long opId() {
            return wish.opId();
        }

        String key() {
            return wish.key();
        }

        Op with(String member) {
            Set<String> more = new HashSet<>(acks);
            more.add(member);
            return new Op(number, wish, change, more, without(copies, member), later);
        }

        /** Sent to a member after all. */
        Op sent(String member) {
            return new Op(number, wish, change, acks, copies, without(later, member));
        }

        /** Without waiting for a member that did not take it, unless it may be who sent it. */
        Op goingOnWithout(String member) {
            return wish.senders().contains(member)
                    ? this
                    : new Op(number, wish, change, acks, without(copies, member), later);
        }

        private static Set<String> without(Set<String> members, String member) {
            Set<String> rest = new HashSet<>(members);
            rest.remove(member);
            return rest;
        }
    }

    /**
     * A change that is wanted.
     *
     * @param senders real servers one of which sent it
     */
    record Queued(
            long opId, String key, Optional<String> value, Set<String> senders, long deadlineMs) {
        Queued {
            senders = Set.copyOf(senders);
        }

        /** The same wish, which is done when this datum has been written once more. */
        Queued goingOnWith(Datum again) {
            return new Queued(opId, again.key(), Optional.of(again.value()), Set.of(), deadlineMs);
        }
    }

    /**
     * A proof somebody waits for, that this member leads and that what it was asked for before is
     * committed or has failed.
     */
    record Proof(long opId, long round, Position position, long deadlineMs) {}

    /**
     * A change that was sent.
     *
     * @param waiting members that have not answered
     * @param overtaken whether its key has changed again since
     */
    record Sent(String key, Set<String> waiting, boolean overtaken) {
        Sent {
            waiting = Set.copyOf(waiting);
        }
    }

    final long term;
    final long sinceMs;
    boolean serving;

    /** Voters whose data has been read. */
    final Set<String> gathered;

    /** Members that have not voted, and said all the same what they have deleted. */
    final Set<String> witnesses;

    /** Batches still to come, by voter. */
    final Map<String, Integer> awaited;

    final Map<String, Long> answeredMs;
    final Map<String, Long> answeredRound;
    final Map<Long, Op> ops;

    /** Changes that somebody has not answered yet; others are done without them. */
    final Map<Long, Sent> unanswered;

    final List<Queued> queue;
    final List<Proof> proofs;

    /** Beats that are not answered yet: their rounds, by member. Sets are never changed. */
    final Map<String, Set<Long>> openBeats;

    long numbers;
    long round;

    /** Keys given a new timestamp because a follower had another version of them. */
    int levelled;

    long lookedMs;

    /** When the switches of real followers are read next. */
    long switchesDueMs;

    /** Key of what was last written again after a delete. */
    String witness = "";

    /** Until when a real server's changes of a key are not taken, by member. */
    final Map<String, KeyMap<Long>> behind;

    /** When a member last said anything. */
    final Map<String, Long> heardMs;

    /**
     * The highest timestamp that was here, of a datum or a delete, before this member was elected.
     */
    final long ownNewest;

    /** The highest one that a voter has shown. */
    long newestElsewhere;

    /** Keys that some voter has; may be all there are, so steps share it and do not copy it. */
    KeyMap<Boolean> elsewhere = KeyMap.empty();

    /** What real voters lack, so much that they may have lost it. Never changed. */
    Set<String> doubted = Set.of();

    /** Members that have lost files: what they lack another may have, or nobody. */
    final Set<String> damaged;

    LeaderState(long term, long nowMs, Held held) {
        this.term = term;
        this.ownNewest = newest(held);
        this.damaged = new HashSet<>();
        this.sinceMs = nowMs;
        this.lookedMs = nowMs;
        this.gathered = new HashSet<>();
        this.witnesses = new HashSet<>();
        this.awaited = new HashMap<>();
        this.answeredMs = new HashMap<>();
        this.answeredRound = new HashMap<>();
        this.ops = new LinkedHashMap<>();
        this.unanswered = new HashMap<>();
        this.queue = new ArrayList<>();
        this.proofs = new ArrayList<>();
        this.openBeats = new HashMap<>();
        this.behind = new HashMap<>();
        this.heardMs = new HashMap<>();
    }

    private static long newest(Held held) {
        long alive = held.datums().values().stream().mapToLong(Datum::timestamp).max().orElse(0);
        long dead =
                held.tombstones().values().stream().mapToLong(Tombstone::timestamp).max().orElse(0);
        return Math.max(alive, dead);
    }

    /** Whether a change that was wanted before this wish is not decided yet. */
    boolean hasOpenBefore(long opId) {
        return ops.values().stream().anyMatch(op -> op.opId() < opId)
                || queue.stream().anyMatch(queued -> queued.opId() < opId);
    }

    /** Whether a beat may still come to a member. */
    boolean mayBeat(String member) {
        return !openBeats.getOrDefault(member, Set.of()).isEmpty();
    }

    LeaderState(LeaderState other) {
        this.term = other.term;
        this.ownNewest = other.ownNewest;
        this.newestElsewhere = other.newestElsewhere;
        this.elsewhere = other.elsewhere;
        this.damaged = new HashSet<>(other.damaged);
        this.sinceMs = other.sinceMs;
        this.serving = other.serving;
        this.gathered = new HashSet<>(other.gathered);
        this.witnesses = new HashSet<>(other.witnesses);
        this.awaited = new HashMap<>(other.awaited);
        this.answeredMs = new HashMap<>(other.answeredMs);
        this.answeredRound = new HashMap<>(other.answeredRound);
        this.ops = new LinkedHashMap<>(other.ops);
        this.unanswered = new HashMap<>(other.unanswered);
        this.queue = new ArrayList<>(other.queue);
        this.proofs = new ArrayList<>(other.proofs);
        this.openBeats = new HashMap<>(other.openBeats);
        this.behind = new HashMap<>(other.behind);
        this.heardMs = new HashMap<>(other.heardMs);
        this.numbers = other.numbers;
        this.round = other.round;
        this.levelled = other.levelled;
        this.doubted = other.doubted;
        this.lookedMs = other.lookedMs;
        this.switchesDueMs = other.switchesDueMs;
        this.witness = other.witness;
    }
}
