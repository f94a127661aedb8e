package dev.catamaran.it.raft;

import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the time from sending a registration until a Nacos client's listener has the instance.
 * The client subscribes at the first member, and registrations go to all members in turn.
 */
final class PushLatency implements AutoCloseable {

    /** Each service changes every two seconds, so that a server has no changes to merge. */
    static final int SERVICES = 100;

    private static final long REGISTER_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Two polls of a 1.x client and some more; what has not arrived by then counts as failed. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(25);

    private record Pending(NacosClient.Subscription subscription, String prefix, long sentNanos) {}

    private final List<String> members;
    private final EphemeralRequests requests;
    private final NacosClient client;
    private final List<NacosClient.Subscription> subscriptions = new ArrayList<>();
    private int nextInstance;

    /** Registers instances from {@code firstInstance} on, a multiple of {@link #SERVICES}. */
    PushLatency(List<String> members, String clientVersion, int firstInstance, Path folder)
            throws IOException {
        this.members = members;
        this.requests = EphemeralRequests.withLongTimeouts(SERVICES);
        this.nextInstance = firstInstance;
        this.client = NacosClient.connect(clientVersion, members.subList(0, 1), folder);
        for (int service = 0; service < SERVICES; service++) {
            subscriptions.add(client.subscribe(requests.service(service)));
        }
    }

    WriteRate.Result measure(Duration time) {
        int count = (int) (time.toNanos() / REGISTER_EVERY_NANOS);
        Queue<Pending> pending = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> registering =
                CompletableFuture.runAsync(() -> register(count, pending));
        List<Long> tookNanos = new ArrayList<>();
        while (!registering.isDone() || !pending.isEmpty()) {
            pending.removeIf(
                    one -> {
                        boolean arrived =
                                one.subscription().last().stream()
                                        .anyMatch(host -> host.startsWith(one.prefix()));
                        long nanos = System.nanoTime() - one.sentNanos();
                        if (arrived) {
                            tookNanos.add(nanos);
                        }
                        return arrived || nanos > LIMIT_NANOS;
                    });
            LockSupport.parkNanos(LOOK_EVERY_NANOS);
        }
        registering.join();
        return new WriteRate.Result(time, tookNanos, count - tookNanos.size());
    }

    private void register(int count, Queue<Pending> pending) {
        List<LoadConnection> connections = members.stream().map(LoadConnection::new).toList();
        long begun = System.nanoTime();
        for (int i = 0; i < count; i++) {
            LockSupport.parkNanos(begun + i * REGISTER_EVERY_NANOS - System.nanoTime());
            int instance = nextInstance++;
            long sentNanos = System.nanoTime();
            if (requests.register(connections.get(i % connections.size()), instance, 1)) {
                String prefix = EphemeralRequests.address(instance) + " ";
                pending.add(new Pending(subscriptions.get(instance % SERVICES), prefix, sentNanos));
            }
        }
        connections.forEach(LoadConnection::close);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
