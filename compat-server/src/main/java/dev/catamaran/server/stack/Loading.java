package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a queue when to send what it holds: after each write, or once after all that a thread adds
 * {@link #together}. Else the first of many would leave alone, and the rest in parts that each cost
 * a message and a sync of every disk. Other threads are not held up.
 */
public final class Loading {

    private final Runnable depart;
    private final Set<Thread> adding = ConcurrentHashMap.newKeySet();

    /**
     * For one queue.
     *
     * @param depart sends what waits, which may be nothing; must not block
     */
    public Loading(Runnable depart) {
        this.depart = requireNonNull(depart, "depart is null");
    }

    /** This thread has put a write into the queue. */
    public void added() {
        if (!adding.contains(Thread.currentThread())) {
            depart.run();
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
                depart.run();
            }
        }
    }
}
