package dev.catamaran.legacyraft.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.registry.v1.LegacyDatum;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A member that has gone with real 1.4 servers which left the HTTP raft. */
class LeftStateTest {

    private static final String ONE = Member.META + "one";
    private static final String TWO = Member.META + "two";
    private static final List<String> ALL = List.of(Member.A, Member.B, Member.C);

    /** Held since the time of the HTTP raft. */
    private final MemberState state = LeftState.start(Member.A, ALL, held(ONE, TWO));

    @Test
    void keepsWhatItHeldAndFollowsWhatTheGroupSays() {
        MemberState after = read(state, false, Set.of(TWO), datum(ONE, 0, "{\"a\":2}"));

        assertThat(after.leader()).contains(Member.B);
        assertThat(after.followsReal()).isTrue();
        assertThat(after.held().datums().values())
                .containsExactly(new Datum(ONE, "{\"a\":2}", 0, Position.NONE));
        assertThat(after.held().lastTimestamp(TWO)).isEqualTo(7);
    }

    @Test
    void whatIsSaidAgainChangesNothing() {
        MemberState after = read(state, false, Set.of(TWO), datum(ONE, 0, "{}"));

        Event again = event(false, Set.of(TWO), datum(ONE, 0, "{}"));

        assertThat(after.step(again).effects()).isEmpty();
    }

    /** One that was taken before the servers left is older than what the HTTP raft did then. */
    @Test
    void anOldSnapshotTakesNothingBack() {
        assertThat(LeftState.changes(state.held(), event(false, Set.of(), datum(ONE, 6, "{}"))))
                .isEmpty();
        Event.StoreRead deleted = event(false, Set.of(), datum(Member.META + "old", 9, "{}"));
        assertThat(LeftState.changes(state.held(), deleted)).isEmpty();
    }

    @Test
    void aSnapshotOfAllThatTheyHoldEndsWhatIsNotInIt() {
        MemberState after =
                read(state, true, Set.of(), datum(ONE, 8, "{\"b\":1}"), datum("other", 3, "{}"));

        assertThat(after.held().datums().values())
                .extracting(Datum::key)
                .containsExactly(ONE, "other");
    }

    /** Its files were gone; clients register anew there, and it seems to lack less and less. */
    @Test
    void whatASnapshotOfAWipedServerLacksIsKeptUntilAnOperatorSaysOtherwise() {
        String[] old = new String[10];
        Arrays.setAll(old, n -> Member.META + "old" + n);
        MemberState now = LeftState.start(Member.A, ALL, held(old));
        for (int made = 1; made < 100; made += 20) {
            LegacyDatum[] theirs = new LegacyDatum[made];
            Arrays.setAll(theirs, n -> datum(Member.META + "new" + n, 0, "{}"));
            now = read(now, true, Set.of(old[9]), theirs);
            // and after a restart
            now = LeftState.start(Member.A, ALL, now.held());
            assertThat(now.heldBack()).hasSize(9);
            assertThat(now.held().datums().size()).isEqualTo(9 + made);
        }
        int seen = now.heldBack().size();
        now = now.step(new Event.DeletesAllowed(seen - 1)).next();
        assertThat(now.heldBack()).as("more than the operator saw").hasSize(seen);
        now = now.step(new Event.DeletesAllowed(seen)).next();
        assertThat(now.heldBack()).isEmpty();
        assertThat(now.held().datums().size()).isEqualTo(81);
    }

    /**
     * The group says nothing of what was there before it. Who has nothing would write lists of one
     * instance over those that it does not know.
     */
    @Test
    void aMemberWithoutRecordsWaitsForAllOfThem() {
        MemberState empty = LeftState.start(Member.A, ALL, Held.EMPTY);

        MemberState after = read(empty, false, Set.of(), datum(ONE, 0, "{}"));
        assertThat(after.leader()).isEmpty();
        assertThat(after.held().datums().size()).isZero();

        assertThat(read(after, true, Set.of(), datum(ONE, 0, "{}")).leader()).contains(Member.B);
    }

    @Test
    void answersTheOldRaftAsRealServersDo() {
        RaftPeer candidate =
                new RaftPeer(
                        Member.B,
                        Optional.of(Member.B),
                        9,
                        0,
                        0,
                        RaftPeer.State.CANDIDATE,
                        Optional.empty());

        assertThat(state.step(new Event.VoteAsked(3, candidate)).effects())
                .containsExactly(
                        new Effect.ReplyText(3, 500, "caused: old raft protocol already stop;"));
        assertThat(state.step(new Event.Ticked(60_000, 1)).effects()).isEmpty();
    }

    @Test
    void aHomeOfMembersOfOursAloneCannotGoWithThem() {
        Held own = held(ONE).at(new Position(1, 1), held(ONE).datums(), held(ONE).tombstones());

        assertThatThrownBy(() -> LeftState.start(Member.A, ALL, own))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static MemberState read(
            MemberState from, boolean whole, Set<String> removed, LegacyDatum... datums) {
        return from.step(event(whole, removed, datums)).next();
    }

    private static Event.StoreRead event(
            boolean whole, Set<String> removed, LegacyDatum... datums) {
        Map<String, LegacyDatum> all =
                Arrays.stream(datums).collect(Collectors.toMap(LegacyDatum::key, one -> one));
        return new Event.StoreRead(Optional.of(Member.B), all, removed, whole);
    }

    private static LegacyDatum datum(String key, long timestamp, String value) {
        return new LegacyDatum(key, timestamp, value);
    }

    private static Held held(String... keys) {
        Held held = Held.EMPTY;
        for (String key : keys) {
            held = held.after(new Change.Put(new Datum(key, "{}", 7, Position.NONE)));
        }
        return held;
    }
}
