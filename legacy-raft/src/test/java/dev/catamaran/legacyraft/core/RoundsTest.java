package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What proves a leadership, and who is sent the list of all keys. */
class RoundsTest {

    private static final String SELF = "10.0.0.1:8848";
    private static final String OTHER = "10.0.0.2:8848";
    private static final String AWAY = "10.0.0.3:8848";
    private static final CoreSettings THREE = CoreSettings.of(SELF, List.of(SELF, OTHER, AWAY));
    private static final String KEY = "com.alibaba.nacos.naming.domains.meta.public##G@@s";
    private static final Position BEFORE = new Position(0, 1);
    private static final Position STAMP = new Position(1, 2);

    private RaftState leader =
            RaftState.start(THREE, Held.EMPTY.at(BEFORE, KeyMap.empty(), Tombstones.NONE), 0, 1);

    @BeforeEach
    void elect() {
        step(new Event.Ticked(600_000, 1));
        step(new Event.VoteAnswered(OTHER, follower(1, BEFORE)));
        step(new Event.BeatAnswered(OTHER, 1, follower(1, STAMP)));
        assertThat(leader.isServing()).isTrue();
    }

    @Test
    void aBarrierNamesNoKeysAndEndsWithAnAnswerToItsOwnRound() {
        List<Effect> sent = step(new Event.ConfirmWanted(7, 1_000));

        assertThat(sent).hasSize(2).hasOnlyElementsOfType(Effect.SendProbe.class);
        long round = ((Effect.SendProbe) sent.get(0)).round();
        assertThat(step(new Event.ProbeAnswered(OTHER, round - 1, follower(1, STAMP)))).isEmpty();
        assertThat(step(new Event.ProbeAnswered(OTHER, round, follower(1, STAMP))))
                .containsExactly(new Effect.Ended(7, new Outcome.Committed(STAMP)));
    }

    @Test
    void anAnswerFromAHigherBallotEndsTheLeadership() {
        step(new Event.ConfirmWanted(7, 1_000));

        assertThat(step(new Event.ProbeAnswered(OTHER, 2, follower(2, STAMP))))
                .contains(new Effect.Ended(7, new Outcome.NotNow("leadership ended")));
        assertThat(leader.isLeader()).isFalse();
    }

    @Test
    void aFollowerToWhichChangesAreOnTheirWayIsNotMadeToFetchThem() {
        step(new Event.ChangeWanted(7, KEY, Optional.of("{}")));

        assertThat(beaten(step(new Event.Ticked(THREE.beatIntervalMs(), 1)))).containsExactly(AWAY);
    }

    @Test
    void barriersDoNotPutOffTheBeat() {
        step(new Event.Ticked(THREE.beatIntervalMs() - 1, 1));
        step(new Event.ConfirmWanted(7, 1_000));

        assertThat(beaten(step(new Event.Ticked(1, 1)))).containsExactly(OTHER, AWAY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatWasRefusedAcrossAMoveIsSentAgainOnce(boolean refusalComesFirst) {
        Event refused = new Event.CommitAnswered(OTHER, STAMP.next(), false);
        Event moved = new Event.EpochApplied(1);
        step(new Event.ChangeWanted(7, KEY, Optional.of("{}")));

        step(refusalComesFirst ? refused : moved);

        assertThat(step(refusalComesFirst ? moved : refused))
                .hasAtLeastOneElementOfType(Effect.SendCommit.class);
        assertThat(step(refused)).doesNotHaveAnyElementsOfTypes(Effect.SendCommit.class);
    }

    private static List<String> beaten(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.SendBeat.class::isInstance)
                .map(beat -> ((Effect.SendBeat) beat).member())
                .toList();
    }

    private List<Effect> step(Event event) {
        RaftCore.Step step = RaftCore.step(leader, event);
        leader = step.state();
        return step.effects();
    }

    private static RaftPeer follower(long ballot, Position position) {
        return new RaftPeer(
                OTHER,
                Optional.of(SELF),
                1,
                15_000,
                5_000,
                RaftPeer.State.FOLLOWER,
                Optional.of(new RaftPeer.Pledge(ballot, position, 0)));
    }
}
