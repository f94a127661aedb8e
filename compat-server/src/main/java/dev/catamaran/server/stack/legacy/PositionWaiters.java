package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.MemberState;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Those who wait until this member's copy has come to a position. Loop thread only. */
final class PositionWaiters {

    private record Waiter(long packed, CompletableFuture<Void> reached) {}

    private final Queue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::packed));

    void add(long packed, CompletableFuture<Void> reached) {
        waiters.add(new Waiter(packed, reached));
    }

    /** Completes those for whom this state is far enough. */
    void wake(MemberState saved) {
        while (!waiters.isEmpty() && waiters.element().packed() <= saved.reached().packed()) {
            waiters.remove().reached().complete(null);
        }
    }

    /** Forgets those who have given up. */
    void forgetEnded() {
        waiters.removeIf(waiter -> waiter.reached().isDone());
    }
}
