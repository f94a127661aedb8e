package dev.catamaran.server.stack.jraft;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Orders tasks by key without blocking a thread. An exclusive task waits for all earlier tasks of
 * its key, any other task only for the earlier exclusive ones. Different keys never wait for each
 * other.
 */
final class KeyedSequencer<K, T> {

    private final Map<K, Chain> chains = new HashMap<>();

    /** Both tails end when all work before them has ended, however it ended. */
    private static final class Chain {
        private CompletableFuture<?> exclusiveTail = CompletableFuture.completedFuture(null);
        private CompletableFuture<?> allTail = CompletableFuture.completedFuture(null);
    }

    /** Runs {@code work} in its turn, at once on the caller's thread when nothing is before it. */
    CompletableFuture<T> run(K key, boolean exclusive, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletableFuture<?> before;
        CompletableFuture<?> tail;
        synchronized (chains) {
            Chain chain = chains.computeIfAbsent(key, none -> new Chain());
            before = exclusive ? chain.allTail : chain.exclusiveTail;
            CompletableFuture<?> ended = result.handle((value, error) -> null);
            chain.allTail = CompletableFuture.allOf(chain.allTail, ended);
            tail = chain.allTail;
            if (exclusive) {
                chain.exclusiveTail = chain.allTail;
            }
        }
        before.whenComplete((value, error) -> start(work, result));
        // On the tail and not on the result, whose dependents run in no order to rely on.
        tail.whenComplete((value, error) -> tidy(key));
        return result;
    }

    private static <T> void start(
            Supplier<CompletableFuture<T>> work, CompletableFuture<T> result) {
        CompletableFuture<T> started;
        try {
            started = work.get();
        } catch (RuntimeException e) {
            // The chain of a key must continue even if a task throws.
            result.completeExceptionally(e);
            return;
        }
        started.whenComplete(
                (value, error) -> {
                    if (error == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(error);
                    }
                });
    }

    private void tidy(K key) {
        synchronized (chains) {
            Chain chain = chains.get(key);
            if (chain != null && chain.allTail.isDone()) {
                chains.remove(key);
            }
        }
    }

    int size() {
        synchronized (chains) {
            return chains.size();
        }
    }
}
