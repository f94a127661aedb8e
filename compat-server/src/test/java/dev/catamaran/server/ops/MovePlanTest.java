package dev.catamaran.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovePlanTest {

    private static final MovePlan.Limits LIMITS =
            new MovePlan.Limits(Duration.ofSeconds(5), Duration.ofSeconds(2));
    private static final UpgradeState MIRRORING = UpgradeState.START.movedTo(Phase.MIRRORING);

    @Test
    void aSwitchIsToldStepByStepWithItsEpochs() {
        MovePlan plan = MovePlan.of(Phase.JRAFT, facts(MIRRORING, 7, Optional.empty()));

        assertThat(plan.steps())
                .containsExactly(
                        "at epoch 2 a fence goes up: no stack takes writes; those of clients wait"
                                + " up to 2000 ms and go on by themselves",
                        "both stacks are sealed, and the 7 changed services that are not mirrored"
                                + " yet are copied",
                        "the digests of 42 records are compared; if they differ the cluster is"
                                + " back in MIRRORING at epoch 3",
                        "at epoch 3 the JRaft stack takes the writes, and is mirrored back into"
                                + " the store of 1.x");
        assertThat(plan.expected()).isEqualTo(Duration.ofMillis(7 * 12 + 7));
        assertThat(plan.atMost()).isEqualTo(Duration.ofSeconds(5));
        assertThat(plan.because()).isEqualTo("a majority answered within 12 ms just now");
    }

    @Test
    void whatTheLastFenceTookIsTheBestGuess() {
        MovePlan plan =
                MovePlan.of(
                        Phase.MIRRORING,
                        facts(MIRRORING.movedTo(Phase.JRAFT), 0, Optional.of(85L)));

        assertThat(plan.expected()).isEqualTo(Duration.ofMillis(85));
        assertThat(plan.because()).contains("85 ms");
        assertThat(plan.steps().get(3)).contains("the store of 1.x takes the writes");
    }

    @Test
    void noPauseIsLongerThanAFence() {
        assertThat(MovePlan.of(Phase.JRAFT, facts(MIRRORING, 100_000, Optional.empty())).expected())
                .isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void theMirrorStartsAndStopsWithoutAPause() {
        MovePlan start =
                MovePlan.of(Phase.MIRRORING, facts(UpgradeState.START, 0, Optional.empty()));
        MovePlan stop = MovePlan.of(Phase.LEGACY, facts(MIRRORING, 0, Optional.empty()));

        assertThat(start.steps())
                .containsExactly(
                        "at epoch 1 the mirror starts and copies 42 records into the JRaft stack");
        assertThat(stop.steps())
                .containsExactly(
                        "at epoch 2 the mirror stops; the JRaft stack keeps what it has and is not"
                                + " asked");
        assertThat(start.expected()).isZero();
        assertThat(stop.expected()).isZero();
    }

    @Test
    void aQuarantineIsForetold() {
        MovePlan.Facts facts =
                new MovePlan.Facts(
                        UpgradeState.START,
                        42,
                        Optional.of("too many"),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        LIMITS);

        assertThat(MovePlan.of(Phase.MIRRORING, facts).steps())
                .hasSize(2)
                .last()
                .asString()
                .contains("quarantine (too many)", "confirm-deletes");
    }

    private static MovePlan.Facts facts(
            UpgradeState state, long lagging, Optional<Long> lastFenceMs) {
        return new MovePlan.Facts(
                state,
                42,
                Optional.empty(),
                lagging,
                Optional.of(Duration.ofMillis(12)),
                lastFenceMs.map(Duration::ofMillis),
                LIMITS);
    }
}
