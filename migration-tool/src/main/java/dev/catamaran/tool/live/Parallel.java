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

/** Sends one request for each of many things, several at once. */
public final class Parallel {

    public interface Request<K, V> {
        V ask(K key) throws IOException, InterruptedException;
    }

    private Parallel() {}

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
                answers.add(future.get());
            }
            return answers;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw failed;
            }
            if (e.getCause() instanceof Error fatal) {
                throw fatal;
            }
            throw new IllegalStateException("a thread of the reader broke", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            pool.shutdownNow();
        }
    }
}
