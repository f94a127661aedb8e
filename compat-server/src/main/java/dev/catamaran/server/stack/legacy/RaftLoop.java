package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.legacyraft.store.LegacyStore;
import dev.catamaran.legacyraft.wire.PeerForm;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread round the core: it alone steps, saves, and keeps who waits for what. All methods
 * but {@link #run}, {@link #post}, {@link #ask} and {@link #state} belong to that thread.
 */
final class RaftLoop {

    private static final Logger LOG = LoggerFactory.getLogger(RaftLoop.class);

    /** Pause before a store that failed is opened again. */
    private static final long REOPEN_MS = 5_000;

    /** Longest a member's message waits for its answer here. */
    private static final long REPLY_MS = 8_000;

    /** Longest wait for the loop to end what is queued. */
    private static final long CLOSE_MS = 5_000;

    /** Effects that are carried out together, at least, while commands wait. */
    private static final int MAX_TOGETHER = 1_000;

    /** What the loop leaves to others. Called on the loop's thread; must not block. */
    interface Outside {
        /** A message, a fetch, a change of the copy, a leadership that is ready. */
        void perform(Effect effect);

        /** The store was read: the copy is to be made anew. */
        void opened(MemberState state);

        /** Every effect that led to this state has been performed. */
        void performed(MemberState state);
    }

    private volatile LegacySettings settings;
    private volatile Optional<String> heldBack = Optional.empty();
    private final LegacyStore store;
    private final Outside outside;
    private final ScheduledExecutorService thread;
    private final PendingRequests calls = new PendingRequests();
    private final PositionWaiters waiters = new PositionWaiters();
    private final EffectQueue effects;
    private final Deque<Runnable> last = new ArrayDeque<>();
    private final LongAdder failedBeats = new LongAdder();
    private final LongAdder failedSaves = new LongAdder();
    private boolean lastScheduled;

    /** What is durable; others see no more than that. */
    private volatile Optional<MemberState> state = Optional.empty();

    private Optional<MemberState> current = Optional.empty();
    private volatile String stopped = "it was not started";
    private volatile boolean beginsAnew;
    private boolean carryOutScheduled;
    private long epoch;
    private long lastTickNanos;

    RaftLoop(LegacySettings settings, LegacyStore store, Outside outside) {
        this.settings = settings;
        this.store = store;
        this.outside = outside;
        this.effects = new EffectQueue(store);
        this.thread =
                Executors.newSingleThreadScheduledExecutor(
                        task -> {
                            Thread made = new Thread(task, "legacy-raft");
                            made.setDaemon(true);
                            return made;
                        });
    }

    /** Opens the store and starts the clock; throws what the store throws. */
    void start(long appliedEpoch) throws IOException {
        epoch = appliedEpoch;
        openOnItsThread();
        thread.scheduleWithFixedDelay(
                this::tick, settings.tickMs(), settings.tickMs(), TimeUnit.MILLISECONDS);
    }

    /** How the raft runs now. */
    LegacySettings settings() {
        return settings;
    }

    /** Why this member does not campaign; empty if it may. */
    Optional<String> heldBack() {
        return heldBack;
    }

    /** Runs by these settings from now on; a core that runs begins anew with what is on disk. */
    void playBy(LegacySettings next, Optional<String> mustNotCampaign) {
        heldBack = mustNotCampaign;
        run(
                () -> {
                    boolean begins = !next.equals(settings) && current.isPresent();
                    settings = next;
                    if (begins) {
                        beginAnew();
                    }
                });
    }

    private void beginAnew() {
        beginsAnew = true;
        abandon("the rules or the members of the legacy raft changed");
        // leaves no journal that would have to be read
        closeStore();
        reopen();
        beginsAnew = false;
    }

    /** Why it does not run, unless it is only beginning anew by other settings. */
    Optional<String> broken() {
        return state.isEmpty() && !beginsAnew ? Optional.of(stopped) : Optional.empty();
    }

    /** The last published state; empty before the start, after the end, and while broken. */
    Optional<MemberState> state() {
        return state;
    }

    /** The state after the last step, of which a part may not be saved yet. Loop thread. */
    Optional<MemberState> current() {
        return current;
    }

    /** Whether a key has changed and {@link Outside} was not told yet. Loop thread. */
    boolean isOpen(String key) {
        return effects.isOpen(key);
    }

    /** Why there is no state; the last reason where there is one. */
    String whyStopped() {
        return stopped;
    }

    /** Runs a task on the loop's thread; does nothing after the end. */
    void run(Runnable task) {
        try {
            thread.execute(
                    () -> {
                        try {
                            task.run();
                        } catch (RuntimeException | AssertionError e) {
                            LOG.error("legacy-loop-task-failed", e);
                        }
                    });
        } catch (RejectedExecutionException e) {
            LOG.debug("legacy-loop-ended", e);
        }
    }

    /**
     * Runs one such task whenever nothing else is queued. Loop thread.
     *
     * <p>A task waits behind everything that is queued when its turn comes, and behind at most one
     * other task of its kind.
     */
    void runLast(Runnable task) {
        last.add(task);
        if (!lastScheduled) {
            lastScheduled = true;
            run(this::runNextLast);
        }
    }

    private void runNextLast() {
        Runnable task = last.poll();
        lastScheduled = !last.isEmpty();
        if (lastScheduled) {
            run(this::runNextLast);
        }
        if (task != null) {
            task.run();
        }
    }

    /** Any thread. */
    long failedBeats() {
        return failedBeats.sum();
    }

    /** Any thread. */
    long failedSaves() {
        return failedSaves.sum();
    }

    void post(Event event) {
        if (event instanceof Event.BeatFailed || event instanceof Event.BeatRefused) {
            failedBeats.increment();
        }
        run(() -> step(event));
    }

    /** Puts a member's message to the core and completes with what it is answered. */
    CompletableFuture<RaftReply> ask(LongFunction<Event> message) {
        CompletableFuture<RaftReply> reply = new CompletableFuture<>();
        run(
                () -> {
                    if (current.isEmpty()) {
                        reply.complete(
                                new RaftReply(500, "caused: old raft protocol already stop;"));
                        return;
                    }
                    step(message.apply(calls.message(reply)));
                });
        return reply.completeOnTimeout(
                new RaftReply(500, "caused: not answered in time;"),
                REPLY_MS,
                TimeUnit.MILLISECONDS);
    }

    /** Submits a write or a leadership check; the outcome completes on this thread. */
    CompletableFuture<Outcome> propose(LongFunction<Event> wanted) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        if (current.isEmpty()) {
            outcome.complete(new Outcome.NotNow("the legacy raft does not run on this member"));
            return outcome;
        }
        step(wanted.apply(calls.register(outcome)));
        return outcome;
    }

    /** Completes when the copy has come as far. */
    void await(long packed, CompletableFuture<Void> reached) {
        waiters.add(packed, reached);
        state.ifPresent(waiters::wake);
    }

    /** Stops stepping; the thread still runs tasks. */
    void stop() {
        abandon("the legacy raft was stopped");
    }

    /** Ends the thread after what is queued, and waits for that. */
    void close() {
        run(this::stop);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("legacy-loop-still-runs after={}ms", CLOSE_MS);
                return;
            }
            closeStore();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeStore() {
        try {
            store.close();
        } catch (IOException e) {
            LOG.warn("legacy-store-not-closed because={}", e.toString());
        }
    }

    /** Rules that are set while the files are read must find either no core, or one to replace. */
    private void openOnItsThread() throws IOException {
        try {
            thread.submit(
                            () -> {
                                open();
                                return true;
                            })
                    .get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            throw new IllegalStateException("the legacy store could not be opened", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the legacy store was opened");
        }
    }

    private void open() throws IOException {
        MemberState opened =
                settings.begin(store.load(), epoch, ThreadLocalRandom.current().nextLong());
        lastTickNanos = System.nanoTime();
        current = Optional.of(opened);
        state = current;
        outside.opened(opened);
    }

    private void tick() {
        waiters.forgetEnded();
        long now = System.nanoTime();
        long elapsedMs = (now - lastTickNanos) / 1_000_000;
        lastTickNanos = now;
        // a stopped process must not take its own pause for the others' silence
        long boundedMs = Math.min(elapsedMs, settings.beatInterval().toMillis());
        // once it may campaign, a live leader must still have time for a beat
        long leaders = settings.beatInterval().toMillis() * 3 / 2;
        if (heldBack.isPresent() && campaignsWithin(leaders + boundedMs)) {
            return;
        }
        try {
            step(new Event.Ticked(boundedMs, ThreadLocalRandom.current().nextLong()));
        } catch (RuntimeException | AssertionError e) {
            LOG.error("legacy-loop-tick-failed", e);
        }
    }

    private boolean campaignsWithin(long ms) {
        return current.filter(now -> !now.isLeader() && now.peer().leaderDueMs() <= ms).isPresent();
    }

    private void step(Event event) {
        if (event instanceof Event.EpochApplied applied) {
            epoch = Math.max(epoch, applied.epoch());
        }
        if (current.isEmpty()) {
            return;
        }
        MemberState.Step step = current.get().step(event);
        current = Optional.of(step.next());
        effects.add(step.effects());
        if (!carryOutScheduled) {
            carryOutScheduled = true;
            run(this::carryOut);
        }
    }

    /** Carries out all that came since; commands that wait go first, to be saved with the rest. */
    private void carryOut() {
        if (!last.isEmpty() && effects.size() < MAX_TOGETHER) {
            run(this::carryOut);
            return;
        }
        carryOutScheduled = false;
        try {
            effects.save();
        } catch (IOException e) {
            failedSaves.increment();
            LOG.error(
                    "legacy-store-failed because={} advice=free disk space or repair the disk; this"
                            + " member takes no part until the store can be opened again, which is"
                            + " tried every {} ms",
                    e.toString(),
                    REOPEN_MS);
            abandon("this member could not save: " + e.getMessage());
            reopenLater();
            return;
        }
        state = current;
        effects.perform(this::perform);
        state.ifPresent(outside::performed);
        state.ifPresent(waiters::wake);
    }

    private void reopenLater() {
        if (!thread.isShutdown()) {
            thread.schedule(this::reopen, REOPEN_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void reopen() {
        try {
            open();
            LOG.info("legacy-store-reopened");
        } catch (IOException | RuntimeException e) {
            stopped = "its store cannot be opened: " + e.getMessage();
            LOG.warn("legacy-store-still-fails because={}", e.toString());
            reopenLater();
        }
    }

    private void abandon(String because) {
        stopped = because;
        current = Optional.empty();
        state = current;
        effects.clear();
        calls.abandon(because);
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.ReplyPeer reply) {
            calls.answer(
                    reply.replyId(),
                    new RaftReply(reply.accepted() ? 200 : 400, PeerForm.encode(reply.peer())));
        } else if (effect instanceof Effect.ReplyText reply) {
            calls.answer(reply.replyId(), new RaftReply(reply.status(), reply.text()));
        } else if (effect instanceof Effect.Ended ended) {
            calls.end(ended);
        } else if (effect instanceof Effect.Noted noted) {
            LOG.info("legacy-raft {} epoch={}", noted.what(), epoch);
        } else {
            outside.perform(effect);
        }
    }
}
