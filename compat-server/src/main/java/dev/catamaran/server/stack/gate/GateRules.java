package dev.catamaran.server.stack.gate;

import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.transition.TransitionView;
import java.util.Optional;

/** Decides whether the leader of a replicated group may accept a write now. Pure. */
public final class GateRules {

    private GateRules() {}

    /**
     * Why not; empty when it may.
     *
     * @param stack the stack that is written to
     * @param view what the leader's member acts on
     * @param origin who sent the write; a real peer's counts as a client's of the leader's epoch
     * @param sealedBelow epochs below this are over: what their clients and mirrors still send is
     *     stale
     */
    public static Optional<String> refusal(
            Stack stack, TransitionView view, WriteOrigin origin, long sealedBelow) {
        UpgradeState upgrade = view.upgrade();
        if (!view.mayWrite()) {
            return Optional.of("this leader has not confirmed the epoch since it started");
        }
        if (upgrade.epoch() < sealedBelow) {
            return Optional.of("sealed for epoch " + sealedBelow);
        }
        if (origin.epoch() != upgrade.epoch()) {
            return Optional.of(
                    "sent in epoch " + origin.epoch() + ", the leader is in " + upgrade.epoch());
        }
        return switch (origin.kind()) {
            case CLIENT -> fromClient(stack, upgrade);
            case MIRROR -> fromMirror(stack, upgrade);
        };
    }

    private static Optional<String> fromClient(Stack stack, UpgradeState upgrade) {
        return upgrade.primary().equals(Optional.of(stack))
                ? Optional.empty()
                : Optional.of(word(stack) + " is not the primary in phase " + upgrade.phase());
    }

    private static Optional<String> fromMirror(Stack stack, UpgradeState upgrade) {
        return upgrade.mirrorSource().filter(source -> source != stack).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "nothing is mirrored into " + word(stack) + " in phase " + upgrade.phase());
    }

    private static String word(Stack stack) {
        return switch (stack) {
            case LEGACY -> "legacy";
            case JRAFT -> "jraft";
        };
    }
}
