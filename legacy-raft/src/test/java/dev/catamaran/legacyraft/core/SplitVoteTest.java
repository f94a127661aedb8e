package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How long two followers need to replace a killed leader, with the server's default times. */
class SplitVoteTest {

    private static final String FIRST = "10.0.0.1:8848";
    private static final String SECOND = "10.0.0.2:8848";
    private static final String KILLED = "10.0.0.3:8848";
    private static final Position POSITION = new Position(5, 3);

    /** A message arrives after the receiver's next tick, as on a busy machine. */
    private static final long TICK_MS = 200;

    private record Message(String to, Event event) {}

    @Test
    void aSplitVoteDoesNotCostAnotherElectionTimeout() {
        long[] pauses = LongStream.range(0, 500).map(SplitVoteTest::msWithoutLeader).toArray();

        assertThat(LongStream.of(pauses).min().orElseThrow()).isGreaterThan(5_000);
        assertThat(LongStream.of(pauses).max().orElseThrow()).isLessThan(2 * 5_000);
    }

    private static long msWithoutLeader(long seed) {
        Random random = new Random(seed);
        Map<String, RaftState> members = new TreeMap<>();
        for (String member : List.of(FIRST, SECOND)) {
            members.put(member, afterTheLastBeat(member, random.nextLong()));
        }
        List<Message> sent = List.of();
        long nowMs = 0;
        while (nowMs < 60_000 && members.values().stream().noneMatch(RaftState::isLeader)) {
            nowMs += TICK_MS;
            List<Message> due = new ArrayList<>();
            for (String member : members.keySet()) {
                due.add(new Message(member, new Event.Ticked(TICK_MS, random.nextLong())));
            }
            due.addAll(sent);
            sent = due.stream().flatMap(message -> deliver(members, message).stream()).toList();
        }
        return nowMs;
    }

    private static List<Message> deliver(Map<String, RaftState> members, Message message) {
        RaftCore.Step step = RaftCore.step(members.get(message.to()), message.event());
        members.put(message.to(), step.state());
        String other = message.to().equals(FIRST) ? SECOND : FIRST;
        List<Message> sent = new ArrayList<>();
        for (Effect effect : step.effects()) {
            if (effect instanceof Effect.SendVote vote && vote.member().equals(other)) {
                sent.add(new Message(other, new Event.VoteAsked(1, vote.candidate())));
            } else if (effect instanceof Effect.ReplyPeer reply) {
                sent.add(new Message(other, new Event.VoteAnswered(message.to(), reply.peer())));
            }
        }
        return sent;
    }

    private static RaftState afterTheLastBeat(String self, long random) {
        CoreSettings settings =
                new CoreSettings(self, List.of(FIRST, SECOND, KILLED), 5_000, 1_000, 5_000, 10_000);
        Optional<String> vote = Optional.of(KILLED);
        Held held = new Held(5, vote, 1, POSITION, false, false, KeyMap.empty(), Tombstones.NONE);
        RaftPeer leader =
                new RaftPeer(
                        KILLED,
                        vote,
                        1,
                        5_000,
                        1_000,
                        RaftPeer.State.LEADER,
                        Optional.of(new RaftPeer.Pledge(5, POSITION, 0)));
        RaftState started = RaftState.start(settings, held, 0, random);
        return RaftCore.step(started, new Event.ProbeArrived(1, leader)).state();
    }
}
