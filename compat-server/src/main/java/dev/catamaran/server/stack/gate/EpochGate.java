package dev.catamaran.server.stack.gate;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits writes at the leader of a replicated group. A write is checked and proposed under one
 * lock, so the log is ordered by the epochs in which writes were admitted: a late write of the
 * mirror can never follow a client's write of a later epoch.
 */
public final class EpochGate {

    /** Shorter than the 5 s a forwarding member waits, so that its client gets a true answer. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    /** More writes than this at once on one leader are refused: each holds its payload. */
    static final int MAX_IN_FLIGHT = 8_192;

    private final Stack stack;
    private final Led group;
    private final TransitionWatch watch;
    private final Clockwork clockwork;

    private final Set<Taken> inFlight = new HashSet<>();
    private final TermFence terms = new TermFence();
    private long sealedBelow;
    private @Nullable Confirmation confirmation;

    /** A group as the member sees it that may lead it. */
    public interface Led {

        /** What the group is called. */
        String name();

        /** The term in which this member leads now; empty when it does not. */
        Optional<Long> leaderTerm();

        /**
         * Completes with the index that was committed when a majority last confirmed the leader,
         * after this member's copy has come that far; fails when there is no majority in time.
         */
        CompletableFuture<Long> readIndex(Duration timeout);
    }

    /** A write on its way; each is itself. */
    private static final class Taken {
        private final CompletableFuture<WriteResult> ended = new CompletableFuture<>();
    }

    private record Confirmation(long term, CompletableFuture<TransitionView> view) {}

    /**
     * A gatekeeper.
     *
     * @param stack the stack that the group is of
     * @param group what is written to
     * @param watch what this member knows of the transition
     * @param clockwork ends waits
     */
    public EpochGate(Stack stack, Led group, TransitionWatch watch, Clockwork clockwork) {
        this.stack = requireNonNull(stack, "stack is null");
        this.group = requireNonNull(group, "group is null");
        this.watch = requireNonNull(watch, "watch is null");
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
    }

    /**
     * Has a write done once the epoch is confirmed for this leadership, and counts it as in flight
     * until it has ended; never fails.
     *
     * @param term the term in which this member leads
     * @param work proposes by {@link #pass}
     */
    public CompletableFuture<WriteResult> admit(
            long term, Supplier<CompletableFuture<WriteResult>> work) {
        Taken write = new Taken();
        if (!enter(write)) {
            return done(new WriteResult.NotNow("the leader of " + group.name() + " is busy"));
        }
        confirmed(term)
                .handle((view, error) -> error == null ? "" : String.valueOf(error.getMessage()))
                .thenCompose(
                        error ->
                                error.isEmpty()
                                        ? work.get()
                                        : done(
                                                new WriteResult.NotNow(
                                                        "the epoch is not confirmed: " + error)))
                .whenComplete((result, error) -> leave(write, result, error));
        return write.ended;
    }

    /**
     * Runs {@code propose} if the write may be taken now.
     *
     * @param origin who sent it; empty for a real peer
     * @return why not; empty if it was proposed
     */
    public synchronized Optional<String> pass(Optional<WriteOrigin> origin, Runnable propose) {
        TransitionView view = watch.view();
        WriteOrigin sender =
                origin.orElseGet(
                        () -> new WriteOrigin(WriteOrigin.Kind.CLIENT, view.upgrade().epoch()));
        Optional<String> refusal =
                GateRules.refusal(stack, view, sender, sealedBelow)
                        .or(() -> terms.refusal(sender, watch.term()));
        if (refusal.isEmpty()) {
            clockwork.reach(Failpoint.WRITE_PROPOSING);
            propose.run();
            clockwork.reach(Failpoint.WRITE_PROPOSED);
        }
        return refusal;
    }

    /** Asks the transition group once in each leadership; a failure is asked again next time. */
    private synchronized CompletableFuture<TransitionView> confirmed(long term) {
        Confirmation last = confirmation;
        if (last != null && last.term() == term && !last.view().isCompletedExceptionally()) {
            return last.view();
        }
        CompletableFuture<TransitionView> asked = ask();
        confirmation = new Confirmation(term, asked);
        return asked;
    }

    private CompletableFuture<TransitionView> ask() {
        try {
            return watch.confirm(CONFIRM_TIMEOUT);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized boolean enter(Taken write) {
        return inFlight.size() < MAX_IN_FLIGHT && inFlight.add(write);
    }

    private void leave(Taken write, @Nullable WriteResult result, @Nullable Throwable error) {
        clockwork.reach(Failpoint.WRITE_ENDED);
        synchronized (this) {
            inFlight.remove(write);
        }
        write.ended.complete(
                result == null ? new WriteResult.Unknown("the leader failed: " + error) : result);
    }

    /**
     * Takes no write of an epoch below {@code epoch} any more, waits until no write is in flight,
     * and confirms that this member still leads.
     *
     * @return the position reached; empty when this member does not lead
     */
    public CompletableFuture<Optional<Long>> seal(long epoch, Duration timeout) {
        CompletableFuture<Void> drained;
        synchronized (this) {
            sealedBelow = Math.max(sealedBelow, epoch);
            drained =
                    CompletableFuture.allOf(
                            inFlight.stream()
                                    .map(write -> write.ended)
                                    .toArray(CompletableFuture[]::new));
        }
        clockwork.reach(Failpoint.GATE_SHUT);
        Optional<Long> term = group.leaderTerm();
        if (term.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return clockwork
                .within(drained, timeout)
                .thenCompose(
                        nothing -> {
                            clockwork.reach(Failpoint.GATE_EMPTY);
                            return group.readIndex(timeout);
                        })
                .thenApply(
                        index -> {
                            clockwork.reach(Failpoint.GATE_CONFIRMED);
                            return group.leaderTerm().equals(term)
                                    ? Optional.of(index)
                                    : Optional.empty();
                        });
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }
}
