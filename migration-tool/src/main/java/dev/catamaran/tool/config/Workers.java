package dev.catamaran.tool.config;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Runs a task for each of many keys on some threads, without a queue of the keys. */
final class Workers {

    /** A content is copied several times on its way, so this bounds the heap to about 64 MB. */
    private static final int MAX_BYTES_AT_ONCE = 8 << 20;

    interface Task {
        void run(String key) throws IOException;
    }

    private Workers() {}

    /**
     * Returns when all tasks have ended. After a failure no more are begun.
     *
     * @param bytes about how large the content of a key is
     * @throws IOException the failure of a task
     */
    static void forEach(Iterable<String> keys, int parallel, ToIntFunction<String> bytes, Task task)
            throws IOException {
        Iterator<String> remaining = keys.iterator();
        Semaphore room = new Semaphore(MAX_BYTES_AT_ONCE, true);
        AtomicBoolean failed = new AtomicBoolean();
        Callable<Boolean> worker =
                () -> {
                    try {
                        String key = next(remaining);
                        for (; key != null && !failed.get(); key = next(remaining)) {
                            int size = Math.min(bytes.applyAsInt(key), MAX_BYTES_AT_ONCE);
                            room.acquire(size);
                            try {
                                task.run(key);
                            } finally {
                                room.release(size);
                            }
                        }
                        return true;
                    } catch (IOException | RuntimeException e) {
                        failed.set(true);
                        throw e;
                    }
                };
        run(worker, parallel);
    }

    private static @Nullable String next(Iterator<String> remaining) {
        synchronized (remaining) {
            return remaining.hasNext() ? remaining.next() : null;
        }
    }

    private static void run(Callable<Boolean> worker, int parallel) throws IOException {
        List<Callable<Boolean>> all = new ArrayList<>();
        for (int i = 0; i < parallel; i++) {
            all.add(worker);
        }
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        try {
            for (Future<Boolean> ended : threads.invokeAll(all)) {
                ended.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a worker thread broke", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            threads.shutdownNow();
        }
    }
}
