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
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits writes at the leader of a replicated group, in either stack. A write is checked and
 * proposed in one atomic step, so the log is ordered by the epochs in which writes were admitted: a
 * late write of the mirror can never follow a client's write of a later epoch.
 *
 * <p>A new leader may have missed a phase change, so it first has the transition group confirm the
 * epoch. The stacks differ in what happens to writes meanwhile:
 *
 * <ul>
 *   <li>JRaft holds them: {@link #admit}, then {@link #pass}, from any thread.
 *   <li>The legacy raft refuses them: {@link #confirmAhead} when it starts to lead, then {@link
 *       #refusal} for each write of a batch and {@link #propose} for the batch. These calls and
 *       {@link #seal} must come from one thread, which makes check and proposal atomic.
 * </ul>
 */
public final class EpochGate {

    /** Shorter than the 5 s a forwarding member waits, so that its client gets a true answer. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The first attempt of {@link #confirmAhead} is short: in a new cluster its timeout leads to
     * the answer that nothing was ever decided, and clients wait only {@code catamaran.write.hold}.
     */
    private static final Duration FIRST_ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(300);

    private static final Logger LOG = LoggerFactory.getLogger(EpochGate.class);

    /** More writes than this at once on one leader are refused: each holds its payload. */
    static final int MAX_IN_FLIGHT = 8_192;

    private final Stack stack;
    private final Led group;
    private final TransitionWatch watch;
    private final Clockwork clockwork;

    private final Set<InFlight<?>> inFlight = new HashSet<>();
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

        /**
         * Whether the transition group has no majority without this member right now. No phase
         * change can then have been missed, and {@link #refusal} needs no confirmed epoch.
         */
        default boolean isInEveryTransitionMajority() {
            return false;
        }
    }

    /** An in-flight write, compared by identity. */
    private static final class InFlight<T> {
        private final CompletableFuture<T> ended = new CompletableFuture<>();
    }

    private record Confirmation(long term, CompletableFuture<TransitionView> view) {}

    /**
     * Creates the gate of one group.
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
        InFlight<WriteResult> write = new InFlight<>();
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
                .exceptionally(error -> new WriteResult.Unknown("the leader failed: " + error))
                .thenAccept(
                        result -> {
                            leave(write);
                            write.ended.complete(result);
                        });
        return write.ended;
    }

    /**
     * Runs {@code propose} if the write may be taken now.
     *
     * @param origin who sent it; empty for a real peer
     * @return why not; empty if it was proposed
     */
    public synchronized Optional<String> pass(Optional<WriteOrigin> origin, Runnable propose) {
        Optional<String> refusal = check(origin);
        if (refusal.isEmpty()) {
            clockwork.reach(Failpoint.WRITE_PROPOSING);
            propose.run();
            clockwork.reach(Failpoint.WRITE_PROPOSED);
        }
        return refusal;
    }

    /**
     * Has the epoch confirmed for a new leadership before any write asks for it, and retries for as
     * long as that leadership lasts.
     *
     * @param thread runs the retries
     */
    public void confirmAhead(long term, Executor thread) {
        attempt(term, thread, FIRST_ATTEMPT_TIMEOUT);
    }

    private void attempt(long term, Executor thread, Duration timeout) {
        String name = group.name();
        ask(term, timeout)
                .whenComplete(
                        (view, failure) -> {
                            if (failure == null) {
                                LOG.info(
                                        "{}-leader-confirmed leadership={} epoch={}",
                                        name,
                                        term,
                                        view.upgrade().epoch());
                            } else {
                                LOG.debug(
                                        "{}-leader-unconfirmed leadership={}", name, term, failure);
                                retryLater(term, thread);
                            }
                        });
    }

    private void retryLater(long term, Executor thread) {
        Runnable retry =
                () -> {
                    if (group.leaderTerm().equals(Optional.of(term))) {
                        attempt(term, thread, RETRY_TIMEOUT);
                    }
                };
        // a future that nobody completes times out after the pause, on the injected clock
        clockwork
                .within(new CompletableFuture<>(), RETRY_PAUSE)
                .whenComplete((never, timedOut) -> thread.execute(retry));
    }

    /**
     * Checks a write without waiting for the epoch to be confirmed.
     *
     * @param term the term in which this member leads
     * @param origin who sent the write; empty for a Nacos server
     * @return why the write is refused; empty if it may be proposed
     */
    public synchronized Optional<String> refusal(long term, Optional<WriteOrigin> origin) {
        return isConfirmed(term) || group.isInEveryTransitionMajority()
                ? check(origin)
                : Optional.of("the leader has not confirmed the epoch since it was elected");
    }

    /**
     * Proposes writes that {@link #refusal} has just let through, and counts them as in flight
     * until their outcome is known.
     */
    public <T> CompletableFuture<T> propose(Supplier<CompletableFuture<T>> proposal) {
        clockwork.reach(Failpoint.WRITE_PROPOSING);
        CompletableFuture<T> outcome = proposal.get();
        InFlight<T> write = new InFlight<>();
        synchronized (this) {
            inFlight.add(write);
        }
        clockwork.reach(Failpoint.WRITE_PROPOSED);
        outcome.whenComplete(
                (result, error) -> {
                    leave(write);
                    if (error == null) {
                        write.ended.complete(result);
                    } else {
                        write.ended.completeExceptionally(error);
                    }
                });
        return write.ended;
    }

    /** A write without an origin counts as a client's write of the current epoch. */
    private Optional<String> check(Optional<WriteOrigin> origin) {
        TransitionView view = watch.view();
        WriteOrigin sender =
                origin.orElseGet(
                        () -> new WriteOrigin(WriteOrigin.Kind.CLIENT, view.upgrade().epoch()));
        return GateRules.refusal(stack, view, sender, sealedBelow)
                .or(() -> terms.refusal(sender, watch.term()));
    }

    private boolean isConfirmed(long term) {
        Confirmation last = confirmation;
        return last != null
                && last.term() == term
                && last.view().isDone()
                && !last.view().isCompletedExceptionally();
    }

    /** Asks the transition group once in each leadership; a failure is asked again next time. */
    private synchronized CompletableFuture<TransitionView> confirmed(long term) {
        Confirmation last = confirmation;
        if (last != null && last.term() == term && !last.view().isCompletedExceptionally()) {
            return last.view();
        }
        return ask(term, CONFIRM_TIMEOUT);
    }

    private synchronized CompletableFuture<TransitionView> ask(long term, Duration timeout) {
        CompletableFuture<TransitionView> asked;
        try {
            asked = watch.confirm(timeout);
        } catch (RuntimeException e) {
            asked = CompletableFuture.failedFuture(e);
        }
        confirmation = new Confirmation(term, asked);
        return asked;
    }

    private synchronized boolean enter(InFlight<?> write) {
        return inFlight.size() < MAX_IN_FLIGHT && inFlight.add(write);
    }

    private void leave(InFlight<?> write) {
        clockwork.reach(Failpoint.WRITE_ENDED);
        synchronized (this) {
            inFlight.remove(write);
        }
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
