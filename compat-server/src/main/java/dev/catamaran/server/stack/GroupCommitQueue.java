package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: sends writes in arrival order, in batches. The writes of a batch share one message
 * to each member and one sync of each disk, which cost more than a write does.
 *
 * <p>Busy clients write again as soon as they are answered, and a batch sent at once would miss
 * them. So if several writes were in the queue when a batch completed, the next batch lingers until
 * as many wait again, or until a short timeout (like {@code commit_delay} and {@code
 * commit_siblings} in PostgreSQL). With few writers no batch lingers.
 *
 * @param <W> a write
 * @param <E> how it ended
 */
public final class GroupCommitQueue<W, E> {

    /** Number of concurrent writers from which a batch lingers. */
    static final int SIBLINGS = 3;

    /** Queue size at which a batch is sent although another is in flight. */
    static final int MIN_CONCURRENT_BATCH = 16;

    /** Largest batch; a sync and a message then cost little per write. */
    static final int MOST_TOGETHER = 512;

    /** A batch takes no further write above this, far below what a message may be. */
    static final int ENOUGH_BYTES = 512 * 1024;

    private final Function<List<W>, CompletableFuture<List<E>>> wire;
    private final ToIntFunction<W> bytes;
    private final Executor linger;
    private final int maxInFlight;
    private final Executor patience;

    private final Queue<Waiting<W, E>> waiting = new ArrayDeque<>();
    private final BatchScope scope = new BatchScope(this::flush);
    private int inFlight;
    private long batchesCompleted;
    private long batchesSent;
    private boolean patient;
    private boolean overdue;

    /** How many writes the next batch waits for; 0 while it does not linger. */
    private int expected;

    private record Waiting<W, E>(W write, CompletableFuture<E> ended) {}

    /**
     * Creates a queue.
     *
     * @param wire sends a batch without blocking, and completes with the end of each write in their
     *     order; it must complete, for others wait until then
     * @param bytes about how long a write is in a message
     * @param linger runs a task when a batch has lingered long enough, see {@link #after}
     * @param maxInFlight most batches in flight; with more than one they may overtake each other
     * @param patience runs a task when even a few have waited long enough for a batch in flight
     */
    public GroupCommitQueue(
            Function<List<W>, CompletableFuture<List<E>>> wire,
            ToIntFunction<W> bytes,
            Executor linger,
            int maxInFlight,
            Executor patience) {
        this.patience = requireNonNull(patience, "patience is null");
        this.maxInFlight = maxInFlight;
        this.wire = requireNonNull(wire, "wire is null");
        this.bytes = requireNonNull(bytes, "bytes is null");
        this.linger = requireNonNull(linger, "linger is null");
    }

    /** A queue with one batch at a time, so that writes arrive in their order. */
    public GroupCommitQueue(
            Function<List<W>, CompletableFuture<List<E>>> wire,
            ToIntFunction<W> bytes,
            Executor linger) {
        this(wire, bytes, linger, 1, never -> {});
    }

    /** A linger of so long, after which {@code sender} sends the batch. */
    public static Executor after(Duration time, Executor sender) {
        return CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, sender);
    }

    /** The ends of a batch in their order, once all are there. */
    public static <E> CompletableFuture<List<E>> allOf(List<CompletableFuture<E>> ends) {
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                .thenApply(all -> ends.stream().map(CompletableFuture::join).toList());
    }

    /** Has a write sent when its turn comes; never blocks, and fails only if the wire does. */
    public CompletableFuture<E> send(W write) {
        CompletableFuture<E> ended = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(new Waiting<>(write, ended));
        }
        scope.added();
        return ended;
    }

    /** What this thread sends in {@code sends} leaves after it, see {@link BatchScope#together}. */
    public void together(Runnable sends) {
        scope.together(sends);
    }

    private void flush() {
        for (List<Waiting<W, E>> batch = take(); !batch.isEmpty(); batch = take()) {
            sendBatch(batch);
        }
    }

    private void sendBatch(List<Waiting<W, E>> batch) {
        CompletableFuture.completedFuture(batch.stream().map(Waiting::write).toList())
                .thenCompose(wire)
                .whenComplete((ends, failure) -> completed(batch, ends, failure));
    }

    /** Those that go now, if any. */
    private synchronized List<Waiting<W, E>> take() {
        int enough = inFlight == 0 ? Math.max(1, expected) : overdue ? 1 : MIN_CONCURRENT_BATCH;
        if (inFlight == maxInFlight || waiting.size() < enough) {
            watchWaiting();
            return List.of();
        }
        List<Waiting<W, E>> batch = new ArrayList<>();
        int length = 0;
        while (!waiting.isEmpty() && batch.size() < MOST_TOGETHER && length < ENOUGH_BYTES) {
            Waiting<W, E> next = waiting.remove();
            batch.add(next);
            length += bytes.applyAsInt(next.write());
        }
        inFlight++;
        batchesSent++;
        overdue = false;
        expected = 0;
        watchWaiting();
        return batch;
    }

    /** One call that hangs must not hold up all that come after it. */
    private void watchWaiting() {
        if (!patient && !waiting.isEmpty() && inFlight > 0 && inFlight < maxInFlight) {
            patient = true;
            long number = batchesSent;
            patience.execute(() -> waited(number));
        }
    }

    private void waited(long behindBatch) {
        synchronized (this) {
            patient = false;
            overdue = behindBatch == batchesSent;
        }
        flush();
    }

    private void completed(List<Waiting<W, E>> batch, List<E> ends, @Nullable Throwable failure) {
        // before anybody is told, who would write again and be counted twice
        expect(batch.size());
        flush();
        for (int i = 0; i < batch.size(); i++) {
            if (failure == null) {
                batch.get(i).ended().complete(ends.get(i));
            } else {
                batch.get(i).ended().completeExceptionally(failure);
            }
        }
    }

    private synchronized void expect(int answered) {
        inFlight--;
        long number = ++batchesCompleted;
        int writers = answered + waiting.size();
        expected = writers < SIBLINGS || inFlight > 0 ? 0 : Math.min(writers, MOST_TOGETHER);
        if (waiting.size() < expected) {
            linger.execute(() -> lingered(number));
        }
    }

    private void lingered(long afterBatch) {
        synchronized (this) {
            if (afterBatch == batchesCompleted) {
                expected = 0;
            }
        }
        flush();
    }
}
