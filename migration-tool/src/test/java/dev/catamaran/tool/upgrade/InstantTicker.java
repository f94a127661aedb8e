package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.port.Ticker;
import java.time.Duration;

/** Virtual time for code that starts no thread. */
public final class InstantTicker implements Ticker {
    private long nowMs;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void pause(Duration duration) {
        nowMs += duration.toMillis();
    }

    @Override
    public Runnable repeat(Duration interval, Runnable task) {
        throw new AssertionError("a platform starts no thread");
    }
}
