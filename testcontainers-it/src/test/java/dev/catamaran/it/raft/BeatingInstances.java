package dev.catamaran.it.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Registers instances and sends a heartbeat for each every 5 s, to a random member as 1.x does. */
final class BeatingInstances implements AutoCloseable {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int THREADS = 16;

    /** A tenth more is registered in each interval, so that cold servers keep up. */
    private static final int RAMP_INTERVALS = 10;

    private final List<String> members;
    private final EphemeralRequests requests;

    /** When each instance was last acknowledged; 0 before its registration. */
    private final long[] acknowledgedNanos;

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger registered = new AtomicInteger();
    private final AtomicLong beats = new AtomicLong();
    private final AtomicLong failedBeats = new AtomicLong();
    private final AtomicLong longestGapNanos = new AtomicLong();
    private volatile boolean closed;

    BeatingInstances(List<String> members, EphemeralRequests requests, int instances) {
        this.members = members;
        this.requests = requests;
        this.acknowledgedNanos = new long[instances];
    }

    void start() {
        for (int i = 0; i < THREADS; i++) {
            int first = i;
            threads.add(new Thread(() -> run(first), "beats-" + i));
        }
        threads.forEach(Thread::start);
    }

    int registered() {
        return registered.get();
    }

    /** Heartbeats since the last call. */
    Counts takeCounts() {
        return new Counts(
                beats.getAndSet(0),
                failedBeats.getAndSet(0),
                TimeUnit.NANOSECONDS.toMillis(longestGapNanos.getAndSet(0)));
    }

    /**
     * Heartbeats over some time.
     *
     * @param failed not answered, or answered with "unknown instance"
     * @param longestGapMs between two acknowledgements of one instance; from 15 s on an expiry is
     *     correct, and the machine too slow for this many instances
     */
    record Counts(long acknowledged, long failed, long longestGapMs) {}

    private void run(int first) {
        List<LoadConnection> connections = members.stream().map(LoadConnection::new).toList();
        int instances = acknowledgedNanos.length;
        for (int round = 0; !closed; round++) {
            long begun = System.nanoTime();
            for (int instance = first; instance < instances && !closed; instance += THREADS) {
                if (instance / THREADS % RAMP_INTERVALS <= round) {
                    parkUntil(begun + INTERVAL_NANOS * instance / instances);
                    int member = ThreadLocalRandom.current().nextInt(connections.size());
                    send(connections.get(member), instance);
                }
            }
            parkUntil(begun + INTERVAL_NANOS);
        }
        connections.forEach(LoadConnection::close);
    }

    private void send(LoadConnection connection, int instance) {
        long last = acknowledgedNanos[instance];
        if (last == 0) {
            if (requests.register(connection, instance, 1)) {
                acknowledgedNanos[instance] = System.nanoTime();
                registered.incrementAndGet();
            }
        } else if (requests.beat(connection, instance)) {
            acknowledgedNanos[instance] = System.nanoTime();
            longestGapNanos.accumulateAndGet(acknowledgedNanos[instance] - last, Math::max);
            beats.incrementAndGet();
        } else {
            failedBeats.incrementAndGet();
        }
    }

    private static void parkUntil(long nanos) {
        LockSupport.parkNanos(nanos - System.nanoTime());
    }

    @Override
    public void close() {
        closed = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
