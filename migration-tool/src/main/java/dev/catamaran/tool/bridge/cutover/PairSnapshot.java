package dev.catamaran.tool.bridge.cutover;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.nacos.BadReplyException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One read of every selected service in both clusters.
 *
 * @param unread what could not be read, and why
 */
record PairSnapshot(List<Service> services, List<String> unread) {

    private static final int THREADS = 16;

    /** A service's instances in both clusters. */
    record Service(ServiceKey key, List<InstanceRecord> older, List<InstanceRecord> newer) {

        /** What a running bridge would do in this direction. */
        CopyPlan plan(ClusterPair pair, Direction direction) {
            return direction.equals(pair.toNew())
                    ? direction.planner().settled(older, newer)
                    : direction.planner().settled(newer, older);
        }
    }

    /** A read or write for one item. */
    interface Task<T> {
        void run(T item) throws IOException;
    }

    static PairSnapshot of(ClusterPair pair, Progress progress) throws InterruptedException {
        List<String> unread = new ArrayList<>();
        for (Direction direction : pair.directions()) {
            try {
                pair.discover(direction.source());
            } catch (IOException e) {
                unread.add("the namespaces: " + direction.source().explain(e));
            }
        }
        SortedSet<ServiceKey> keys = new TreeSet<>();
        for (Direction direction : pair.directions()) {
            BridgedCluster cluster = direction.target();
            for (String namespace : pair.namespaces()) {
                try {
                    keys.addAll(
                            cluster.member()
                                    .catalog()
                                    .summaries(namespace, false, labels -> false)
                                    .keySet());
                } catch (IOException e) {
                    unread.add("namespace " + namespace + ": " + cluster.explain(e));
                }
            }
        }
        keys.removeIf(key -> !pair.filter().includes(key));
        Map<ServiceKey, Service> services = new ConcurrentHashMap<>();
        unread.addAll(
                forEach(
                        "reading services",
                        keys,
                        progress,
                        key ->
                                services.put(
                                        key,
                                        new Service(
                                                key,
                                                read(pair.older(), key),
                                                read(pair.newer(), key)))));
        return new PairSnapshot(List.copyOf(new TreeMap<>(services).values()), List.copyOf(unread));
    }

    private static List<InstanceRecord> read(BridgedCluster cluster, ServiceKey key)
            throws IOException {
        try {
            return cluster.member().catalog().read(key).instances();
        } catch (BadReplyException e) {
            throw new BadReplyException(
                    "in %s, %s. Correct it there, or leave it out with --except"
                            .formatted(cluster, e.getMessage()),
                    e);
        } catch (IOException e) {
            throw new IOException(cluster.explain(e), e);
        }
    }

    /**
     * Runs a task for each item, several at once, and returns the failures as text. Gives up on the
     * remaining items when a server does not answer at all.
     */
    static <T> List<String> forEach(
            String what, Collection<T> items, Progress progress, Task<T> task)
            throws InterruptedException {
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        AtomicBoolean outage = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        progress.begins(what, items.size());
        try {
            List<Future<?>> results = new ArrayList<>();
            for (T item : items) {
                results.add(
                        threads.submit(
                                () -> {
                                    try {
                                        if (!outage.get()) {
                                            task.run(item);
                                        }
                                    } catch (BadReplyException e) {
                                        failures.add(item + ": " + e.getMessage());
                                    } catch (IOException e) {
                                        if (!outage.getAndSet(true)) {
                                            failures.add(
                                                    what
                                                            + " stopped at "
                                                            + item
                                                            + ": "
                                                            + e.getMessage());
                                        }
                                    }
                                    progress.advanced(1);
                                }));
            }
            for (Future<?> result : results) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(what + " failed", e.getCause());
        } finally {
            threads.shutdownNow();
            progress.ended();
        }
        return failures.stream().sorted().toList();
    }
}
