package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Forwards writes to leaders on other Catamaran members, through one {@link GroupCommitQueue} per
 * leader and group. A batch costs one call, and the leader logs, syncs and replicates it at once.
 *
 * @param <W> a write
 * @param <E> how it ended
 */
public final class LeaderForwarder<W, E> {

    /** Time for clients nearby to be answered and to write again. */
    public static final Duration LINGER = Duration.ofMillis(2);

    /** A call that takes longer is not waited for. */
    static final Duration PATIENCE = Duration.ofMillis(50);

    /** Calls under way at once to one leader. */
    private static final int CALLS_AT_ONCE = 8;

    /** A write that could not leave for so long is given back, which is better than unknown. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Wire<W, E> wire;
    private final ToIntFunction<W> bytes;
    private final Function<String, E> notSent;
    private final LongSupplier nanoClock;
    private final Function<Duration, Executor> after;
    private final Map<Destination, GroupCommitQueue<QueuedWrite<W>, E>> queues =
            new ConcurrentHashMap<>();

    /** The calls to a leader. */
    public interface Wire<W, E> {

        /** Completes with how each write ended, in their order; never fails. */
        CompletableFuture<List<E>> call(String member, List<W> writes);
    }

    private record Destination(String member, String group) {}

    private record QueuedWrite<W>(W write, long sinceNanos) {}

    /**
     * Creates a forwarder.
     *
     * @param wire the calls to a leader
     * @param bytes about how long a write is in a message
     * @param notSent how one ends that certainly was not written, with the reason
     * @param nanoClock as {@link System#nanoTime}
     * @param after runs tasks after a time, see {@link GroupCommitQueue#after}
     */
    public LeaderForwarder(
            Wire<W, E> wire,
            ToIntFunction<W> bytes,
            Function<String, E> notSent,
            LongSupplier nanoClock,
            Function<Duration, Executor> after) {
        this.wire = requireNonNull(wire, "wire is null");
        this.bytes = requireNonNull(bytes, "bytes is null");
        this.notSent = requireNonNull(notSent, "notSent is null");
        this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
        this.after = requireNonNull(after, "after is null");
    }

    /** Has the leader of a group take the write; never fails, never blocks. */
    public CompletableFuture<E> send(String member, String group, W write) {
        return queue(member, group).send(new QueuedWrite<>(write, nanoClock.getAsLong()));
    }

    /** What this thread sends to that leader in {@code sends} goes in one call, if it fits. */
    public void together(String member, String group, Runnable sends) {
        queue(member, group).together(sends);
    }

    private GroupCommitQueue<QueuedWrite<W>, E> queue(String member, String group) {
        return queues.computeIfAbsent(
                new Destination(member, group), destination -> queueTo(member));
    }

    private GroupCommitQueue<QueuedWrite<W>, E> queueTo(String member) {
        return new GroupCommitQueue<>(
                batch -> sendBatch(member, batch),
                queued -> bytes.applyAsInt(queued.write()),
                after.apply(LINGER),
                CALLS_AT_ONCE,
                after.apply(PATIENCE));
    }

    private CompletableFuture<List<E>> sendBatch(String member, List<QueuedWrite<W>> batch) {
        long now = nanoClock.getAsLong();
        List<W> fresh =
                batch.stream()
                        .dropWhile(queued -> now - queued.sinceNanos() > LONGEST_WAIT_NANOS)
                        .map(QueuedWrite::write)
                        .toList();
        if (fresh.size() == batch.size()) {
            return wire.call(member, fresh);
        }
        List<E> late =
                all(
                        batch.size() - fresh.size(),
                        notSent.apply("the leader " + member + " is slow to answer"));
        return fresh.isEmpty()
                ? CompletableFuture.completedFuture(late)
                : wire.call(member, fresh)
                        .thenApply(ends -> Stream.concat(late.stream(), ends.stream()).toList());
    }

    /** The same end for all. */
    public static <E> List<E> all(int count, E end) {
        return Collections.nCopies(count, end);
    }
}
