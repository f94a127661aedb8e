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
 * Carries writes to leaders of ours on other members, with a {@link Convoy} to each: a call is
 * dearer than what it does to the leader, which in turn puts what came together into its log, on
 * its disk and before its followers at once.
 *
 * @param <W> a write
 * @param <E> how it ended
 */
public final class Courier<W, E> {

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
    private final Map<Way, Convoy<Letter<W>, E>> convoys = new ConcurrentHashMap<>();

    /** The calls to a leader. */
    public interface Wire<W, E> {

        /** Completes with how each write ended, in their order; never fails. */
        CompletableFuture<List<E>> call(String member, List<W> writes);
    }

    private record Way(String member, String group) {}

    private record Letter<W>(W write, long sinceNanos) {}

    /**
     * A courier.
     *
     * @param wire the calls to a leader
     * @param bytes about how long a write is in a message
     * @param notSent how one ends that certainly was not written, with the reason
     * @param nanoClock as {@link System#nanoTime}
     * @param after runs tasks after a time, see {@link Convoy#after}
     */
    public Courier(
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
        return convoy(member, group).send(new Letter<>(write, nanoClock.getAsLong()));
    }

    /** What this thread sends to that leader in {@code sends} goes in one call, if it fits. */
    public void together(String member, String group, Runnable sends) {
        convoy(member, group).together(sends);
    }

    private Convoy<Letter<W>, E> convoy(String member, String group) {
        return convoys.computeIfAbsent(new Way(member, group), way -> convoyTo(member));
    }

    private Convoy<Letter<W>, E> convoyTo(String member) {
        return new Convoy<>(
                load -> carry(member, load),
                letter -> bytes.applyAsInt(letter.write()),
                after.apply(LINGER),
                CALLS_AT_ONCE,
                after.apply(PATIENCE));
    }

    private CompletableFuture<List<E>> carry(String member, List<Letter<W>> load) {
        long now = nanoClock.getAsLong();
        List<W> fresh =
                load.stream()
                        .dropWhile(letter -> now - letter.sinceNanos() > LONGEST_WAIT_NANOS)
                        .map(Letter::write)
                        .toList();
        if (fresh.size() == load.size()) {
            return wire.call(member, fresh);
        }
        List<E> late =
                all(
                        load.size() - fresh.size(),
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
