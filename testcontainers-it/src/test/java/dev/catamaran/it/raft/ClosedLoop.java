package dev.catamaran.it.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends one kind of request over many connections, each as soon as the last was answered. */
final class ClosedLoop {

    private static final int CONNECTIONS = 48;

    /** Sends request number {@code number} and tells whether it succeeded. */
    interface Request {
        boolean send(LoadConnection connection, int number);
    }

    private final List<String> members;
    private final Request request;
    private final AtomicInteger sent = new AtomicInteger();

    ClosedLoop(List<String> members, Request request) {
        this.members = members;
        this.request = request;
    }

    /** Numbers go on from the previous run. Only what is answered within {@code time} counts. */
    WriteRate.Result run(Duration time) throws InterruptedException {
        long endNanos = System.nanoTime() + time.toNanos();
        List<Long> tookNanos = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger failed = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            String member = members.get(i % members.size());
            threads.add(new Thread(() -> send(member, endNanos, tookNanos, failed)));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        return new WriteRate.Result(time, tookNanos, failed.get());
    }

    int sent() {
        return sent.get();
    }

    private void send(String member, long endNanos, List<Long> tookNanos, AtomicInteger failed) {
        try (LoadConnection connection = new LoadConnection(member)) {
            for (long begun = System.nanoTime(); begun < endNanos; begun = System.nanoTime()) {
                boolean succeeded = request.send(connection, sent.getAndIncrement());
                long answered = System.nanoTime();
                if (!succeeded) {
                    failed.incrementAndGet();
                } else if (answered <= endNanos) {
                    tookNanos.add(answered - begun);
                }
            }
        }
    }
}
