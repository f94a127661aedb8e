package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the primary into the other stack. Runs on the leader of the transition group only, under
 * the epoch it was assigned. It compares states, never replays operations: for each service that
 * changed, what the target lacks is submitted, so copying twice does no harm and a missed change is
 * found by the next full pass. All copying happens on one thread.
 *
 * <p>It deletes only once the source has been read behind a barrier (it is then complete for the
 * assignment). What the source said was removed is removed; what is merely missing there is weighed
 * by a full pass, which holds back a mass delete until a person confirms it.
 */
public final class Mirror implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);

    private static final int TURNS_PER_LINGER = 4;
    private static final Duration SHORTEST_TURN = Duration.ofMillis(10);

    private final Map<Stack, RegistryStack> stacks;
    private final MirrorSettings settings;
    private final Clockwork clockwork;
    private final BooleanSupplier quarantineOpen;
    private final Waits waits;
    private final ScheduledExecutorService thread;
    private final DirtyServices dirty = new DirtyServices();
    private final Balance balance = new Balance();

    private volatile Optional<Assignment> assignment = Optional.empty();
    private volatile MirrorStatus status = MirrorStatus.IDLE;
    private volatile PassReport lastPass = PassReport.NONE;
    private volatile OptionalInt heldBack = OptionalInt.empty();

    /** Touched by the thread only. */
    private Turns turns;

    /**
     * A mirror; call {@link #start()} before the first assignment.
     *
     * @param stacks both stacks by id
     * @param quarantineOpen whether the cluster has on record that a mirror holds deletions back
     */
    public Mirror(
            Map<Stack, RegistryStack> stacks,
            MirrorSettings settings,
            Clockwork clockwork,
            BooleanSupplier quarantineOpen) {
        this.quarantineOpen = quarantineOpen;
        this.stacks = Map.copyOf(stacks);
        this.settings = settings;
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
        this.waits = new Waits(clockwork);
        this.thread = clockwork.thread("mirror");
        this.turns =
                new Turns(
                        this.stacks,
                        settings,
                        clockwork,
                        dirty,
                        new Quarantine(settings.limits(), 0, false));
    }

    /** The same where no quarantine is put on record. */
    public Mirror(Map<Stack, RegistryStack> stacks, MirrorSettings settings, Clockwork clockwork) {
        this(stacks, settings, clockwork, () -> false);
    }

    /** Listens to both stacks and starts to take turns. */
    public void start() {
        stacks.forEach((id, stack) -> stack.onChange(key -> changed(id, key)));
        long turnMs =
                Math.max(SHORTEST_TURN.toMillis(), settings.linger().toMillis() / TURNS_PER_LINGER);
        thread.scheduleWithFixedDelay(this::turnSafely, turnMs, turnMs, TimeUnit.MILLISECONDS);
    }

    /** Gives the mirror its work; the same assignment again changes nothing. */
    public void assign(Optional<Assignment> next) {
        assignment = requireNonNull(next, "next is null");
    }

    public MirrorStatus status() {
        return status;
    }

    /** Records that the target does not hold yet as the source does; see {@link Balance#apart}. */
    public long lagRecords() {
        return status.lagServices() == 0
                ? 0
                : Math.max(
                        1, Balance.apart(stack(Stack.LEGACY).table(), stack(Stack.JRAFT).table()));
    }

    /** Records in quarantine, also before the pass that found them has ended; empty if unknown. */
    public OptionalInt heldBack() {
        return heldBack;
    }

    /**
     * Why a mirror that began now would hold removals back, as those of records that an earlier
     * attempt has left in the target; empty if it would not. Goes by this member's copies.
     */
    public Optional<String> wouldHoldBack(Stack from, Stack to) {
        RegistryStack.Copy source = stack(from).copy();
        ReconcilePlan<RegistryCommand> plan =
                quarantine(source.loads()).weigh(source, stack(to).copy());
        return plan.held() > 0 ? Optional.of(plan.because()) : Optional.empty();
    }

    /** The last full pass that ended under the assignment of now. */
    public PassReport lastPass() {
        return lastPass;
    }

    Optional<Assignment> assignment() {
        return assignment;
    }

    Waits waits() {
        return waits;
    }

    /** Runs {@code task} on the thread that copies, between two turns; it may write the target. */
    void betweenTurns(Runnable task) {
        thread.execute(
                () -> {
                    turns.copied.forget();
                    task.run();
                });
    }

    /** Copies a batch of what lingers now; completes when that has ended, however it did. */
    public CompletableFuture<Void> catchUp() {
        return CompletableFuture.runAsync(dirty::hurry, thread)
                .thenRunAsync(this::turnSafely, thread);
    }

    /**
     * Whether commands would remove what is held back, or may be soon; for the thread that copies.
     */
    boolean holdsBack(List<RegistryCommand> commands, RegistryStack source) {
        boolean reloaded = turns.quarantine.isReloaded(source.copy());
        return commands.stream().anyMatch(reloaded ? Tail::deletes : turns.quarantine::holds);
    }

    /** Lets the mass delete that is held back pass, once, unless it is more than was shown. */
    public void confirmDeletes(int shown) {
        thread.execute(() -> turns.quarantine.confirm(Math.min(shown, turns.progress.quarantined)));
    }

    /**
     * Copies everything up to {@code sealed} and compares both stacks behind barriers.
     *
     * @param epoch epoch of the fence; must be the assignment's
     * @param sealed positions of the source at which nothing more can be written to it
     * @return how it ended; never fails
     */
    public CompletableFuture<Drained> drain(long epoch, StackPosition sealed, Duration timeout) {
        CompletableFuture<Drained> answer = new CompletableFuture<>();
        long deadlineNanos = clockwork.nanoTime() + timeout.toNanos();
        thread.execute(
                () -> {
                    try {
                        answer.complete(drainNow(epoch, sealed, deadlineNanos));
                    } catch (RuntimeException broken) {
                        answer.complete(Drained.not(sealed, broken.toString()));
                        throw broken;
                    }
                });
        return answer;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void changed(Stack stack, ServiceKey key) {
        Optional<Assignment> now = assignment;
        if (now.isPresent() && now.get().from() == stack) {
            dirty.add(key, clockwork.nanoTime());
        }
    }

    private void turnSafely() {
        try {
            turn();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException broken) {
            LOG.error("mirror-turn-failed because=\"{}\"", broken.toString(), broken);
            // as a task of its own: if it threw here, no turn would ever follow
            thread.execute(() -> turns.progress.assignment.ifPresent(this::publish));
        }
    }

    private void turn() throws InterruptedException {
        Optional<Assignment> now = assignment;
        adopt(now);
        if (now.isEmpty()) {
            status = MirrorStatus.IDLE;
            return;
        }
        turns.take(now.get());
        publish(now.get());
    }

    /** A new source starts from nothing; a new epoch of the same source goes on. */
    private void adopt(Optional<Assignment> now) {
        if (now.equals(turns.progress.assignment)) {
            return;
        }
        Optional<Stack> from = now.map(Assignment::from);
        boolean sameWork =
                from.isPresent()
                        && from.equals(turns.progress.assignment.map(Assignment::from))
                        && now.map(Assignment::term)
                                .equals(turns.progress.assignment.map(Assignment::term));
        if (!sameWork) {
            long loads = from.map(id -> stack(id).copy().loads()).orElse(0L);
            turns = new Turns(stacks, settings, clockwork, dirty, quarantine(loads));
            dirty.clear();
            lastPass = PassReport.NONE;
            heldBack = OptionalInt.empty();
        }
        turns.progress.assignment = now;
        turns.progress.moved = true;
        clockwork.reach(Failpoint.MIRROR_ASSIGNED);
        LOG.info("mirror assignment={}", now.map(Assignment::toString).orElse("none"));
    }

    private Quarantine quarantine(long loads) {
        return new Quarantine(settings.limits(), loads, quarantineOpen.getAsBoolean());
    }

    private Drained drainNow(long epoch, StackPosition sealed, long deadlineNanos) {
        Optional<Assignment> now = assignment;
        adopt(now);
        if (now.isEmpty() || now.get().epoch() != epoch) {
            return Drained.not(sealed, "the mirror is not assigned to epoch " + epoch);
        }
        Drain drain =
                new Drain(
                        stack(now.get().from()),
                        stack(now.get().to()),
                        now.get(),
                        deadlineNanos,
                        waits);
        Drained drained = drain.run(sealed, dirty, turns.quarantine);
        if (drained.equal()) {
            dirty.clear();
        }
        return drained;
    }

    private void publish(Assignment now) {
        lastPass = turns.progress.lastPass;
        heldBack = turns.quarantine.size();
        long nowNanos = clockwork.nanoTime();
        Balance.Look look =
                balance.look(
                        stack(Stack.LEGACY).table().digest(),
                        stack(Stack.JRAFT).table().digest(),
                        nowNanos);
        // the dirty ones are asked after the tables: a change is announced once it is in them
        status =
                turns.progress.status(
                        now,
                        look,
                        new Progress.Waiting(dirty.size(), dirty.oldestMs(nowNanos)),
                        stack(now.from()).complete());
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
