package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Those who wait until this member's copy has come to a position. Loop thread only. */
final class PositionWaiters {

    private record Waiter(long packed, CompletableFuture<Void> reached) {}

    private final List<Waiter> waiters = new ArrayList<>();

    void add(long packed, CompletableFuture<Void> reached) {
        waiters.add(new Waiter(packed, reached));
    }

    /** Completes those for whom this state is far enough, and forgets all that have ended. */
    void wake(MemberState saved) {
        for (Waiter waiter : List.copyOf(waiters)) {
            if (saved.reached().packed() >= waiter.packed()) {
                waiter.reached().complete(null);
            }
        }
        forgetEnded();
    }

    void forgetEnded() {
        waiters.removeIf(waiter -> waiter.reached().isDone());
    }
}
