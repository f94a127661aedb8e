package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Reading.Answer;
import dev.catamaran.tool.upgrade.watch.Reading.NodeReading;
import dev.catamaran.tool.upgrade.watch.Reading.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Takes the watcher's readings, at all nodes at once and on connections of its own, so that a slow
 * node delays neither the others nor the driver.
 */
final class ClusterSampler implements AutoCloseable {

    /** Bounds the load on a large cluster at about 100 queries a second per node. */
    private static final int MAX_SERVICES = 200;

    /**
     * A call that takes longer counts as failed in this reading, and is not sent again until it
     * ends.
     */
    private static final long ROUND_LIMIT_MS = 3_000;

    private final Function<String, NodeReader> connect;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, NodeReader> readers = new HashMap<>();
    private final Map<Canary, Future<?>> writes = new HashMap<>();
    private volatile List<ServiceKey> sample = List.of();
    private volatile boolean sampled;

    ClusterSampler(Function<String, NodeReader> connect) {
        this.connect = connect;
    }

    /** Chooses the sample by hash, so that it is spread over all owners and changes little. */
    void sampleFrom(Collection<ServiceKey> services) {
        sampled = true;
        if (!services.isEmpty()) {
            sample =
                    services.stream()
                            .filter(key -> !key.group().equals(Canary.GROUP))
                            .sorted(
                                    Comparator.comparingInt(
                                            key -> key.toString().hashCode() * 0x9E3779B9))
                            .limit(MAX_SERVICES)
                            .toList();
        }
    }

    Reading read(List<String> nodes, List<Canary> canaries) throws InterruptedException {
        for (String address : sampled ? List.<String>of() : nodes) {
            try {
                // a resumed step has read no inventory yet
                LiveServer server = readers.computeIfAbsent(address, connect).server();
                sampleFrom(LiveRegistry.connect(server, Set.of(), 1).serviceKeys());
                break;
            } catch (IOException down) {
                // the next node lists the same services
            }
        }
        List<ServiceKey> services = new ArrayList<>(sample);
        canaries.stream()
                .filter(canary -> canary.kind() == Canary.Kind.EPHEMERAL)
                .map(CanaryCalls::service)
                .forEach(services::add);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ROUND_LIMIT_MS);
        String value = Long.toString(System.currentTimeMillis());
        Map<String, Set<String>> unedited = new ConcurrentHashMap<>();
        List<Future<Set<String>>> lists = new ArrayList<>();
        List<Future<Map<String, String>>> members = new ArrayList<>();
        for (String address : nodes) {
            NodeReader node = readers.computeIfAbsent(address, connect);
            lists.add(threads.submit(() -> list(node, services, unedited)));
            members.add(threads.submit(node::members));
        }
        for (Canary canary : canaries) {
            NodeReader node = readers.computeIfAbsent(nodes.get(canary.number() - 1), connect);
            Future<?> earlier = writes.get(canary);
            if (earlier == null || earlier.isDone()) {
                Callable<String> write =
                        () -> {
                            node.canary(canary).write(value);
                            return value;
                        };
                writes.put(canary, threads.submit(write));
            }
        }
        List<NodeReading> readings = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            Map<Write, String> failed = new EnumMap<>(Write.class);
            for (Map.Entry<Canary, Future<?>> write : writes.entrySet()) {
                try {
                    if (write.getKey().number() == i + 1 && canaries.contains(write.getKey())) {
                        await(write.getValue(), deadline);
                    }
                } catch (IOException e) {
                    failed.put(
                            Write.valueOf(write.getKey().kind().name()),
                            String.valueOf(e.getMessage()));
                }
            }
            readings.add(reading(nodes.get(i), lists.get(i), members.get(i), failed, deadline));
        }
        return new Reading(readings, Map.copyOf(unedited));
    }

    /** Returns a node's healthy ephemeral instances, and notes those without an edit. */
    private static Set<String> list(
            NodeReader node, List<ServiceKey> services, Map<String, Set<String>> unedited)
            throws IOException {
        // the server may have been replaced by one with another API
        node.identify();
        List<InstanceRecord> listed =
                InventoryReader.instances(node.server(), node.kind(), services);
        unedited.put(
                node.address(),
                listed.stream()
                        .filter(one -> !Edits.isEdited(one))
                        .map(one -> one.key().toString())
                        .collect(Collectors.toSet()));
        return InventoryReader.ephemeral(listed);
    }

    private static NodeReading reading(
            String address,
            Future<Set<String>> list,
            Future<Map<String, String>> members,
            Map<Write, String> failed,
            long deadline)
            throws InterruptedException {
        Set<String> down = new HashSet<>();
        try {
            for (Map.Entry<String, String> other : await(members, deadline).entrySet()) {
                if (other.getValue().equals("DOWN") && !other.getKey().equals(address)) {
                    down.add(other.getKey());
                }
            }
        } catch (IOException unknown) {
            // the list query tells whether the node serves
        }
        try {
            // one query after the other takes longer than a single call
            Set<String> instances =
                    await(list, deadline + TimeUnit.MILLISECONDS.toNanos(ROUND_LIMIT_MS));
            return new NodeReading(address, Answer.LISTED, "", instances, down, failed);
        } catch (IOException e) {
            list.cancel(true);
            Answer answer =
                    NodeReader.isNobody(e)
                            ? Answer.ABSENT
                            : isRefusal(e) ? Answer.FORBIDDEN : Answer.FAILED;
            return new NodeReading(
                    address, answer, String.valueOf(e.getMessage()), Set.of(), down, failed);
        }
    }

    private static boolean isRefusal(IOException e) {
        return e instanceof RefusedException || e.getCause() instanceof RefusedException;
    }

    private static <T> T await(Future<T> call, long deadline)
            throws IOException, InterruptedException {
        try {
            return call.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + ROUND_LIMIT_MS / 1000 + " s", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException(String.valueOf(e.getCause()), e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        readers.values().forEach(NodeReader::close);
    }
}
