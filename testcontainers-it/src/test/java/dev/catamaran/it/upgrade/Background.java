package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs tasks beside a test and keeps their failures, which an executor would swallow. */
final class Background implements AutoCloseable {

    private static final int THREADS = 24;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();

    void repeat(Duration pause, Recorder.Call task) {
        threads.scheduleWithFixedDelay(() -> run(task), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    void once(Recorder.Call task) {
        threads.execute(() -> run(task));
    }

    private void run(Recorder.Call task) {
        try {
            task.run();
        } catch (IOException | RuntimeException e) {
            if (!threads.isShutdown()) {
                failures.add(e);
            }
        }
    }

    /** Waits for the tasks that were given to {@link #once}. */
    void finish() {
        threads.shutdown();
        await("background tasks").atMost(Duration.ofMinutes(2)).until(threads::isTerminated);
    }

    void assertNoFailure() {
        if (!failures.isEmpty()) {
            throw new AssertionError("a background task failed", failures.peek());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
