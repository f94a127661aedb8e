package dev.catamaran.server.lease.sim;

import java.net.ConnectException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Virtual time in milliseconds, and a network that delays, reorders, loses and partitions. */
final class SimWorld {
    static final List<String> SEATS = List.of("10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848");

    final Random random;
    final Map<String, SimServer> servers = new TreeMap<>();
    long now;

    /** The server that cannot talk to the others; clients still reach it. */
    String isolated = "";

    int lossPercent;

    /** A planted fault: members do not pass heartbeats on. */
    boolean dropRenewals;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private long order;

    private record Event(long at, long order, Runnable action) {}

    SimWorld(long seed) {
        // neighbouring seeds give java.util.Random nearly the same first numbers
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    void after(long ms, Runnable action) {
        events.add(new Event(now + Math.max(0, ms), ++order, action));
    }

    void run(long ms) {
        long until = now + ms;
        while (!events.isEmpty() && events.element().at() <= until) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = until;
    }

    int between(int from, int until) {
        return from + random.nextInt(until - from);
    }

    String anySeat() {
        return SEATS.get(random.nextInt(SEATS.size()));
    }

    boolean isCut(String from, String to) {
        return !from.equals(to) && (isolated.equals(from) || isolated.equals(to));
    }

    /** A call from one server to another; from a client if {@code from} is null. */
    <T> CompletableFuture<T> call(
            @Nullable SimServer from,
            String to,
            long timeoutMs,
            Function<SimServer, CompletableFuture<T>> handler) {
        CompletableFuture<T> result = new CompletableFuture<>();
        BiConsumer<Integer, Runnable> atCaller = from == null ? this::after : from::later;
        atCaller.accept((int) timeoutMs, () -> result.completeExceptionally(Failures.TIMEOUT));
        if (isLost(from, to)) {
            return result;
        }
        after(
                between(1, 40),
                () -> {
                    SimServer target = servers.get(to);
                    if (target == null || !target.alive) {
                        atCaller.accept(1, () -> result.completeExceptionally(Failures.REFUSED));
                        return;
                    }
                    target.later(
                            0,
                            () ->
                                    handler.apply(target)
                                            .whenComplete(
                                                    (answer, failure) -> {
                                                        if (!isLost(from, to)) {
                                                            atCaller.accept(
                                                                    between(1, 40),
                                                                    () ->
                                                                            complete(
                                                                                    result, answer,
                                                                                    failure));
                                                        }
                                                    }));
                });
        return result;
    }

    private boolean isLost(@Nullable SimServer from, String to) {
        return from != null && (isCut(from.address, to) || random.nextInt(100) < lossPercent);
    }

    private static <T> void complete(
            CompletableFuture<T> result, T answer, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(answer);
        } else {
            result.completeExceptionally(failure);
        }
    }

    /** Made once, because stack traces would take most of a run's time. */
    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final class Failures {
        static final CompletionException TIMEOUT = new CompletionException(new TimeoutException());
        static final CompletionException REFUSED = new CompletionException(new ConnectException());
    }
}
