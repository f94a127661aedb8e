package dev.catamaran.it.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Registrations at a rate that does not wait for answers: each has its moment, and what a late one
 * had to wait for a free client counts as time that it took.
 */
final class SteadyWrites implements AutoCloseable {

    /** For high rates there are more: as many as write in a quarter of a second. */
    private static final int CLIENTS = 64;

    /**
     * One registration.
     *
     * @param dueNanos when it should have been sent
     * @param endNanos when it was answered
     * @param done whether it was acknowledged
     */
    private record Write(long dueNanos, long endNanos, boolean done) {
        double tookMs() {
            return (endNanos - dueNanos) / 1e6;
        }
    }

    /**
     * What clients saw between two moments.
     *
     * @param perSecond acknowledged in a second
     * @param pauseMs longest time in which none was acknowledged
     * @param p50Ms what half of them took at most
     * @param p99Ms what 99 of a hundred took at most
     * @param longestMs what the slowest took
     * @param refused how many were not acknowledged
     */
    record Seen(
            double perSecond,
            double pauseMs,
            double p50Ms,
            double p99Ms,
            double longestMs,
            long refused) {
        @Override
        public String toString() {
            return "%.0f a second, longest pause %.0f ms, p50 %.0f ms, p99 %.0f ms, slowest %.0f ms,"
                    .formatted(perSecond, pauseMs, p50Ms, p99Ms, longestMs)
                    .concat(" not acknowledged " + refused);
        }
    }

    private final WriteRate rate;
    private final double gapNanos;
    private final long firstNanos = System.nanoTime();
    private final AtomicLong next = new AtomicLong();
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    private SteadyWrites(WriteRate rate, int perSecond) {
        this.rate = rate;
        this.gapNanos = TimeUnit.SECONDS.toNanos(1) / (double) perSecond;
    }

    static SteadyWrites start(WriteRate rate, List<RaftSeat> seats, int perSecond) {
        SteadyWrites steady = new SteadyWrites(rate, perSecond);
        for (int i = 0; i < Math.max(CLIENTS, perSecond / 4); i++) {
            RaftSeat seat = seats.get(i % seats.size());
            steady.threads.add(new Thread(() -> steady.write(seat), "steady-" + i));
        }
        steady.threads.forEach(Thread::start);
        return steady;
    }

    private void write(RaftSeat seat) {
        try (LoadConnection connection = new LoadConnection(seat.address())) {
            write(connection);
        }
    }

    private void write(LoadConnection connection) {
        while (!stopped) {
            long due = firstNanos + (long) (next.getAndIncrement() * gapNanos);
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
                if (stopped) {
                    return;
                }
            }
            boolean done = rate.register(connection);
            writes.add(new Write(due, System.nanoTime(), done));
        }
    }

    /**
     * What was seen of the writes that ended between two moments; call after closing. Where members
     * cannot keep up, what was due in that time is sent much later.
     */
    Seen between(long fromNanos, long toNanos) {
        List<Write> all =
                writes.stream()
                        .filter(one -> one.endNanos >= fromNanos && one.endNanos < toNanos)
                        .toList();
        List<Write> done =
                all.stream()
                        .filter(Write::done)
                        .sorted(Comparator.comparingLong(Write::endNanos))
                        .toList();
        long last = fromNanos;
        long pause = 0;
        for (Write one : done) {
            pause = Math.max(pause, one.endNanos - last);
            last = Math.max(last, one.endNanos);
        }
        List<Double> took = done.stream().map(Write::tookMs).sorted().toList();
        return new Seen(
                done.size() / ((toNanos - fromNanos) / 1e9),
                pause / 1e6,
                at(took, 50),
                at(took, 99),
                at(took, 100),
                all.size() - done.size());
    }

    private static double at(List<Double> sorted, int percent) {
        return sorted.isEmpty()
                ? Double.NaN
                : sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(LockSupport::unpark);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
