package dev.catamaran.server.write;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Carries a client's write to the stack that is the primary when it can be taken. A write that
 * meets a fence or an election is held, and goes on by itself on whichever stack is the primary
 * then; when the hold ends first it is refused as <em>retry</em>, and so is what was sent while
 * this process was halted. Only what certainly was not executed is tried again here; an unknown
 * outcome goes back to the client as it is.
 */
public final class WriteService {

    /**
     * Writes held at once; more are refused at once, so that a long election cannot fill memory.
     */
    static final int MAX_HELD = 10_000;

    /**
     * Writes that are repeated beyond the hold at once: each keeps a connection and its buffers.
     */
    static final int MAX_REPEATED = 256;

    /** Pause before a refused write is offered again when nothing else wakes it. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(40);

    /** A held write that is woken this long after its time was halted with the process. */
    private static final Duration OVERDUE = Duration.ofSeconds(1);

    private static final WriteResult HALTED =
            new WriteResult.NotNow(
                    "this member was halted, and its client may have written again meanwhile;"
                            + " nothing was written, retry");

    private final Map<Stack, RegistryStack> stacks;
    private final TransitionWatch watch;
    private final ScheduledExecutorService timer;
    private final Duration hold;
    private final Clockwork clockwork;
    private final PauseDetector pauses;
    private final Queue<Held> waiting = new ConcurrentLinkedQueue<>();
    private final Semaphore repeating = new Semaphore(MAX_REPEATED);
    private final AtomicInteger held = new AtomicInteger();

    /**
     * A write service; call {@link #start()} before the first write.
     *
     * @param stacks both stacks by id
     * @param watch what this member knows of the transition
     * @param timer wakes held writes; owned by the caller
     * @param hold longest time a write waits
     */
    public WriteService(
            Map<Stack, RegistryStack> stacks,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            Duration hold) {
        this(stacks, watch, timer, hold, Clockwork.MACHINE);
    }

    /** The same in a time of its own. */
    public WriteService(
            Map<Stack, RegistryStack> stacks,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            Duration hold,
            Clockwork clockwork) {
        this(stacks, watch, timer, hold, clockwork, new PauseDetector(clockwork::nanoTime));
    }

    WriteService(
            Map<Stack, RegistryStack> stacks,
            TransitionWatch watch,
            ScheduledExecutorService timer,
            Duration hold,
            Clockwork clockwork,
            PauseDetector pauses) {
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
        this.pauses = requireNonNull(pauses, "pauses is null");
        this.stacks = Map.copyOf(stacks);
        this.watch = requireNonNull(watch, "watch is null");
        this.timer = requireNonNull(timer, "timer is null");
        this.hold = requireNonNull(hold, "hold is null");
    }

    /** Starts to listen for moves of the transition, which release held writes, and for halts. */
    public void start() {
        pauses.start(timer);
        watch.onChange(view -> timer.execute(this::wakeAll));
    }

    /** The refusal for a write that may have been sent before this process was halted. */
    public Optional<WriteResult> refusalAfterHalt() {
        return pauses.mayBeOld() ? Optional.of(HALTED) : Optional.empty();
    }

    /** Number of writes that wait now. */
    public int heldCount() {
        return held.get();
    }

    /** Executes a client's write; the future never fails, every end is a {@link WriteResult}. */
    public CompletableFuture<WriteResult> write(RegistryCommand command) {
        if (command instanceof RegistryCommand.PutInstance put && put.record().ephemeral()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.Rejected(
                            "an ephemeral instance is a lease, and is kept in no stack"));
        }
        if (pauses.mayBeOld()) {
            return CompletableFuture.completedFuture(HALTED);
        }
        Held write = new Held(command, clockwork.nanoTime() + hold.toNanos());
        attempt(write);
        return write.result;
    }

    /**
     * Executes a write for a client that waits longer than the hold, and repeats it while it was
     * certainly not executed. No thread waits meanwhile.
     *
     * @param write calls {@link #write} or {@link #update}
     * @param patience no hold is begun that would end later than this from now
     */
    public CompletableFuture<WriteResult> repeated(
            Supplier<CompletableFuture<WriteResult>> write, Duration patience) {
        long lastStartNanos = clockwork.nanoTime() + patience.minus(hold).toNanos();
        return write.get()
                .thenCompose(
                        result ->
                                mayRepeat(result, lastStartNanos) && repeating.tryAcquire()
                                        ? repeat(write, result, lastStartNanos)
                                                .whenComplete((end, failure) -> repeating.release())
                                        : CompletableFuture.completedFuture(result));
    }

    private CompletableFuture<WriteResult> repeat(
            Supplier<CompletableFuture<WriteResult>> write, WriteResult last, long lastStartNanos) {
        CompletableFuture<WriteResult> paused = new CompletableFuture<>();
        timer.schedule(() -> paused.complete(last), RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
        return paused.thenCompose(
                refusal ->
                        mayRepeat(refusal, lastStartNanos)
                                ? write.get()
                                        .thenCompose(
                                                result ->
                                                        mayRepeat(result, lastStartNanos)
                                                                ? repeat(
                                                                        write,
                                                                        result,
                                                                        lastStartNanos)
                                                                : CompletableFuture.completedFuture(
                                                                        result))
                                : CompletableFuture.completedFuture(refusal));
    }

    private boolean mayRepeat(WriteResult result, long lastStartNanos) {
        return result instanceof WriteResult.NotNow
                && !result.equals(HALTED)
                && clockwork.nanoTime() - lastStartNanos < 0;
    }

    /**
     * Executes a change of an instance. Operators of real servers may have set something for it; a
     * registration leaves what it does not say anew as they set it, a change replaces all of it.
     */
    public CompletableFuture<WriteResult> update(InstanceRecord instance) {
        return write(new RegistryCommand.PutInstance(instance))
                .thenCompose(
                        written ->
                                written instanceof WriteResult.Done
                                        ? uncover(instance)
                                        : CompletableFuture.completedFuture(written));
    }

    private CompletableFuture<WriteResult> uncover(InstanceRecord instance) {
        TransitionView view = watch.view();
        if (view.upgrade().readable() != Stack.JRAFT) {
            return CompletableFuture.completedFuture(new WriteResult.Done());
        }
        WriteOrigin origin = new WriteOrigin(WriteOrigin.Kind.CLIENT, view.upgrade().epoch());
        return requireNonNull(stacks.get(Stack.JRAFT), "no such stack")
                .uncover(instance, origin)
                .thenApply(
                        ended ->
                                ended instanceof WriteResult.NotNow notNow
                                        ? new WriteResult.Unknown(
                                                "written, but what was set for it before still"
                                                        + " hides it: "
                                                        + notNow.because())
                                        : ended);
    }

    private void attempt(Held write) {
        if (clockwork.nanoTime() - write.deadlineNanos > OVERDUE.toNanos()) {
            write.result.complete(HALTED);
            return;
        }
        Route route = WriteRouter.route(watch.view());
        if (route instanceof Route.Hold wait) {
            park(write, wait.because());
            return;
        }
        Route.To to = (Route.To) route;
        WriteOrigin origin = new WriteOrigin(WriteOrigin.Kind.CLIENT, to.epoch());
        requireNonNull(stacks.get(to.stack()), "no such stack")
                .submit(write.command, origin)
                .whenComplete(
                        (result, failure) -> {
                            if (failure != null) {
                                write.result.complete(
                                        new WriteResult.Unknown(String.valueOf(failure)));
                            } else if (result instanceof WriteResult.NotNow notNow) {
                                park(write, notNow.because());
                            } else {
                                write.result.complete(result);
                            }
                        });
    }

    /** Waits for a move of the transition or a short pause, whichever is first. */
    private void park(Held write, String because) {
        long leftNanos = write.deadlineNanos - clockwork.nanoTime();
        if (leftNanos <= 0) {
            write.result.complete(new WriteResult.NotNow(because + "; nothing was written, retry"));
            return;
        }
        if (held.incrementAndGet() > MAX_HELD) {
            held.decrementAndGet();
            write.result.complete(
                    new WriteResult.NotNow(
                            because + "; " + MAX_HELD + " writes already wait, retry later"));
            return;
        }
        write.parked.set(true);
        waiting.add(write);
        timer.schedule(
                () -> wake(write),
                Math.min(leftNanos, RETRY_PAUSE.toNanos()),
                TimeUnit.NANOSECONDS);
    }

    /** Wakes those that wait now; one that must wait again is not met again in this round. */
    private void wakeAll() {
        List<Held> now = new ArrayList<>();
        for (Held write = waiting.poll(); write != null; write = waiting.poll()) {
            now.add(write);
        }
        now.forEach(this::wake);
    }

    /** A parked write is woken by whoever comes first; the other finds it unparked. */
    private void wake(Held write) {
        if (write.parked.compareAndSet(true, false)) {
            waiting.remove(write);
            held.decrementAndGet();
            attempt(write);
        }
    }

    private static final class Held {
        private final RegistryCommand command;
        private final long deadlineNanos;
        private final AtomicBoolean parked = new AtomicBoolean();
        private final CompletableFuture<WriteResult> result = new CompletableFuture<>();

        private Held(RegistryCommand command, long deadlineNanos) {
            this.command = command;
            this.deadlineNanos = deadlineNanos;
        }
    }
}
