package dev.catamaran.tool.upgrade;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Does the same work for several nodes side by side. */
public final class Concurrently {
    /** The work for one node. It reports a failure in its result, so that the others can finish. */
    public interface Task<N, R> {
        R run(N node) throws InterruptedException;
    }

    private Concurrently() {}

    /** Waits for all, and returns the results in the order of the nodes. */
    public static <N, R> List<R> map(List<N> nodes, Task<N, R> task) throws InterruptedException {
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            List<R> results = new ArrayList<>();
            for (Future<R> future :
                    pool.invokeAll(
                            nodes.stream()
                                    .<Callable<R>>map(node -> () -> task.run(node))
                                    .toList())) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
