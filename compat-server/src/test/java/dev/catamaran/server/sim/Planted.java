package dev.catamaran.server.sim;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Decision;
import dev.catamaran.judgement.Judge;
import dev.catamaran.judgement.JudgeMemory;
import dev.catamaran.judgement.JudgeSettings;
import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeEvent;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.judgement.Verdict;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.transition.Decider;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Rules of the server that are broken on purpose, to see that a run finds it. */
enum Planted {
    NOTHING,
    /** Leaders of the stacks take clients' writes of every epoch. */
    EPOCH_IS_NOT_CHECKED,
    /** A new leader of a stack does not ask the transition group where the cluster is. */
    LEADERS_DO_NOT_ASK,
    /** A fence does not end the writes that are on their way. */
    SEAL_STOPS_NOBODY,
    /** Behind a fence the source is compared with itself. */
    DIGESTS_DO_NOT_MATTER,
    /** Only who put a fence up takes it down. */
    FENCE_OUTLIVES_ITS_LEADER,
    /** The drain compares a copy of the source that is behind. */
    DRAIN_DOES_NOT_WAIT,
    /** Each member copies what it applies into the other stack, as real servers do. */
    COPIES_ON_REPLAY,
    /** A source of which a part cannot be read counts as whole. */
    INCOMPLETE_COUNTS_AS_WHOLE,
    /** A write of unknown outcome counts as refused, and is tried again. */
    UNKNOWN_IS_REFUSED,
    /** After a switch a member answers from the other stack at once. */
    READS_DO_NOT_WAIT;

    /** With witnesses no seed finds these two, so they are broken together with them. */
    boolean asksWitnesses() {
        return this != LEADERS_DO_NOT_ASK && this != INCOMPLETE_COUNTS_AS_WHOLE;
    }

    /** The judge, or what is left of it. */
    Decider judge() {
        return this == FENCE_OUTLIVES_ITS_LEADER ? Planted::withoutFallBack : Judge::step;
    }

    private static Decision withoutFallBack(
            JudgeMemory memory, UpgradeState state, JudgeSettings settings, UpgradeEvent event) {
        Decision decision = Judge.step(memory, state, settings, event);
        boolean others =
                memory.fenceSince().filter(seen -> seen.epoch() == state.epoch()).isEmpty();
        return state.phase() == Phase.FENCED && others && event instanceof UpgradeEvent.Observed
                ? new Decision(Verdict.STAYED, state, memory, List.of(), decision.because())
                : decision;
    }

    /** The stacks as the mirror sees them. */
    Map<Stack, RegistryStack> stacksOfMirror(
            Map<Stack, RegistryStack> stacks, TransitionWatch watch) {
        if (this == DIGESTS_DO_NOT_MATTER) {
            return bent(stack -> new BentStack(stack, true, held(stack, stacks, watch)), stacks);
        }
        return this == DRAIN_DOES_NOT_WAIT ? hasty(stacks) : stacks;
    }

    /** Behind a fence the target says that it holds what the source does. */
    private static Supplier<RegistryTable> held(
            RegistryStack stack, Map<Stack, RegistryStack> stacks, TransitionWatch watch) {
        return () -> {
            UpgradeState now = watch.view().upgrade();
            return now.phase() == Phase.FENCED
                    ? requireNonNull(stacks.get(now.readable())).table()
                    : stack.table();
        };
    }

    /** The stacks as readers see them. */
    Map<Stack, RegistryStack> stacksOfReaders(Map<Stack, RegistryStack> stacks) {
        boolean waits = this != READS_DO_NOT_WAIT;
        return bent(stack -> new BentStack(stack, waits, ((SimStack) stack)::whole), stacks);
    }

    private static Map<Stack, RegistryStack> hasty(Map<Stack, RegistryStack> stacks) {
        return bent(stack -> new BentStack(stack, false, stack::table), stacks);
    }

    private static Map<Stack, RegistryStack> bent(
            UnaryOperator<RegistryStack> how, Map<Stack, RegistryStack> stacks) {
        Map<Stack, RegistryStack> bent = new EnumMap<>(Stack.class);
        stacks.forEach((id, stack) -> bent.put(id, how.apply(stack)));
        return bent;
    }

    /** What leaders know of the transition. */
    TransitionWatch watchOfLeaders(TransitionWatch watch) {
        return this == LEADERS_DO_NOT_ASK ? new Unasked(watch) : watch;
    }

    private record Unasked(TransitionWatch watch) implements TransitionWatch {
        @Override
        public TransitionView view() {
            return watch.view();
        }

        @Override
        public CompletableFuture<TransitionView> confirm(Duration timeout) {
            return CompletableFuture.completedFuture(watch.view());
        }

        @Override
        public Optional<String> notSaved() {
            return watch.notSaved();
        }

        @Override
        public void onChange(Consumer<TransitionView> listener) {
            watch.onChange(listener);
        }
    }
}
