package dev.catamaran.tool.live;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Sends one request for each of many things, several at once. */
public final class Parallel {

    public interface Request<K, V> {
        V ask(K key) throws IOException, InterruptedException;
    }

    private Parallel() {}

    /** A reading that has begun, or the work that makes it. */
    public interface Reading<V> {
        V get() throws IOException, InterruptedException;
    }

    /** The answers in the order of the keys; the first failure ends all. */
    public static <K, V> List<V> map(Collection<K> keys, int threads, Request<K, V> request)
            throws IOException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<V>> futures = new ArrayList<>();
            for (K key : keys) {
                futures.add(pool.submit(() -> request.ask(key)));
            }
            List<V> answers = new ArrayList<>();
            for (Future<V> future : futures) {
                answers.add(answerOf(future));
            }
            return answers;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            pool.shutdownNow();
        }
    }

    /** Begins work that changes nothing, so the caller need not ask for its result. */
    public static <V> Reading<V> begin(Reading<V> work) {
        FutureTask<V> task = new FutureTask<>(work::get);
        Thread thread = new Thread(task, "reading");
        thread.setDaemon(true);
        thread.start();
        return () -> answerOf(task);
    }

    private static <V> V answerOf(Future<V> future) throws IOException, InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw failed;
            }
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw new IllegalStateException("a thread of the reader broke", e.getCause());
        }
    }
}
