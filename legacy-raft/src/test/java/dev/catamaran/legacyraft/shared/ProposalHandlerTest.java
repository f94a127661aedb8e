package dev.catamaran.legacyraft.shared;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a change at a leader of ours is done that real servers follow. */
class ProposalHandlerTest {

    private static final String KEY = Member.META + "s0";

    private final Member leader =
            Member.of(Member.holding(0, Member.services(1)), true, Defence.LEASE)
                    .serving(Member.services(1));

    @Test
    void aChangeIsDoneWhenEachRealServerThatFollowsHasIt() {
        answersBeat(Member.C);
        Position change = want(1, Set.of());

        assertThat(answered(Member.B, change)).isEmpty();
        assertThat(answered(Member.C, change)).containsExactly(committed(change));
    }

    @Test
    void aRealServerThatIsNotHeardIsNotWaitedFor() {
        Position change = want(1, Set.of());

        assertThat(answered(Member.B, change)).containsExactly(committed(change));
    }

    @Test
    void aRealServerThatRefusesAChangeKeepsNobodyWaiting() {
        answersBeat(Member.C);
        Position change = want(1, Set.of());
        answered(Member.B, change);

        leader.take(new Event.CommitAnswered(Member.C, change, false));

        assertThat(outcomes()).containsExactly(committed(change));
    }

    @Test
    void aRealServerThatDoesNotHaveWhatItSentIsNotToldThatItIsDone() {
        answersBeat(Member.C);
        Position change = want(1, Set.of(Member.C));
        answered(Member.B, change);

        leader.take(new Event.CommitFailed(Member.C, change));
        assertThat(outcomes()).isEmpty();

        assertThat(leader.pass(5_000))
                .filteredOn(effect -> effect instanceof Effect.Ended)
                .singleElement()
                .satisfies(
                        effect ->
                                assertThat(((Effect.Ended) effect).outcome())
                                        .isInstanceOf(Outcome.Unknown.class));
    }

    @Test
    void anAnswerToAnEarlierLeadershipDoesNotCount() {
        Position before = want(1, Set.of());
        leader.take(new Event.BeatRefused(Member.C, leader.state.peer().term() + 1));
        leader.serving(Member.services(1));
        Position now = want(2, Set.of());

        assertThat(answered(Member.B, before)).isEmpty();
        assertThat(answered(Member.B, now)).containsExactly(committed(now));
    }

    /** Timestamps order changes of different keys for as long as a term has room for them. */
    @Test
    void aLeaderBeginsANewTermBeforeItsTimestampsRunOut() {
        long term = leader.state.peer().term();
        StepContext context = leader.state.copy();
        requireNonNull(context.lead).numbers = (1L << 20) - 8_001;
        leader.state = new SharedState(context);
        Position last = want(1, Set.of());
        leader.take(new Event.ChangeWanted(2, KEY, Optional.of("{}"), Set.of()));
        assertThat(outcomes()).singleElement().isInstanceOf(Outcome.NotNow.class);

        leader.pass(500);
        assertThat(leader.state.peer().term()).isEqualTo(term);
        assertThat(answered(Member.B, last)).containsExactly(committed(last));
        leader.pass(500);

        assertThat(leader.state.peer().term()).isGreaterThan(term);
        assertThat(leader.did(Effect.SendVote.class)).isTrue();
        leader.serving(leader.get(KEY).orElseThrow());
        want(3, Set.of());
        assertThat(ProposalHandler.term(leader.get(KEY).orElseThrow().timestamp()))
                .isEqualTo(leader.state.peer().term());
    }

    /** It answers a beat, and holds the same as the leader. */
    private void answersBeat(String member) {
        RaftPeer peer =
                Member.peer(member, RaftPeer.State.FOLLOWER, leader.state.peer().term(), Member.A);
        leader.take(new Event.BeatAnswered(member, 1, peer));
        leader.reads(member, leader.get(KEY).orElseThrow());
    }

    /** Wants a change; gives back the name of the commit that carries it. */
    private Position want(long opId, Set<String> senders) {
        leader.take(new Event.ChangeWanted(opId, KEY, Optional.of("{}"), senders));
        return leader.effects.stream()
                .filter(effect -> effect instanceof Effect.SendCommit)
                .map(effect -> ((Effect.SendCommit) effect).change().position())
                .findFirst()
                .orElseThrow();
    }

    private List<Outcome> answered(String member, Position change) {
        leader.take(new Event.CommitAnswered(member, change, true));
        return outcomes();
    }

    private List<Outcome> outcomes() {
        return leader.effects.stream()
                .filter(effect -> effect instanceof Effect.Ended)
                .map(effect -> ((Effect.Ended) effect).outcome())
                .toList();
    }

    private static Outcome committed(Position change) {
        return new Outcome.Committed(change);
    }
}
