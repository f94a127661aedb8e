package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.live.Parallel;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Time as the driver sees it, which a simulation replaces. */
public interface Ticker {

    /** Runs with the monotonic clock, so that a corrected wall clock shortens no wait. */
    Ticker SYSTEM =
            new Ticker() {
                private final long originMs =
                        System.currentTimeMillis() - System.nanoTime() / 1_000_000;

                @Override
                public long nowMs() {
                    return originMs + System.nanoTime() / 1_000_000;
                }

                @Override
                public Duration shortestPoll() {
                    return Duration.ofMillis(150);
                }

                @Override
                public <V> Parallel.Reading<V> begin(Parallel.Reading<V> work) {
                    return Parallel.begin(work);
                }

                @Override
                public void pause(Duration duration) throws InterruptedException {
                    TimeUnit.MILLISECONDS.sleep(duration.toMillis());
                }

                @Override
                public Runnable repeat(Duration interval, Runnable task) {
                    ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
                    thread.scheduleWithFixedDelay(
                            task, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
                    return () -> {
                        thread.shutdown();
                        try {
                            thread.awaitTermination(1, TimeUnit.MINUTES);
                        } catch (InterruptedException e) {
                            thread.shutdownNow();
                            Thread.currentThread().interrupt();
                        }
                    };
                }
            };

    /** Milliseconds since 1970. */
    long nowMs();

    void pause(Duration duration) throws InterruptedException;

    /** The shortest pause between two checks. A simulation needs no fine steps. */
    default Duration shortestPoll() {
        return Duration.ofSeconds(1);
    }

    /** Repeats a task beside the caller. The result stops that, and waits for the last round. */
    Runnable repeat(Duration interval, Runnable task);

    /** Begins a reading beside the caller. A simulation makes it when its result is asked for. */
    default <V> Parallel.Reading<V> begin(Parallel.Reading<V> work) {
        return work;
    }
}
