package dev.catamaran.tool.upgrade.process;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Says that the driver is still working whenever it has printed nothing for a while. */
public final class ProgressTimer implements AutoCloseable {
    private static final int SILENT_SECONDS = 14;

    /** A process has one terminal, and nothing may be printed into a question there. */
    private static final AtomicInteger OPEN_QUESTIONS = new AtomicInteger();

    private final AtomicInteger seconds = new AtomicInteger();
    private final Timer timer = new Timer("progress", true);

    /** Call this before the operator is asked, and {@link #answered} afterwards. */
    public static void asking() {
        OPEN_QUESTIONS.incrementAndGet();
    }

    public static void answered() {
        OPEN_QUESTIONS.decrementAndGet();
    }

    public void start(Consumer<String> log) {
        long period = Duration.ofSeconds(1).toMillis();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        tick(log);
                    }
                },
                period,
                period);
    }

    void tick(Consumer<String> log) {
        int silent = OPEN_QUESTIONS.get() > 0 ? 0 : seconds.incrementAndGet();
        if (silent > 0 && silent % SILENT_SECONDS == 0) {
            log.accept("  still working (%d s)".formatted(silent));
        }
    }

    /** The driver has printed a line. */
    public void reset() {
        seconds.set(0);
    }

    /** A Job has printed a line. It has a timer of its own, which must come first. */
    public void resetForJob() {
        seconds.set(-SILENT_SECONDS);
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
