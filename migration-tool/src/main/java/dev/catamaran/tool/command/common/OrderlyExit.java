package dev.catamaran.tool.command.common;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Turns Ctrl-C and SIGTERM into an interrupt of this thread, and gives it time to clean up. */
public final class OrderlyExit implements AutoCloseable {

    private static final int LIMIT_SECONDS = 60;

    private final Thread worker = Thread.currentThread();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = new Thread(this::interruptAndWait, "orderly-exit");

    private volatile boolean requested;

    /** Whether the process has been told to end. */
    public boolean isRequested() {
        return requested;
    }

    public void watch() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void interruptAndWait() {
        requested = true;
        worker.interrupt();
        try {
            closed.await(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyEnding) {
            // the hook runs, and returns now
        }
    }
}
