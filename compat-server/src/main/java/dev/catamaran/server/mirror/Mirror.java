package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.Checkpoint;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
    private static final Duration BARRIER = Duration.ofSeconds(3);
    private static final Duration COPY = Duration.ofSeconds(10);

    /** Services looked at in one turn; bounds the time until a drain is served. */
    private static final int BATCH = 256;

    private final Map<Stack, RegistryStack> stacks;

    private final MirrorSettings settings;
    private final Clockwork clockwork;
    private final Waits waits;
    private final ScheduledExecutorService thread;
    private final DirtyServices dirty = new DirtyServices();
    private final Balance balance = new Balance();

    private volatile Optional<Assignment> assignment = Optional.empty();
    private volatile MirrorStatus status = MirrorStatus.IDLE;
    private volatile PassReport lastPass = PassReport.NONE;

    /** Touched by the thread only. */
    private Progress progress;

    private Quarantine quarantine;

    /**
     * A mirror; call {@link #start()} before the first assignment.
     *
     * @param stacks both stacks by id
     */
    public Mirror(Map<Stack, RegistryStack> stacks, MirrorSettings settings, Clockwork clockwork) {
        this.stacks = Map.copyOf(stacks);
        this.quarantine = new Quarantine(settings.limits());
        this.settings = settings;
        this.clockwork = requireNonNull(clockwork, "clockwork is null");
        this.waits = new Waits(clockwork);
        this.thread = clockwork.thread("mirror");
        this.progress = Progress.none(clockwork.nanoTime());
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

    /** Runs {@code task} on the thread that copies, between two turns. */
    void betweenTurns(Runnable task) {
        thread.execute(task);
    }

    /** Copies a batch of what lingers now; completes when that has ended, however it did. */
    public CompletableFuture<Void> catchUp() {
        return CompletableFuture.runAsync(dirty::hurry, thread)
                .thenRunAsync(this::turnSafely, thread);
    }

    /** Lets the mass delete that is held back pass, once. */
    public void confirmDeletes() {
        int shown = status.quarantined();
        thread.execute(() -> quarantine.confirm(Math.min(shown, progress.quarantined)));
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
            thread.execute(() -> progress.assignment.ifPresent(this::publish));
        }
    }

    private void turn() throws InterruptedException {
        Optional<Assignment> now = assignment;
        adopt(now);
        if (now.isEmpty()) {
            status = MirrorStatus.IDLE;
            return;
        }
        long nowNanos = clockwork.nanoTime();
        if (now.get().fenced() || nowNanos - progress.pauseUntilNanos < 0) {
            publish(now.get());
            return;
        }
        boolean whole = stacks.values().stream().allMatch(RegistryStack::complete);
        if (quarantine.isConfirmed() || progress.wantsPass(nowNanos, settings, whole)) {
            fullPass(now.get());
        } else {
            tail(now.get());
        }
        publish(now.get());
    }

    /** A new source starts from nothing; a new epoch of the same source goes on. */
    private void adopt(Optional<Assignment> now) {
        if (now.equals(progress.assignment)) {
            return;
        }
        Optional<Stack> from = now.map(Assignment::from);
        boolean sameWork =
                from.isPresent()
                        && from.equals(progress.assignment.map(Assignment::from))
                        && now.map(Assignment::term)
                                .equals(progress.assignment.map(Assignment::term));
        if (!sameWork) {
            quarantine = new Quarantine(settings.limits());
            dirty.clear();
            lastPass = PassReport.NONE;
            progress = Progress.none(clockwork.nanoTime());
        }
        progress.assignment = now;
        progress.moved = true;
        clockwork.reach(Failpoint.MIRROR_ASSIGNED);
        LOG.info("mirror assignment={}", now.map(Assignment::toString).orElse("none"));
    }

    private void tail(Assignment now) throws InterruptedException {
        if (quarantine.isNear(stack(now.from()), stack(now.to()))) {
            dirty.hurry();
        }
        Duration linger = settings.lingerAfter(progress.lastBatch);
        Map<ServiceKey, Long> taken = dirty.takeDue(BATCH, linger, clockwork.nanoTime());
        if (taken.isEmpty()) {
            return;
        }
        clockwork.reach(Failpoint.TAIL_TAKEN);
        try {
            // what was copied before must be seen here, or its removal would be missed
            waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
        } catch (Waits.NotInTime late) {
            taken.forEach(dirty::putBack);
            pause("copy-waits", late.getMessage());
            return;
        }
        clockwork.reach(Failpoint.TAIL_TARGET_REACHED);
        Tail tail = quarantine.tail(taken.keySet(), stack(now.from()), stack(now.to()));
        progress.partial |= !tail.whole();
        progress.lastBatch = quarantine.isNear(tail) ? 0 : tail.commands().size();
        if (tail.tooMany()) {
            // the full pass weighs it against everything and holds it back if it must
            taken.forEach(dirty::putBack);
            progress.complete = false;
            return;
        }
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copier.copy(tail.commands());
        clockwork.reach(Failpoint.TAIL_COPIED);
        settle(copier, taken);
    }

    /**
     * Copies what the source said has changed, so that the full pass which comes next weighs only
     * what is missing without anybody having removed it. False if some of it could not be copied.
     */
    private boolean copyChanged(Assignment now) throws InterruptedException {
        Map<ServiceKey, Long> taken = dirty.take(Integer.MAX_VALUE);
        Tail tail = quarantine.tail(taken.keySet(), stack(now.from()), stack(now.to()));
        if (tail.tooMany()) {
            return true;
        }
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copier.copy(tail.commands());
        settle(copier, taken);
        return copier.whole();
    }

    private void settle(Copier copier, Map<ServiceKey, Long> taken) {
        progress.copied += copier.copied();
        if (copier.late()) {
            taken.forEach(dirty::putBack);
        } else {
            long nowNanos = clockwork.nanoTime();
            copier.failed().forEach(key -> dirty.putBack(key, taken.getOrDefault(key, nowNanos)));
            copier.left().stream()
                    .filter(taken::containsKey)
                    .forEach(key -> dirty.putBack(key, taken.get(key)));
        }
        if (copier.late() || !copier.failed().isEmpty()) {
            progress.failed += Math.max(1, copier.failed().size());
            pause("copy-failed", copier.problem());
        }
    }

    private void fullPass(Assignment now) throws InterruptedException {

        clockwork.reach(Failpoint.PASS_BEGUN);
        progress.passing = progress.passing.or(() -> Optional.of(clockwork.nanoTime()));
        StackPosition from;
        try {
            from = waits.get(stack(now.from()).barrier(BARRIER), BARRIER);
            clockwork.reach(Failpoint.PASS_SOURCE_REACHED);
            waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
            clockwork.reach(Failpoint.PASS_TARGET_REACHED);
            if (!copyChanged(now)) {
                return;
            }
            clockwork.reach(Failpoint.PASS_CHANGES_COPIED);
            waits.get(stack(now.to()).barrier(BARRIER), BARRIER);
        } catch (Waits.NotInTime late) {
            pause("full-pass-waits", late.getMessage());
            return;
        }
        long startedNanos = clockwork.nanoTime();
        Map<ServiceKey, Long> taken = dirty.take(Integer.MAX_VALUE);
        RegistryStack.Copy source = stack(now.from()).copy();
        RegistryStack.Copy target = stack(now.to()).copy();
        ReconcilePlan<RegistryCommand> plan = quarantine.pass(source, target);
        clockwork.reach(Failpoint.PASS_PLANNED);
        Copier copier = new Copier(stack(now.to()), now, COPY, waits);
        copier.copy(plan.commands());
        copier.copy(SwitchCopy.missing(stack(now.from()), stack(now.to())));
        clockwork.reach(Failpoint.PASS_COPIED);
        settle(copier, taken);
        if (copier.late() || !copier.failed().isEmpty()) {
            return;
        }
        if (plan.more() || !copier.left().isEmpty()) {
            // the rest comes in the next turns, between which a drain may be served
            progress.complete = false;
            LOG.info(
                    "full-pass-part from={} epoch={} commands={}",
                    now.from(),
                    now.epoch(),
                    copier.copied());
            return;
        }
        quarantine.passed();
        progress.partial = !source.complete() || !target.complete();
        progress.findings = Unbalanced.findings(stack(now.from()), source.table());
        Checkpoint reached =
                new Checkpoint(now.epoch(), from.groups(), source.table().digest().hex());
        lastPass = progress.passed(plan, reached, clockwork.nanoTime(), clockwork.wallMs());
        clockwork.reach(Failpoint.PASS_ENDED);
        progress.tell(now, plan, clockwork.nanoTime() - startedNanos);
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
                        settings.limits(),
                        now.get(),
                        deadlineNanos,
                        waits);
        Drained drained = drain.run(sealed, dirty, quarantine);
        if (drained.equal()) {
            dirty.clear();
        }
        return drained;
    }

    private void publish(Assignment now) {
        long nowNanos = clockwork.nanoTime();
        Balance.Look look =
                balance.look(
                        stack(Stack.LEGACY).table().digest(),
                        stack(Stack.JRAFT).table().digest(),
                        nowNanos);
        // the dirty ones are asked after the tables: a change is announced once it is in them
        status =
                progress.status(
                        now,
                        look,
                        new Progress.Waiting(dirty.size(), dirty.oldestMs(nowNanos)),
                        stack(now.from()).complete());
    }

    private void pause(String what, String because) {
        progress.pause(what, because, clockwork.nanoTime());
    }

    private RegistryStack stack(Stack id) {
        return requireNonNull(stacks.get(id), "no such stack");
    }
}
