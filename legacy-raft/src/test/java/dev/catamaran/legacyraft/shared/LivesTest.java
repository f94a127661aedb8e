package dev.catamaran.legacyraft.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Harm;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstones;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Services that real servers removed and made again while this member was not there, and leaders
 * that have lost much: real servers count the changes of both from 1 (spec: legacy-raft 9.1 D2,
 * D4).
 */
class LivesTest {

    private static final long BEFORE = 1_600_000_000_000L;
    private static final long AFTER = BEFORE + 120_000;
    private static final ServiceKey SERVICE = ServiceKey.parse("public##G@@s0");

    /** One service with the list of its instances, as a real server has them. */
    private static Datum[] service(long changedMs, long timestamp, String... addresses) {
        return new Datum[] {
            new Datum(
                    Member.META + "s0",
                    "{\"lastModifiedMillis\":" + changedMs + "}",
                    Math.min(timestamp, 1),
                    Position.NONE),
            new Datum(Member.LIST + "s0", list(addresses), timestamp, Position.NONE)
        };
    }

    private static String list(String... addresses) {
        List<String> instances =
                Arrays.stream(addresses)
                        .map(ip -> "{\"ip\":\"" + ip + "\",\"port\":80,\"ephemeral\":false}")
                        .toList();
        return "{\"instanceList\":[" + String.join(",", instances) + "]}";
    }

    private static Member member(Datum... held) {
        return Member.of(Member.holding(0, held), true, Defence.LEASE);
    }

    private static List<String> addresses(Member member) {
        return member.get(Member.LIST + "s0").stream()
                .flatMap(
                        datum ->
                                InstancesJson.decode(SERVICE, datum.value())
                                        .orThrow()
                                        .keySet()
                                        .stream())
                .map(instance -> instance.ip())
                .toList();
    }

    @Test
    void whatAStaleLeaderHoldsOfTheSameLifeIsNotTaken() {
        Member follower = member(service(BEFORE, 5, "10.1.1.1"));
        Datum[] stale = service(BEFORE, 3, "10.1.1.3");
        follower.beat(Member.B, 700, stale).answersFetches(stale);
        assertThat(addresses(follower)).containsExactly("10.1.1.1");
    }

    @Test
    void aServiceMadeAgainWhileThisMemberWasAwayIsTakenOnceTheOthersHaveItToo() {
        Datum[] made = service(AFTER, 3, "10.1.1.9");
        Member follower = afterBeats(service(BEFORE, 57, "10.1.1.1"), made);
        follower.answersFetches(made).answersFetches(made);
        assertThat(addresses(follower)).containsExactly("10.1.1.9");
        assertThat(follower.get(Member.META + "s0")).contains(made[0]);
    }

    @Test
    void whatAnotherMemberHasTooIsKeptWhateverAStaleLeaderLists() {
        Datum[] acknowledged = service(BEFORE, 57, "10.1.1.1");
        Datum[] stale = service(BEFORE, 55, "10.1.1.3");
        Member follower = afterBeats(acknowledged, stale);
        for (Effect effect : List.copyOf(follower.effects)) {
            if (effect instanceof Effect.Fetch fetch) {
                Datum theirs = (fetch.member().equals(Member.B) ? stale : acknowledged)[1];
                follower.take(new Event.Fetched(fetch.fetchId(), List.of(theirs)));
                assertThat(follower.effects).isEmpty();
            }
        }
        assertThat(addresses(follower)).containsExactly("10.1.1.1");
    }

    /** So many that the others are asked. */
    private static Member afterBeats(Datum[] held, Datum[] listed) {
        Member follower = member(held);
        for (int beat = 0; beat < 3; beat++) {
            assertThat(follower.did(Effect.Fetch.class)).isFalse();
            follower.beat(Member.B, 700, listed);
        }
        assertThat(follower.did(Effect.Fetch.class)).isTrue();
        return follower;
    }

    /** It has no record but the first one that a client wrote since. */
    @Test
    void whatALeaderThatLostMuchWasGivenIsAddedWhenThisMemberLeads() {
        Member follower = afterALeaderThatLostMuch();
        assertThat(addresses(follower)).containsExactly("10.1.1.1");
        follower.serving(service(AFTER, 1, "10.1.1.9"));
        assertThat(addresses(follower)).containsExactly("10.1.1.1", "10.1.1.9");
        assertThat(follower.get(Member.META + "s7")).isPresent();
    }

    @Test
    void whenAnOperatorAllowsTheDeletesTheLeaderIsRight() {
        Member follower = afterALeaderThatLostMuch();
        follower.take(new Event.DeletesAllowed(follower.state.heldBack().size()));
        assertThat(addresses(follower)).containsExactly("10.1.1.9");
        assertThat(follower.get(Member.META + "s7")).isEmpty();
    }

    private static Member afterALeaderThatLostMuch() {
        KeyMap<Datum> all = KeyMap.empty();
        for (Datum datum : Member.services(10)) {
            all = all.with(datum.key(), datum);
        }
        for (Datum datum : service(BEFORE, 5, "10.1.1.1")) {
            all = all.with(datum.key(), datum);
        }
        Member follower = member(all.values().toArray(Datum[]::new));
        Datum other = Member.datum(Member.META + "other", 1);
        follower.beat(Member.B, 1, other).answersFetches(other);
        Datum[] made = service(AFTER, 1, "10.1.1.9");
        follower.commit(Member.B, 1, made[0]).commit(Member.B, 101, made[1]);
        assertThat(follower.effects)
                .as("what is not saved is not acknowledged")
                .anyMatch(effect -> effect instanceof Effect.ReplyText no && no.status() == 500);
        follower.beat(Member.B, 201, other, made[0], made[1]).answersFetches(other, made[0]);
        return follower;
    }

    @Test
    void aMemberThatIsFarBehindFollowsOnceItsLeaderHasSaidItAgain() {
        Member behind = Member.of(Member.holding(0), true, Defence.LEASE);
        behind.beat(Member.B, 5_000_000, Member.services(1));
        assertThat(behind.state.leader()).as("a single message may be forged").isEmpty();
        behind.beat(Member.B, 5_000_100, Member.services(1));
        behind.beat(Member.B, 5_000_200, Member.services(1));
        assertThat(behind.state.leader()).contains(Member.B);
        behind.commit(Member.B, 5_000_300, Member.datum(Member.META + "s0", 1));
        assertThat(behind.get(Member.META + "s0")).isPresent();
    }

    @Test
    void aMemberThatLostFilesLeavesItToOthersUntilItIsWhole() {
        Datum[] all = Member.services(4);
        Held held = Member.holding(0, Arrays.copyOf(all, 3));
        Held damaged =
                new Held(
                        0,
                        Optional.empty(),
                        0,
                        Position.NONE,
                        false,
                        true,
                        held.datums(),
                        Tombstones.NONE);
        Member member = Member.of(damaged, true, Defence.LEASE);
        for (int i = 0; i < 70; i++) {
            member.take(new Event.Ticked(500, i));
            assertThat(member.did(Effect.SendVote.class)).isFalse();
            if (member.did(Effect.AskServices.class)) {
                member.take(new Event.ServicesTold(Member.B, List.of(SERVICE)));
            }
        }
        member.beat(Member.B, 5, all).answersFetches(all).beat(Member.B, 5, all);
        assertThat(member.state.held().damaged()).isFalse();
        assertThat(member.effects).contains(new Effect.SavePosition(Position.NONE));
    }

    @Test
    void aMemberThatRemembersDeletesSettlesWhatRealVotersCannotTell() {
        Member leader = electedByARealServerThatLacksMuch();
        assertThat(leader.effects).contains(new Effect.AskServices(Member.C));
        Map<String, Long> deleted = new HashMap<>();
        for (int i = 3; i < 10; i++) {
            deleted.put(Member.META + "s" + i, 4L << 20);
        }
        leader.take(new Event.ServicesTold(Member.C, List.of(), deleted, true, List.of()));
        assertThat(leader.state.isServing()).isTrue();
        assertThat(leader.state.held().datums().size()).isEqualTo(3);
        assertThat(leader.state.heldBack()).isEmpty();
    }

    @Test
    void whatNobodyRemembersAsDeletedStaysUntilAnOperatorSaysSo() {
        Member leader = electedByARealServerThatLacksMuch();
        leader.pass(4_000);
        assertThat(leader.state.isServing()).isTrue();
        assertThat(leader.state.held().datums().size()).isEqualTo(10);
        assertThat(leader.state.heldBack()).hasSize(7);
        leader.take(new Event.DeletesAllowed(leader.state.heldBack().size()));
        assertThat(leader.state.held().datums().size()).isEqualTo(3);
    }

    /** It has three of ten services, and changes that came later than all that is known here. */
    private static Member electedByARealServerThatLacksMuch() {
        Datum[] theirs = Member.services(3);
        theirs[0] = Member.datum(theirs[0].key(), 5L << 20);
        Member leader = member(Member.services(10)).elected().reads(Member.B, theirs);
        assertThat(leader.state.isServing()).isFalse();
        return leader;
    }

    /** Clients register anew there, and it seems to lack less and less of all that there is. */
    @Test
    void whatAWipedLeaderLacksIsKeptHoweverMuchIsMadeThereMeanwhile() {
        Harm.prevented(
                Defence.LASTING_DOUBT,
                defences -> {
                    Held held = Member.holding(0, Member.services(10));
                    boolean defended = defences.contains(Defence.LASTING_DOUBT);
                    Member follower = Member.of(held, defended, Defence.LASTING_DOUBT);
                    follower.beat(Member.B, 5);
                    for (int made = 1; made <= 60; made++) {
                        Datum[] theirs = Arrays.copyOfRange(Member.services(100), 10, 10 + made);
                        follower.beat(Member.B, 5, theirs).answersFetches(theirs);
                    }
                    return follower.state.held().datums().size() < 70;
                });
    }

    /** It seems to lack little of all that there is now, and says so again and again. */
    @Test
    void aRestartDoesNotForgetWhatAWipedLeaderLacks() {
        Member follower = member(Member.services(10));
        follower.beat(Member.B, 5);
        Datum[] theirs = Arrays.copyOfRange(Member.services(100), 9, 100);
        Datum anew = new Datum(theirs[0].key(), "{\"anew\":1}", 1, Position.NONE);
        follower.commit(Member.B, 5, anew);
        follower.beat(Member.B, 5, theirs).answersFetches(theirs);
        assertThat(follower.state.heldBack()).hasSize(10);

        Member again = Member.of(follower.state.held(), true, Defence.LEASE);
        for (int beat = 0; beat < 6; beat++) {
            again.beat(Member.B, 5, theirs).answersFetches(theirs);
        }
        assertThat(again.state.heldBack()).hasSize(10);
        assertThat(again.state.held().datums().size()).isEqualTo(100);

        again.take(new Event.DeletesAllowed(again.state.heldBack().size()));
        assertThat(again.state.held().datums().size()).isEqualTo(91);
        assertThat(again.get(anew.key())).contains(anew);
        Member last = Member.of(again.state.held(), true, Defence.LEASE);
        assertThat(last.state.heldBack()).isEmpty();
    }

    /** Who voted for it could not be read in time. */
    @Test
    void aLeadThatNeverServedDoesNotForgetItEither() {
        Member follower = member(Member.services(10));
        follower.beat(Member.B, 5);
        assertThat(follower.state.heldBack()).hasSize(10);
        follower.elected();
        assertThat(follower.state.isLeader()).isTrue();
        Datum[] theirs = Arrays.copyOfRange(Member.services(100), 10, 100);
        for (int beat = 0; beat < 6; beat++) {
            follower.beat(Member.B, 50, theirs).answersFetches(theirs);
        }
        assertThat(follower.state.heldBack()).hasSize(10);
        assertThat(follower.state.held().datums().size()).isEqualTo(100);
    }

    @Test
    void moreThanAFifthIsNeverRemovedWithoutAnOperator() {
        Datum[] all = Member.services(1_000);
        Member follower = member(all);
        for (int beat = 0; beat < 6; beat++) {
            follower.beat(Member.B, 5, Arrays.copyOf(all, 700)).answersFetches();
        }
        assertThat(follower.state.heldBack()).hasSize(300);
        assertThat(follower.state.held().datums().size()).isEqualTo(1_000);
    }

    @Test
    void notASingleKeyGoesOnTheWordOfOneBeat() {
        Datum[] all = Member.services(10);
        Member follower = member(all);
        Datum[] nine = Arrays.copyOf(all, 9);
        follower.beat(Member.B, 5, nine).answersFetches(nine);
        assertThat(follower.state.held().datums().size()).isEqualTo(10);
        follower.beat(Member.B, 5, nine).answersFetches(nine);
        follower.beat(Member.B, 5, nine).answersFetches(nine);
        assertThat(follower.state.held().datums().size()).isEqualTo(9);
    }

    @Test
    void manyLongKeysAreAskedForInSeveralRequests() {
        Datum[] all = new Datum[50];
        Arrays.setAll(all, n -> Member.datum(Member.META + "x".repeat(300) + n, 1));
        Member follower = Member.of(Member.holding(0), true, Defence.LEASE);
        follower.beat(Member.B, 5, all);
        List<Integer> lengths =
                follower.effects.stream()
                        .filter(effect -> effect instanceof Effect.Fetch)
                        .map(effect -> ((Effect.Fetch) effect).keys())
                        .map(keys -> dev.catamaran.legacyraft.wire.DatumForm.encodeKeys(keys))
                        .map(String::length)
                        .toList();
        assertThat(lengths).hasSizeGreaterThan(2).allMatch(length -> length < 7_000);
    }
}
