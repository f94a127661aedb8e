package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader of many keys and one of its two followers. */
class CatchUpTest {

    private static final String LEADER = "10.0.0.1:8848";
    private static final String FOLLOWER = "10.0.0.2:8848";
    private static final List<String> ALL = List.of(LEADER, FOLLOWER, "10.0.0.3:8848");
    private static final CoreSettings SETTINGS = CoreSettings.of(LEADER, ALL);
    private static final String KEY = "com.alibaba.nacos.naming.domains.meta.public##G@@s";
    private static final Position BEFORE = new Position(0, 1);
    private static final int KEYS = 1_000;

    private RaftState leader = RaftState.start(SETTINGS, manyKeys(), 0, 1);
    private RaftState follower = started(manyKeys());
    private boolean followerRuns = true;
    private Runnable beforeFetch = () -> {};
    private int beats;
    private long changes;

    @BeforeEach
    void elect() {
        lead(new Event.Ticked(600_000, 1));
        assertThat(leader.isServing()).isTrue();
    }

    /** Each key would be newer than the beat that named it by the time it is fetched. */
    @Test
    void aFollowerThatLostAllComesBackWhileClientsKeepChangingKeys() {
        follower = started(Held.EMPTY);
        beforeFetch = () -> IntStream.range(0, KEYS).filter(i -> i % 40 == 0).forEach(this::change);

        rounds(3);

        assertThat(changes).isPositive();
        assertThat(follower.held().position()).isEqualTo(leader.held().position());
        assertThat(follower.held().datums().values()).isEqualTo(leader.held().datums().values());
    }

    @Test
    void anOldVersionIsKeptNoLongerThanItsFollowerNeedsIt() {
        long named = leader.held().position().packed();
        change(0);
        // the absent member is named the next version
        rounds(1);

        assertThat(leader.datumsAt(named)).isSameAs(leader.held().datums());
    }

    @Test
    void whoLacksNothingIsNamedManyKeysEverySixthRound() {
        beats = 0;

        rounds(18);

        assertThat(beats).isEqualTo(3);
    }

    @Test
    void whoHasMissedARoundIsNamedAllKeysInTheNext() {
        followerRuns = false;
        rounds(1);
        followerRuns = true;
        beats = 0;

        rounds(1);

        assertThat(beats).isEqualTo(1);
    }

    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            lead(new Event.Ticked(SETTINGS.beatIntervalMs(), 1));
        }
    }

    private void change(int key) {
        lead(new Event.ChangeWanted(++changes, KEY + key, Optional.of("{\"n\":" + changes + "}")));
    }

    private void lead(Event event) {
        RaftCore.Step step = RaftCore.step(leader, event);
        leader = step.state();
        if (followerRuns) {
            step.effects().forEach(this::send);
        }
    }

    private void send(Effect effect) {
        if (effect instanceof Effect.SendVote vote && vote.member().equals(FOLLOWER)) {
            follow(new Event.VoteAsked(1, vote.candidate()));
            lead(new Event.VoteAnswered(FOLLOWER, follower.peer()));
        } else if (effect instanceof Effect.SendBeat beat && beat.member().equals(FOLLOWER)) {
            beats++;
            follow(new Event.BeatArrived(1, beat.beat()));
            lead(new Event.BeatAnswered(FOLLOWER, beat.round(), follower.peer()));
        } else if (effect instanceof Effect.SendProbe probe && probe.member().equals(FOLLOWER)) {
            follow(new Event.ProbeArrived(1, probe.leader()));
            lead(new Event.ProbeAnswered(FOLLOWER, probe.round(), follower.peer()));
        } else if (effect instanceof Effect.SendCommit commit && commit.member().equals(FOLLOWER)) {
            follow(new Event.CommitArrived(1, commit.source(), commit.change(), commit.more()));
            boolean taken = follower.held().position().equals(commit.last());
            lead(new Event.CommitAnswered(FOLLOWER, commit.last(), taken));
        }
    }

    private void follow(Event event) {
        RaftCore.Step step = RaftCore.step(follower, event);
        follower = step.state();
        for (Effect effect : step.effects()) {
            if (effect instanceof Effect.Fetch fetch) {
                beforeFetch.run();
                KeyMap<Datum> datums = leader.datumsAt(fetch.version().packed());
                List<Datum> found = new ArrayList<>();
                fetch.keys().forEach(key -> datums.get(key).ifPresent(found::add));
                follow(new Event.Fetched(fetch.fetchId(), found));
            }
        }
    }

    private static RaftState started(Held held) {
        return RaftState.start(CoreSettings.of(FOLLOWER, ALL), held, 0, 1);
    }

    private static Held manyKeys() {
        KeyMap<Datum> datums = KeyMap.empty();
        for (int i = 0; i < KEYS; i++) {
            datums = datums.with(KEY + i, new Datum(KEY + i, "{}", 1, BEFORE));
        }
        return Held.EMPTY.at(BEFORE, datums, Tombstones.NONE);
    }
}
