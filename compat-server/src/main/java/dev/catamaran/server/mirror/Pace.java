package dev.catamaran.server.mirror;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * How many commands the mirror has under way at a target: as many as are answered soon. Each answer
 * that comes soon lets one more go, each that does not one less. So a target that is quick gets
 * enough to make few syncs of its disk of many commands, and one that is busy keeps its time for
 * others and refuses nothing.
 */
final class Pace {

    /** Enough to find out how quick the target is. */
    static final int FIRST = 1_024;

    /** Always let go: even a slow target makes one sync of them. */
    static final int LEAST = 256;

    /** More would only wait at the leader, which refuses what is too much. */
    static final int MOST = 4_096;

    /** What a client's write may well wait behind them. */
    private static final long SOON_NANOS = Duration.ofMillis(500).toNanos();

    private int most = FIRST;
    private int underWay;
    private Optional<CompletableFuture<Void>> waits = Optional.empty();

    /** Counts commands that are under way from now on, however many that makes. */
    synchronized void begin(int commands) {
        underWay += commands;
    }

    /** One of them was answered after so long. */
    void end(long tookNanos) {
        synchronized (this) {
            most = tookNanos < SOON_NANOS ? Math.min(MOST, most + 1) : Math.max(LEAST, most - 1);
        }
        drop(1);
    }

    /** So many will not be sent after all. */
    void drop(int commands) {
        Optional<CompletableFuture<Void>> awake = Optional.empty();
        synchronized (this) {
            underWay -= commands;
            if (hasRoom()) {
                awake = waits;
                waits = Optional.empty();
            }
        }
        awake.ifPresent(one -> one.complete(null));
    }

    /** Whether another command may go now. */
    synchronized boolean hasRoom() {
        return underWay < most;
    }

    /** Completes when another command may go. One caller at a time. */
    synchronized CompletableFuture<Void> room() {
        if (hasRoom()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> room = new CompletableFuture<>();
        waits = Optional.of(room);
        return room;
    }

    synchronized int most() {
        return most;
    }
}
