package dev.catamaran.tool.upgrade.node;

import dev.catamaran.tool.upgrade.port.Ticker;
import java.time.Duration;

/** A clock that advances only by pauses. */
final class VirtualTime implements Ticker {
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
        throw new UnsupportedOperationException();
    }
}
