package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The first start on homes of 1.x, where members are slow: each reads and writes all its files. */
class FirstStartTest {

    private static final String SELF = "10.0.0.1:8848";
    private static final String QUICK = "10.0.0.2:8848";
    private static final String SLOW = "10.0.0.3:8848";
    private static final CoreSettings THREE =
            new CoreSettings(SELF, List.of(SELF, QUICK, SLOW), 5_000, 1_000, 5_000, 10_000);
    private static final int MANY = 20_000;
    private static final Position FIRST = new Position(1, 1);

    private final List<Effect> effects = new ArrayList<>();
    private RaftState state = RaftState.start(THREE, Held.EMPTY, 0, 1);

    @Test
    void aMemberThatAnswersIsWaitedForHoweverLongItsFilesTake() {
        leadWith(3);
        sends(QUICK, state.held().datums().values());

        pass(120, QUICK, SLOW);
        assertThat(state.held().position()).isEqualTo(Position.NONE);
        assertThat(state.waitsFor()).startsWith("gathering-reads from=[" + SLOW + "]");

        sends(SLOW, List.of(datum(99)));
        assertThat(state.held().position()).isEqualTo(FIRST);
        assertThat(state.held().datums().get(datum(99).key())).isPresent();
        assertThat(state.waitsFor()).isEmpty();
    }

    /**
     * It backs its files up and answers no beat; an empty leader cannot guess how many they are.
     */
    @Test
    void twoEmptyMembersWaitForTheOneWhoseRecordsAreStillComing() {
        leadWith(0);
        sends(QUICK, List.of());

        for (int part = 0; part < 20; part++) {
            pass(3, QUICK);
            step(new Event.InventoryComes(SLOW, 1));
        }
        sends(SLOW, List.of(datum(99)));

        assertThat(state.held().datums().get(datum(99).key())).isPresent();
    }

    @Test
    void aMemberThatHasFallenSilentIsNotWaitedForForGood() {
        leadWith(3);
        sends(QUICK, List.of());
        pass(30, QUICK, SLOW);

        pass(9, QUICK);
        assertThat(state.held().position()).isEqualTo(Position.NONE);
        pass(2, QUICK);

        assertThat(state.held().position()).isEqualTo(FIRST);
        assertThat(notes()).anyMatch(note -> note.contains("absent=[" + SLOW + "]"));
    }

    @Test
    void aSilentMemberHasTimeToBackManyFilesUp() {
        leadWith(MANY);
        sends(QUICK, List.of());

        pass(30, QUICK);
        assertThat(state.held().position()).isEqualTo(Position.NONE);
        pass(30, QUICK);
        assertThat(state.held().position()).isEqualTo(FIRST);
    }

    @Test
    void aLeaderKeepsItsLeadWhileTheOthersWriteTheirFilesButNotForGood() {
        leadWith(MANY);
        pass(1, QUICK, SLOW);
        sends(QUICK, List.of());
        sends(SLOW, List.of());

        pass(30);
        assertThat(state.isLeader()).isTrue();
        pass(16);
        assertThat(notes()).anyMatch(note -> note.contains("no majority answered"));
    }

    @Test
    void aLeaderThatServesIsAsQuickToGiveUpAsEver() {
        leadWith(MANY);
        pass(1, QUICK, SLOW);
        sends(QUICK, List.of());
        sends(SLOW, List.of());
        step(new Event.BeatAnswered(QUICK, 1, peer(QUICK, RaftPeer.State.FOLLOWER, FIRST)));
        assertThat(state.isServing()).isTrue();

        pass(5);

        assertThat(state.isLeader()).isFalse();
    }

    @Test
    void aFollowerLeavesItsLeaderTimeToWriteItsFilesButNotForGood() {
        startWith(MANY);
        beatOf(Position.NONE);

        pass(30);
        assertThat(state.leader()).contains(QUICK);
        pass(17);
        assertThat(state.peer().state()).isEqualTo(RaftPeer.State.CANDIDATE);
    }

    @Test
    void aLeaderThatHasWrittenThemIsMissedAsSoonAsEver() {
        startWith(MANY);
        beatOf(Position.NONE);
        beatOf(FIRST);

        pass(7);

        assertThat(state.peer().state()).isEqualTo(RaftPeer.State.CANDIDATE);
    }

    private void startWith(int count) {
        KeyMap<Datum> datums = KeyMap.empty();
        for (int n = 0; n < count; n++) {
            datums = datums.with(datum(n).key(), datum(n));
        }
        state = RaftState.start(THREE, Held.EMPTY.at(Position.NONE, datums, Tombstones.NONE), 0, 1);
    }

    private void leadWith(int count) {
        startWith(count);
        step(new Event.Ticked(4_000, 1));
        step(new Event.VoteAnswered(QUICK, peer(QUICK, RaftPeer.State.FOLLOWER, Position.NONE)));
        assertThat(state.isLeader()).isTrue();
    }

    private void beatOf(Position position) {
        Beat.Item lacked = new Beat.Item(datum(-1).key(), 1, position);
        RaftPeer leader = peer(QUICK, RaftPeer.State.LEADER, position);
        step(new Event.BeatArrived(1, new Beat(leader, List.of(lacked))));
    }

    private void sends(String member, List<Datum> datums) {
        step(new Event.ServicesTold(member, List.of()));
        step(new Event.InventoryArrived(member, 1, datums));
    }

    /** So many seconds, in each of which these members answer a beat. */
    private void pass(int seconds, String... answering) {
        for (int second = 0; second < seconds; second++) {
            step(new Event.Ticked(1_000, second));
            for (String member : answering) {
                RaftPeer peer = peer(member, RaftPeer.State.FOLLOWER, Position.NONE);
                step(new Event.BeatAnswered(member, 1, peer));
            }
        }
    }

    private void step(Event event) {
        RaftCore.Step step = RaftCore.step(state, event);
        state = step.state();
        effects.addAll(step.effects());
    }

    private List<String> notes() {
        return effects.stream()
                .filter(Effect.Noted.class::isInstance)
                .map(effect -> ((Effect.Noted) effect).what())
                .toList();
    }

    private static Datum datum(int n) {
        String key = "com.alibaba.nacos.naming.domains.meta.public##G@@s" + n;
        return new Datum(key, "{}", 1, Position.NONE);
    }

    private static RaftPeer peer(String member, RaftPeer.State role, Position position) {
        return new RaftPeer(
                member,
                Optional.of(role == RaftPeer.State.LEADER ? member : SELF),
                1,
                5_000,
                1_000,
                role,
                Optional.of(new RaftPeer.Pledge(1, position, 0)));
    }
}
