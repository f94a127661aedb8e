package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.store.LegacyStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A broken member gives up every lead: at a change of the list all would, round and round. */
class RaftLoopTest {

    private static final String SELF = "10.0.0.1:8848";

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final RaftLoop loop = new RaftLoop(with("10.0.0.2:8848"), new Store(), new Nobody());
    private volatile boolean diskFails;

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void aChangeOfMembersIsNoFailureAndLeavesNoJournalToReplay() throws IOException {
        loop.start(0);
        calls.clear();

        changeMembers();

        assertThat(calls).containsExactly("close", "load, broken: false");
    }

    @Test
    void aStoreThatDoesNotOpenAgainIsOne() throws IOException {
        loop.start(0);
        diskFails = true;

        changeMembers();

        assertThat(loop.broken().orElseThrow()).contains("disk gone");
    }

    @Test
    void countsFailedBeatsAndSaves() throws IOException {
        loop.start(0);
        diskFails = true;

        loop.post(new Event.BeatFailed("10.0.0.2:8848", 1));
        RaftPeer leader =
                new RaftPeer(
                        "10.0.0.2:8848",
                        Optional.of("10.0.0.2:8848"),
                        9,
                        0,
                        0,
                        RaftPeer.State.LEADER,
                        Optional.of(new RaftPeer.Pledge(9, Position.NONE, 0)));
        loop.ask(id -> new Event.BeatArrived(id, new Beat(leader, List.of()))).join();

        assertThat(loop.failedBeats()).isEqualTo(1);
        assertThat(loop.failedSaves()).isEqualTo(1);
    }

    private void changeMembers() {
        loop.playBy(with("10.0.0.3:8848"), Optional.empty());
        CompletableFuture.runAsync(() -> {}, loop::run).join();
    }

    private static LegacySettings with(String other) {
        return new LegacySettings(
                SELF,
                List.of(SELF, other),
                Duration.ofHours(1),
                Duration.ofSeconds(5),
                LegacySettings.Rules.OWN);
    }

    private final class Store implements LegacyStore {
        @Override
        public Held load() throws IOException {
            if (diskFails) {
                throw new IOException("disk gone");
            }
            calls.add("load, broken: " + loop.broken().isPresent());
            return Held.EMPTY;
        }

        @Override
        public void apply(Effect.Save save) throws IOException {
            if (diskFails) {
                throw new IOException("disk gone");
            }
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    private static final class Nobody implements RaftLoop.Outside {
        @Override
        public void perform(Effect effect) {}

        @Override
        public void opened(MemberState state) {}

        @Override
        public void performed(MemberState state) {}
    }
}
