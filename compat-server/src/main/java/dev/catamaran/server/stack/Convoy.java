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
 * Group commit: sends writes in the order in which they came, in loads. Those of a load share one
 * message to each member and one sync of each disk, which cost more than a write does.
 *
 * <p>Busy clients write again as soon as they are answered. A load that left at once would miss
 * them, and they would take turns in small loads for ever. So when several writes were there at the
 * end of a load, the next one lingers until as many wait again, or for a moment at most (as {@code
 * commit_delay} and {@code commit_siblings} of PostgreSQL). A few writers never wait.
 *
 * @param <W> a write
 * @param <E> how it ended
 */
public final class Convoy<W, E> {

    /** Writes at once from which on a load lingers. */
    static final int SIBLINGS = 3;

    /** So many do not wait for a load that is under way, if another may be. */
    static final int WORTH_A_LOAD = 16;

    /** Writes of one load: what a sync and a message cost is then little for each of them. */
    static final int MOST_TOGETHER = 512;

    /** A load takes no further write above this, far below what a message may be. */
    static final int ENOUGH_BYTES = 512 * 1024;

    private final Function<List<W>, CompletableFuture<List<E>>> wire;
    private final ToIntFunction<W> bytes;
    private final Executor linger;
    private final int loadsAtOnce;
    private final Executor patience;

    private final Queue<Waiting<W, E>> waiting = new ArrayDeque<>();
    private final Loading loading = new Loading(this::depart);
    private int underWay;
    private long loadsEnded;
    private long loadsSent;
    private boolean patient;
    private boolean overdue;

    /** How many writes the next load waits for; 0 while it does not linger. */
    private int expected;

    private record Waiting<W, E>(W write, CompletableFuture<E> ended) {}

    /**
     * A convoy.
     *
     * @param wire sends a load without blocking, and completes with the end of each write in their
     *     order; it must complete, for others wait until then
     * @param bytes about how long a write is in a message
     * @param linger runs a task when a load has lingered long enough, see {@link #after}
     * @param loadsAtOnce most that are under way; with more than one they may overtake each other
     * @param patience runs a task when even a few have waited long enough for a load under way
     */
    public Convoy(
            Function<List<W>, CompletableFuture<List<E>>> wire,
            ToIntFunction<W> bytes,
            Executor linger,
            int loadsAtOnce,
            Executor patience) {
        this.patience = requireNonNull(patience, "patience is null");
        this.loadsAtOnce = loadsAtOnce;
        this.wire = requireNonNull(wire, "wire is null");
        this.bytes = requireNonNull(bytes, "bytes is null");
        this.linger = requireNonNull(linger, "linger is null");
    }

    /** A convoy with one load at a time, so that writes arrive in their order. */
    public Convoy(
            Function<List<W>, CompletableFuture<List<E>>> wire,
            ToIntFunction<W> bytes,
            Executor linger) {
        this(wire, bytes, linger, 1, never -> {});
    }

    /** A linger of so long, after which {@code sender} sends the load. */
    public static Executor after(Duration time, Executor sender) {
        return CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, sender);
    }

    /** The ends of a load in their order, once all are there. */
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
        loading.added();
        return ended;
    }

    /** What this thread sends in {@code sends} leaves after it, see {@link Loading#together}. */
    public void together(Runnable sends) {
        loading.together(sends);
    }

    private void depart() {
        for (List<Waiting<W, E>> load = take(); !load.isEmpty(); load = take()) {
            carry(load);
        }
    }

    private void carry(List<Waiting<W, E>> load) {
        CompletableFuture.completedFuture(load.stream().map(Waiting::write).toList())
                .thenCompose(wire)
                .whenComplete((ends, failure) -> arrived(load, ends, failure));
    }

    /** Those that go now, if any. */
    private synchronized List<Waiting<W, E>> take() {
        int enough = underWay == 0 ? Math.max(1, expected) : overdue ? 1 : WORTH_A_LOAD;
        if (underWay == loadsAtOnce || waiting.size() < enough) {
            watchWaiting();
            return List.of();
        }
        List<Waiting<W, E>> load = new ArrayList<>();
        int length = 0;
        while (!waiting.isEmpty() && load.size() < MOST_TOGETHER && length < ENOUGH_BYTES) {
            Waiting<W, E> next = waiting.remove();
            load.add(next);
            length += bytes.applyAsInt(next.write());
        }
        underWay++;
        loadsSent++;
        overdue = false;
        expected = 0;
        watchWaiting();
        return load;
    }

    /** One call that hangs must not hold up all that come after it. */
    private void watchWaiting() {
        if (!patient && !waiting.isEmpty() && underWay > 0 && underWay < loadsAtOnce) {
            patient = true;
            long number = loadsSent;
            patience.execute(() -> waited(number));
        }
    }

    private void waited(long behindLoad) {
        synchronized (this) {
            patient = false;
            overdue = behindLoad == loadsSent;
        }
        depart();
    }

    private void arrived(List<Waiting<W, E>> load, List<E> ends, @Nullable Throwable failure) {
        // before anybody is told, who would write again and be counted twice
        expect(load.size());
        depart();
        for (int i = 0; i < load.size(); i++) {
            if (failure == null) {
                load.get(i).ended().complete(ends.get(i));
            } else {
                load.get(i).ended().completeExceptionally(failure);
            }
        }
    }

    private synchronized void expect(int answered) {
        underWay--;
        long number = ++loadsEnded;
        int writers = answered + waiting.size();
        expected = writers < SIBLINGS || underWay > 0 ? 0 : Math.min(writers, MOST_TOGETHER);
        if (waiting.size() < expected) {
            linger.execute(() -> lingered(number));
        }
    }

    private void lingered(long afterLoad) {
        synchronized (this) {
            if (afterLoad == loadsEnded) {
                expected = 0;
            }
        }
        depart();
    }
}
