package dev.catamaran.tool.upgrade;

import java.time.Duration;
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
                public void pause(Duration duration) throws InterruptedException {
                    TimeUnit.MILLISECONDS.sleep(duration.toMillis());
                }
            };

    /** Milliseconds since 1970. */
    long nowMs();

    void pause(Duration duration) throws InterruptedException;
}
