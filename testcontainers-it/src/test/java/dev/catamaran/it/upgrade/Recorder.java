package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.RecordingBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Collects a {@link Recording} in real time. */
final class Recorder extends RecordingBuilder {

    /** Monotonic, yet close to the wall clock by which servers write their logs. */
    private final long originMs = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    Recorder() {
        super(false);
    }

    interface Call {
        void run() throws IOException;
    }

    long now() {
        return originMs + System.nanoTime() / 1_000_000;
    }

    /** Lets time pass, where the passing of time is what is tested. */
    void idle(Duration duration) {
        long until = now() + duration.toMillis();
        while (now() < until && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos((until - now()) * 1_000_000);
        }
    }

    /** Times a call; one that fails may still take effect, so it never ends. */
    Span timed(Call call) {
        long from = now();
        try {
            call.run();
            return new Span(from, now());
        } catch (IOException e) {
            return new Span(from, Recording.NEVER);
        }
    }

    Recording snapshot(List<Expiry> expiries) {
        return build(now(), expiries, List.of());
    }
}
