package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a queue when to flush: after each write, or once after all writes that a thread adds {@link
 * #together}. Otherwise the first of many writes would be sent alone, at the cost of a message and
 * a sync of every disk. Other threads are not held up.
 */
public final class BatchScope {

    private final Runnable flush;
    private final Set<Thread> adding = ConcurrentHashMap.newKeySet();

    /**
     * For one queue.
     *
     * @param flush sends what waits, which may be nothing; must not block
     */
    public BatchScope(Runnable flush) {
        this.flush = requireNonNull(flush, "flush is null");
    }

    /** This thread has put a write into the queue. */
    public void added() {
        if (!adding.contains(Thread.currentThread())) {
            flush.run();
        }
    }

    /** Runs {@code adds}, which must not wait for its writes, and then sends, even if it threw. */
    public void together(Runnable adds) {
        boolean outermost = adding.add(Thread.currentThread());
        try {
            adds.run();
        } finally {
            if (outermost) {
                adding.remove(Thread.currentThread());
                flush.run();
            }
        }
    }
}
