package dev.catamaran.legacyraft.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Position;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Copies that differ in a way that no beat repairs (spec: legacy-raft 9.1 D4, D9). */
class EqualTimestampsTest {

    private static final String OLD = "\"ip\":\"10.1.1.1\"";
    private static final String NEW = "\"ip\":\"10.1.1.9\"";
    private static final String OLD_AND_DOWN = OLD + ",\"healthy\":false,\"lastBeat\":7";

    @Test
    void aServiceMadeAgainUpToTheSameCountIsTaken() {
        Member follower = member(lists(1, OLD, 1));
        Datum[] made = lists(1, NEW, 1);
        follow(follower, 4, made, made);
        assertThat(follower.state.held().datums().values()).containsExactly(made);
    }

    @Test
    void soItIsLongAfterTheFirstBeatOfTheLeader() {
        Datum[] old = lists(20, OLD, 1);
        Member follower = member(old);
        follow(follower, 30, old, old);
        Datum[] made = lists(20, NEW, 1);
        follow(follower, 9, made, made);
        assertThat(follower.state.held().datums().values()).containsExactlyInAnyOrder(made);
    }

    @Test
    void whatAMajorityHasIsKeptAgainstTheLeader() {
        Datum[] acknowledged = lists(1, OLD, 1);
        Member follower = member(acknowledged);
        follow(follower, 12, lists(1, NEW, 1), lists(1, OLD_AND_DOWN, 1));
        assertThat(follower.state.held().datums().values()).containsExactly(acknowledged);
    }

    @Test
    void whatRealServersChangeByThemselvesIsNoDifference() {
        Datum[] held = lists(1, OLD, 1);
        Member follower = member(held);
        follow(follower, 12, lists(1, OLD_AND_DOWN, 1), lists(1, OLD_AND_DOWN, 1));
        assertThat(follower.state.held().datums().values()).containsExactly(held);
    }

    @Test
    void aLeaderRepairsAFollowerHoweverManyOfItsKeysDifferInHealthAlone() {
        Member leader = member(lists(1_002, OLD, 1)).elected();
        leader.take(new Event.ServicesTold(Member.B, List.of()));
        leader.answersFetches(lists(1_002, OLD_AND_DOWN, 1));
        List<Datum> rest =
                leader.state.held().datums().values().stream()
                        .filter(one -> one.timestamp() == 1)
                        .toList();
        Datum other = list(rest.get(0).key(), NEW, 1);
        Datum higher = list(rest.get(1).key(), NEW, 5);

        leader.take(new Event.ServicesTold(Member.C, List.of())).answersFetches(other, higher);

        assertThat(leader.get(other.key()).orElseThrow().timestamp()).isGreaterThan(1);
        assertThat(leader.get(higher.key()).orElseThrow().timestamp()).isGreaterThan(5);
    }

    /** B leads; it and C answer all that they are asked. */
    private static void follow(Member follower, int beats, Datum[] ofLeader, Datum[] ofOther) {
        for (int beat = 0; beat < beats; beat++) {
            Deque<Effect> open = new ArrayDeque<>(follower.beat(Member.B, 700, ofLeader).effects);
            while (!open.isEmpty()) {
                if (open.remove() instanceof Effect.Fetch fetch) {
                    Datum[] held = fetch.member().equals(Member.B) ? ofLeader : ofOther;
                    follower.take(new Event.Fetched(fetch.fetchId(), List.of(held)));
                    open.addAll(follower.effects);
                }
            }
            follower.pass(5_000);
        }
    }

    private static Member member(Datum[] held) {
        return Member.of(Member.holding(0, held), true, Defence.LEASE);
    }

    private static Datum[] lists(int count, String fields, long timestamp) {
        Datum[] lists = new Datum[count];
        Arrays.setAll(lists, n -> list(Member.LIST + "s" + n, fields, timestamp));
        return lists;
    }

    private static Datum list(String key, String fields, long timestamp) {
        String value = "{\"instanceList\":[{" + fields + ",\"port\":80,\"ephemeral\":false}]}";
        return new Datum(key, value, timestamp, Position.NONE);
    }
}
