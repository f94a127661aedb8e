package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Sends entries into a log in the order in which they came, many at once while there are many. What
 * comes while enough are on their way goes with the next ones, and shares with them one sync of the
 * disk and one message to each follower; a lone entry goes at once.
 *
 * <p>Counts on JRaft to end every entry that it was given, at the latest when this member leads no
 * more; so does {@link dev.catamaran.server.stack.Gatekeeper}.
 */
final class Convoy {

    /**
     * Loads on their way at once. JRaft syncs a load here while it is at the followers; a second
     * one would halve what shares a sync, which costs 16 clients a tenth of their rate.
     */
    static final int LOADS_AT_ONCE = 1;

    /** Entries of one load: what a sync and a message cost is then little for each of them. */
    static final int MOST_TOGETHER = 512;

    private final Queue<Supplier<CompletableFuture<?>>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger loads = new AtomicInteger();

    /** Calls of {@link #depart} that are not looked at yet: the first caller goes on for all. */
    private final AtomicInteger calls = new AtomicInteger();

    /**
     * Has an entry sent when its turn comes.
     *
     * @param send sends it, never blocks and never fails; what it answers completes when the entry
     *     has ended
     */
    void add(Supplier<CompletableFuture<?>> send) {
        waiting.add(requireNonNull(send, "send is null"));
        depart();
    }

    private void depart() {
        if (calls.getAndIncrement() > 0) {
            return;
        }
        int seen = 1;
        while (seen > 0) {
            while (loads.get() < LOADS_AT_ONCE && !waiting.isEmpty()) {
                load();
            }
            seen = calls.addAndGet(-seen);
        }
    }

    private void load() {
        loads.incrementAndGet();
        // one more than there are, so that it cannot end while it is still loaded
        AtomicInteger left = new AtomicInteger(1);
        for (int i = 0; i < MOST_TOGETHER; i++) {
            Supplier<CompletableFuture<?>> next = waiting.poll();
            if (next == null) {
                break;
            }
            left.incrementAndGet();
            next.get().whenComplete((end, failure) -> unload(left));
        }
        unload(left);
    }

    private void unload(AtomicInteger left) {
        if (left.decrementAndGet() == 0) {
            loads.decrementAndGet();
            depart();
        }
    }
}
