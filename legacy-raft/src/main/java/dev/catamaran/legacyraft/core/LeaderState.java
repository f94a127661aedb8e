package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of its followers and its uncommitted changes. Changed only inside the {@link
 * StepContext} that copied it.
 */
final class LeaderState {

    /** Changes kept for followers that are a little behind; others are sent the whole list. */
    static final int RING = 8_192;

    /** Characters of their values together, at most: each is a whole list. */
    static final long RING_LENGTH = 32_000_000;

    /** Changes that travel together at most. */
    private static final int MAX_TOGETHER = 256;

    /** Characters of values that travel together at most, but for a single one. */
    private static final int MAX_LENGTH = 1_000_000;

    /** How far a leadership has come. */
    enum Stage {
        /** No member of ours has ever written: all members' files are being gathered. */
        GATHERING,
        /** A majority is being brought to the leader's version. */
        STAMPING,
        SERVING
    }

    /** A change somebody waits for. */
    record Op(long opId, Position position, long deadlineMs) {}

    /** A proof somebody waits for. */
    record Confirm(long opId, long round, Position position, long deadlineMs) {}

    /** What the leader knows of a follower. */
    static final class Follower {
        final String member;

        /** Where it stands by its last answer; empty when that is not known any more. */
        Optional<Position> at = Optional.empty();

        /** Farthest version of this ballot it has stored durably. */
        Position acked = Position.NONE;

        Optional<Position> inFlight = Optional.empty();

        /**
         * The version that its last beat named, until it is sent changes again. Keys that clients
         * keep changing would be newer than any beat by the time they are fetched.
         */
        Optional<Held> offered = Optional.empty();

        /** Until when its answer to a round shows that it runs, is ours, and has lost nothing. */
        long trustedUntilMs;

        /** Epoch under which it was last sent changes. */
        long sentEpoch;

        long round;
        long lastAnswerMs;
        long lastBeatMs;
        long nextBeatMs;

        Follower(String member, long nowMs) {
            this.member = member;
            this.lastAnswerMs = nowMs;
        }

        private Follower(Follower other) {
            this.member = other.member;
            this.at = other.at;
            this.acked = other.acked;
            this.inFlight = other.inFlight;
            this.offered = other.offered;
            this.trustedUntilMs = other.trustedUntilMs;
            this.sentEpoch = other.sentEpoch;
            this.round = other.round;
            this.lastAnswerMs = other.lastAnswerMs;
            this.lastBeatMs = other.lastBeatMs;
            this.nextBeatMs = other.nextBeatMs;
        }
    }

    final long ballot;
    final SortedMap<String, Follower> followers = new TreeMap<>();
    final List<Change> ring;
    final List<Op> ops;
    final List<Confirm> confirms;
    final SortedMap<String, List<Datum>> inventories;

    /** Members that can read all they have stored. */
    final Set<String> whole;

    /** Real servers, which have no inventory to give. */
    final Set<String> real;

    private long ringLength;
    Stage stage = Stage.STAMPING;
    Position stamp = Position.NONE;
    Position committed = Position.NONE;
    long round;
    long gatherSinceMs;
    long gatherAgainMs;
    String waitTold = "";
    @Nullable Beat lastBeat;

    LeaderState(long ballot, List<String> others, long nowMs) {
        this.ballot = ballot;
        this.ring = new ArrayList<>();
        this.ops = new ArrayList<>();
        this.confirms = new ArrayList<>();
        this.inventories = new TreeMap<>();
        this.whole = new HashSet<>();
        this.real = new HashSet<>();
        for (String member : others) {
            followers.put(member, new Follower(member, nowMs));
        }
    }

    private LeaderState(LeaderState other) {
        this.ballot = other.ballot;
        other.followers.forEach((name, follower) -> followers.put(name, new Follower(follower)));
        this.ring = new ArrayList<>(other.ring);
        this.ops = new ArrayList<>(other.ops);
        this.confirms = new ArrayList<>(other.confirms);
        this.inventories = new TreeMap<>(other.inventories);
        this.whole = new HashSet<>(other.whole);
        this.real = new HashSet<>(other.real);
        this.waitTold = other.waitTold;
        this.ringLength = other.ringLength;
        this.stage = other.stage;
        this.stamp = other.stamp;
        this.committed = other.committed;
        this.round = other.round;
        this.gatherSinceMs = other.gatherSinceMs;
        this.gatherAgainMs = other.gatherAgainMs;
        this.lastBeat = other.lastBeat;
    }

    LeaderState copy() {
        return new LeaderState(this);
    }

    /** A version that some follower is on its way to, by {@link Position#packed}. */
    Optional<Held> offered(long packed) {
        return followers.values().stream()
                .flatMap(follower -> follower.offered.stream())
                .filter(version -> version.position().packed() == packed)
                .findAny();
    }

    /** Keeps a change, and forgets those that every follower has stored or that have no room. */
    void remember(Change change) {
        Position stored =
                followers.values().stream()
                        .map(one -> one.acked)
                        .min(Position::compareTo)
                        .orElse(change.position());
        ring.add(change);
        ringLength += length(change);
        int gone = 0;
        while (gone < ring.size() - 1
                && (ring.get(gone).position().compareTo(stored) <= 0
                        || ring.size() - gone > RING
                        || ringLength > RING_LENGTH)) {
            ringLength -= length(ring.get(gone++));
        }
        ring.subList(0, gone).clear();
    }

    /**
     * The changes that follow a follower's version, as many as may travel together; none if they
     * are not kept any more.
     */
    List<Change> after(Position at) {
        if (at.ballot() != ballot || ring.isEmpty()) {
            return List.of();
        }
        long offset = at.index() + 1 - ring.get(0).position().index();
        if (offset < 0 || offset >= ring.size()) {
            return List.of();
        }
        int from = (int) offset;
        int to = from + 1;
        long length = length(ring.get(from));
        while (to < ring.size() && to - from < MAX_TOGETHER) {
            length += length(ring.get(to));
            if (length > MAX_LENGTH) {
                break;
            }
            to++;
        }
        return List.copyOf(ring.subList(from, to));
    }

    private static int length(Change change) {
        return change instanceof Change.Put put ? put.datum().value().length() : 0;
    }
}
