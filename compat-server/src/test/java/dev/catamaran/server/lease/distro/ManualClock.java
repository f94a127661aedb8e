package dev.catamaran.server.lease.distro;

import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/** A clock that moves only when the test advances it. */
final class ManualClock implements Clockwork {
    private long nowMs;

    void advance(long ms) {
        nowMs += ms;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    @Override
    public long wallMs() {
        return nowMs;
    }

    @Override
    public ScheduledExecutorService thread(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> T await(CompletableFuture<T> answer, Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <T> CompletableFuture<T> within(CompletableFuture<T> answer, Duration timeout) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void reach(Failpoint point) {}
}
