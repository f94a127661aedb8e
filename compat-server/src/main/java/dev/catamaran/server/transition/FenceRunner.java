package dev.catamaran.server.transition;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.mirror.Drained;
import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Seals both stacks, drains the mirror and compares: what a switch needs behind its fence. */
public final class FenceRunner {

    private final Map<Stack, RegistryStack> stacks;
    private final SealCollector collector;
    private final Witnesses witnesses;
    private final Mirror mirror;
    private final Clockwork clockwork;

    /**
     * A runner.
     *
     * @param stacks both stacks by id
     * @param collector seals the old primary
     * @param witnesses confirm this member's copy of it
     * @param mirror drains it
     * @param clockwork the time it lives in
     */
    public FenceRunner(
            Map<Stack, RegistryStack> stacks,
            SealCollector collector,
            Witnesses witnesses,
            Mirror mirror,
            Clockwork clockwork) {
        this.stacks = Map.copyOf(stacks);
        this.collector = requireNonNull(collector, "collector is null");
        this.witnesses = requireNonNull(witnesses, "witnesses is null");
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
    }

    /**
     * Runs once; never fails, every end is an outcome.
     *
     * @param everyone whether every member must take the fence: on the way up nobody is left behind
     */
    CompletableFuture<FenceOutcome> run(
            Stack oldPrimary, long epoch, boolean everyone, Duration timeout) {
        long deadlineNanos = clockwork.nanoTime() + timeout.toNanos();
        clockwork.reach(Failpoint.FENCE_BEGUN);
        Stack other = oldPrimary == Stack.LEGACY ? Stack.JRAFT : Stack.LEGACY;
        CompletableFuture<StackPosition> source = seal(oldPrimary, epoch, everyone, timeout);
        // what a former mirror sent under an older epoch must not arrive after the comparison
        CompletableFuture<StackPosition> target = seal(other, epoch, everyone, timeout);
        return source.thenCombine(target, (reached, ended) -> reached)
                .thenCompose(
                        reached -> {
                            clockwork.reach(Failpoint.FENCE_SEALED);
                            return drain(oldPrimary, epoch, reached, left(deadlineNanos));
                        })
                .thenApply(
                        drained -> {
                            clockwork.reach(Failpoint.FENCE_DRAINED);
                            return outcome(epoch, drained);
                        })
                .exceptionally(
                        failure ->
                                new FenceOutcome(
                                        epoch,
                                        false,
                                        false,
                                        false,
                                        "",
                                        StackPosition.NONE,
                                        String.valueOf(
                                                failure.getCause() == null
                                                        ? failure.getMessage()
                                                        : failure.getCause().getMessage())));
    }

    /** The others are asked meanwhile, so that clients wait no longer for it. */
    private CompletableFuture<Drained> drain(
            Stack source, long epoch, StackPosition sealed, Duration timeout) {
        CompletableFuture<Void> confirmed = witnesses.confirm(source, sealed, timeout);
        return mirror.drain(epoch, sealed, timeout)
                .thenCompose(
                        drained ->
                                drained.equal()
                                        ? confirmed.thenApply(done -> drained)
                                        : CompletableFuture.completedFuture(drained));
    }

    private CompletableFuture<StackPosition> seal(
            Stack id, long epoch, boolean everyone, Duration timeout) {
        RegistryStack stack = requireNonNull(stacks.get(id), "no such stack");
        return collector.seal(id, stack.status().leaders().keySet(), epoch, everyone, timeout);
    }

    private static FenceOutcome outcome(long epoch, Drained drained) {
        SortedMap<String, Long> both = new TreeMap<>(drained.source().groups());
        both.putAll(drained.target().groups());
        return new FenceOutcome(
                epoch,
                true,
                !drained.digest().isEmpty(),
                drained.equal(),
                drained.equal() ? drained.digest() : "",
                new StackPosition(both),
                drained.problem());
    }

    private Duration left(long deadlineNanos) {
        return Duration.ofNanos(Math.max(1_000_000, deadlineNanos - clockwork.nanoTime()));
    }
}
