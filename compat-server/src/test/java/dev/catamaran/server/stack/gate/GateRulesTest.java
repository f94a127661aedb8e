package dev.catamaran.server.stack.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteOrigin.Kind;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionView.Knowledge;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GateRulesTest {

    private static final WriteOrigin CLIENT = new WriteOrigin(Kind.CLIENT, 5);
    private static final WriteOrigin MIRROR = new WriteOrigin(Kind.MIRROR, 5);

    private static final UpgradeState MIRRORING = in(Phase.MIRRORING, 5);
    private static final UpgradeState JRAFT = in(Phase.JRAFT, 5);
    private static final UpgradeState WAY_UP = in(Phase.MIRRORING, 4).fencedFor(Phase.JRAFT);
    private static final UpgradeState WAY_DOWN = in(Phase.JRAFT, 4).fencedFor(Phase.MIRRORING);

    @Test
    void clientsWriteToThePrimaryOnly() {
        for (Phase phase : Phase.values()) {
            UpgradeState state = phase == Phase.FENCED ? WAY_DOWN : in(phase, 5);
            boolean jraft = phase == Phase.JRAFT || phase == Phase.FINALIZED;
            boolean legacy = phase == Phase.LEGACY || phase == Phase.MIRRORING;

            assertThat(allowed(Stack.JRAFT, state, CLIENT, 0)).as("" + phase).isEqualTo(jraft);
            assertThat(allowed(Stack.LEGACY, state, CLIENT, 0)).as("" + phase).isEqualTo(legacy);
        }
    }

    @Test
    void theMirrorWritesToTheOtherStackAndSoDoesTheDrainOfItsFence() {
        for (UpgradeState state : Set.of(MIRRORING, WAY_UP)) {
            assertThat(allowed(Stack.JRAFT, state, MIRROR, 5)).isTrue();
            assertThat(allowed(Stack.LEGACY, state, MIRROR, 0)).isFalse();
        }
        for (UpgradeState state : Set.of(JRAFT, WAY_DOWN)) {
            assertThat(allowed(Stack.LEGACY, state, MIRROR, 5)).isTrue();
            assertThat(allowed(Stack.JRAFT, state, MIRROR, 0)).isFalse();
        }
        for (Stack stack : Stack.values()) {
            assertThat(allowed(stack, in(Phase.LEGACY, 5), MIRROR, 0)).isFalse();
            assertThat(allowed(stack, in(Phase.FINALIZED, 5), MIRROR, 0)).isFalse();
        }
    }

    @Test
    void anotherEpochIsRefusedInBothDirections() {
        for (Kind kind : Kind.values()) {
            UpgradeState state = kind == Kind.CLIENT ? JRAFT : MIRRORING;
            assertThat(allowed(Stack.JRAFT, state, new WriteOrigin(kind, 4), 0)).isFalse();
            assertThat(allowed(Stack.JRAFT, state, new WriteOrigin(kind, 5), 0)).isTrue();
            assertThat(allowed(Stack.JRAFT, state, new WriteOrigin(kind, 6), 0)).isFalse();
        }
    }

    @Test
    void aSealEndsTheWritesOfTheEpochsBelow() {
        assertThat(allowed(Stack.JRAFT, JRAFT, CLIENT, 5)).isTrue();
        assertThat(allowed(Stack.JRAFT, JRAFT, CLIENT, 6)).isFalse();
        assertThat(allowed(Stack.JRAFT, MIRRORING, MIRROR, 6)).isFalse();
        assertThat(allowed(Stack.LEGACY, MIRRORING, CLIENT, 6)).isFalse();
    }

    @Test
    void whoHasNotConfirmedTheEpochTakesNothing() {
        TransitionView unsure =
                new TransitionView(JRAFT, StackPosition.NONE, Knowledge.UNCONFIRMED);

        assertThat(GateRules.refusal(Stack.JRAFT, unsure, CLIENT, 0)).isPresent();
    }

    @Test
    void aMirrorIsRefusedOnceItsSuccessorHasWrittenOrWasHeardOf() {
        TermFence fence = new TermFence();
        WriteOrigin first = new WriteOrigin(Kind.MIRROR, 5, 1);
        WriteOrigin second = new WriteOrigin(Kind.MIRROR, 5, 2);

        assertThat(fence.refusal(first, 1)).isEmpty();
        assertThat(fence.refusal(second, 1)).isEmpty();
        assertThat(fence.refusal(first, 1)).isPresent();
        assertThat(fence.refusal(second, 3)).isPresent();
        assertThat(fence.refusal(CLIENT, 3)).isEmpty();
    }

    private static boolean allowed(
            Stack stack, UpgradeState state, WriteOrigin origin, long sealed) {
        TransitionView view = new TransitionView(state, StackPosition.NONE, Knowledge.APPLIED);
        return GateRules.refusal(stack, view, origin, sealed).isEmpty();
    }

    private static UpgradeState in(Phase phase, long epoch) {
        return new UpgradeState(phase, epoch, Optional.empty(), false, "");
    }
}
