package dev.catamaran.server.stack.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import dev.catamaran.server.transition.ManualWatch;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The gate as the legacy raft uses it. JRaftStackTest and the simulation cover held writes. */
class EpochGateTest {

    private static final UpgradeState MIRRORING = UpgradeState.START.movedTo(Phase.MIRRORING);
    private static final Optional<WriteOrigin> CLIENT =
            Optional.of(new WriteOrigin(WriteOrigin.Kind.CLIENT, MIRRORING.epoch()));
    private static final Duration LONG = Duration.ofSeconds(5);
    private static final String UNCONFIRMED =
            "the leader has not confirmed the epoch since it was elected";

    private final ManualWatch applied = new ManualWatch(MIRRORING);
    private final List<Wait<TransitionView>> confirmations = new ArrayList<>();
    private final List<Wait<?>> timers = new ArrayList<>();
    private final List<Failpoint> reached = new ArrayList<>();
    private final CompletableFuture<Long> readIndex = new CompletableFuture<>();
    private final EpochGate gate =
            new EpochGate(Stack.LEGACY, new Group(), new Watch(), new Clock());
    private Optional<Long> term = Optional.of(1L);
    private boolean inEveryMajority;

    private record Wait<T>(CompletableFuture<T> future, Duration timeout) {
        void expire() {
            future.completeExceptionally(new TimeoutException());
        }
    }

    @Test
    void writesAreRefusedUntilTheEpochIsConfirmedForThisLeadership() {
        gate.confirmAhead(1, Runnable::run);
        assertThat(gate.refusal(1, CLIENT)).contains(UNCONFIRMED);

        confirm(0);
        assertThat(gate.refusal(1, CLIENT)).isEmpty();
        assertThat(gate.refusal(2, CLIENT)).contains(UNCONFIRMED);
    }

    @Test
    void aLateConfirmationOfAnEarlierLeadershipChangesNothing() {
        gate.confirmAhead(1, Runnable::run);
        gate.confirmAhead(2, Runnable::run);
        confirm(1);
        confirm(0);

        assertThat(gate.refusal(2, CLIENT)).isEmpty();
    }

    @Test
    void aFailedConfirmationIsRetriedAfterAPauseWhileTheLeadershipLasts() {
        gate.confirmAhead(1, Runnable::run);
        confirmations.get(0).expire();
        assertThat(confirmations).hasSize(1);
        assertThat(gate.refusal(1, CLIENT)).contains(UNCONFIRMED);

        timers.get(0).expire();
        confirmations.get(1).expire();
        term = Optional.of(2L);
        timers.get(1).expire();

        assertThat(timers.get(0).timeout()).isEqualTo(Duration.ofMillis(300));
        assertThat(confirmations.stream().map(Wait::timeout))
                .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(3));
    }

    @Test
    void aMemberOfEveryMajorityNeedsNoConfirmationButObeysThePhase() {
        inEveryMajority = true;
        assertThat(gate.refusal(1, CLIENT)).isEmpty();

        applied.move(MIRRORING.fencedFor(Phase.JRAFT));
        assertThat(gate.refusal(1, Optional.empty()))
                .contains("legacy is not the primary in phase FENCED");
    }

    @Test
    void aSealRefusesNewWritesAndWaitsForProposedOnes() {
        gate.confirmAhead(1, Runnable::run);
        confirm(0);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        CompletableFuture<String> write = gate.propose(() -> outcome);
        readIndex.complete(7L);

        CompletableFuture<Optional<Long>> sealed = gate.seal(MIRRORING.epoch() + 1, LONG);
        assertThat(gate.refusal(1, CLIENT)).contains("sealed for epoch " + (MIRRORING.epoch() + 1));
        assertThat(sealed).isNotDone();

        outcome.complete("committed");
        assertThat(write).isCompletedWithValue("committed");
        assertThat(sealed).isCompletedWithValue(Optional.of(7L));
        assertThat(reached)
                .containsExactly(
                        Failpoint.WRITE_PROPOSING,
                        Failpoint.WRITE_PROPOSED,
                        Failpoint.GATE_SHUT,
                        Failpoint.WRITE_ENDED,
                        Failpoint.GATE_EMPTY,
                        Failpoint.GATE_CONFIRMED);
    }

    @Test
    void aSealAtAFollowerNamesNoPositionAndStillHoldsOnceItLeads() {
        term = Optional.empty();
        assertThat(gate.seal(MIRRORING.epoch() + 1, LONG)).isCompletedWithValue(Optional.empty());

        term = Optional.of(2L);
        gate.confirmAhead(2, Runnable::run);
        confirm(0);
        assertThat(gate.refusal(2, CLIENT)).contains("sealed for epoch " + (MIRRORING.epoch() + 1));
    }

    @Test
    void aLeaderDeposedDuringTheSealNamesNoPosition() {
        CompletableFuture<Optional<Long>> sealed = gate.seal(MIRRORING.epoch() + 1, LONG);
        term = Optional.of(3L);
        readIndex.complete(7L);

        assertThat(sealed).isCompletedWithValue(Optional.empty());
    }

    private void confirm(int attempt) {
        confirmations.get(attempt).future().complete(applied.view());
    }

    private final class Group implements EpochGate.Led {
        @Override
        public String name() {
            return "legacy";
        }

        @Override
        public Optional<Long> leaderTerm() {
            return term;
        }

        @Override
        public CompletableFuture<Long> readIndex(Duration timeout) {
            return readIndex;
        }

        @Override
        public boolean isInEveryTransitionMajority() {
            return inEveryMajority;
        }
    }

    /** A transition group that answers when the test says so. */
    private final class Watch implements TransitionWatch {
        @Override
        public TransitionView view() {
            return applied.view();
        }

        @Override
        public CompletableFuture<TransitionView> confirm(Duration timeout) {
            CompletableFuture<TransitionView> answer = new CompletableFuture<>();
            confirmations.add(new Wait<>(answer, timeout));
            return answer;
        }

        @Override
        public Optional<String> notSaved() {
            return applied.notSaved();
        }

        @Override
        public void onChange(Consumer<TransitionView> listener) {
            applied.onChange(listener);
        }
    }

    /** Timeouts expire when the test says so. */
    private final class Clock implements Clockwork {
        @Override
        public <T> CompletableFuture<T> within(CompletableFuture<T> answer, Duration timeout) {
            timers.add(new Wait<>(answer, timeout));
            return answer;
        }

        @Override
        public void reach(Failpoint point) {
            reached.add(point);
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public long wallMs() {
            return 0;
        }

        @Override
        public ScheduledExecutorService thread(String name) {
            throw new AssertionError("the gate has no thread");
        }

        @Override
        public <T> T await(CompletableFuture<T> answer, Duration timeout) {
            throw new AssertionError("the gate never blocks");
        }
    }
}
