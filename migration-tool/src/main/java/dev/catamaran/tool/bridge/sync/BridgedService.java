package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.live.nacos.ServiceState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * One service: reads it in both clusters, has both directions planned, and knows when it is due.
 */
final class BridgedService {

    private static final long READ_RETRY_MILLIS = 5_000;

    /** A value that keeps changing back and forth can elude the sweeps, so it is read again. */
    private static final long AFTER_WRITE_MILLIS = 30_000;

    private static final long AT_REST_MILLIS = 300_000;

    private final BridgeContext context;
    private final ServiceKey key;
    private final InstanceCopier toNew;
    private final InstanceCopier toOld;
    private final Consumer<BridgedCluster> copiedFrom;
    private long dueAt;
    private boolean running;
    private boolean adopted;
    private volatile long wroteAt = -AT_REST_MILLIS;
    private volatile List<BridgedCluster> awaited = List.of();
    private volatile boolean unreadable;
    private volatile boolean absent;

    /**
     * Reads nothing yet.
     *
     * @param copiedFrom takes the source of each round of writes
     */
    BridgedService(BridgeContext context, ServiceKey key, Consumer<BridgedCluster> copiedFrom) {
        this.copiedFrom = copiedFrom;
        this.context = context;
        this.key = key;
        toNew = new InstanceCopier(context, key, context.pair().toNew());
        toOld = new InstanceCopier(context, key, context.pair().toOld());
    }

    List<InstanceCopier> copiers() {
        return List.of(toNew, toOld);
    }

    boolean hasProblem() {
        return unreadable || toNew.hasProblem() || toOld.hasProblem();
    }

    /** Whether neither cluster has the service, and nothing is pending. */
    synchronized boolean isGone(long now) {
        return absent && !running && dueAt > now;
    }

    synchronized void changed() {
        dueAt = 0;
    }

    /** Whether the service is due. If so, the caller must run {@link #reconcile}. */
    synchronized boolean claim(long now) {
        if (running || now < wroteAt + InstanceCopier.SETTLE_MILLIS) {
            return false;
        }
        boolean released = awaited.stream().anyMatch(cluster -> isReady(cluster, now));
        if (now < dueAt && !released) {
            return false;
        }
        running = true;
        dueAt = InstanceCopier.NEVER;
        return true;
    }

    /** Whether a cluster that this service waits for answers again, or its hold has ended. */
    private boolean isReady(BridgedCluster cluster, long now) {
        InstanceCopier from = cluster.equals(context.pair().older()) ? toNew : toOld;
        return from.plan().held() > 0 ? !cluster.hold().isOn(now) : cluster.hold().isAnswering();
    }

    void reconcile() {
        long next = BridgeContext.now() + READ_RETRY_MILLIS;
        try {
            next = readAndWrite();
        } finally {
            synchronized (this) {
                running = false;
                dueAt = Math.min(dueAt, next);
            }
        }
    }

    private long readAndWrite() {
        List<BridgedCluster> waitFor = new ArrayList<>();
        unreadable = false;
        Optional<ServiceState> older = read(context.pair().older(), waitFor);
        Optional<ServiceState> newer = read(context.pair().newer(), waitFor);
        long readAt = BridgeContext.now();
        long next = Math.min(toNew.replan(older, newer), toOld.replan(newer, older));
        for (InstanceCopier copier : copiers()) {
            if (copier.plan().held() > 0) {
                waitFor.add(copier.direction().source());
            }
        }
        awaited = waitFor;
        if (older.isEmpty() || newer.isEmpty()) {
            absent = false;
            return unreadable ? readAt + READ_RETRY_MILLIS : InstanceCopier.NEVER;
        }
        absent = older.get().settings().isEmpty() && newer.get().settings().isEmpty();
        boolean hasWrites = copiers().stream().anyMatch(one -> !one.plan().writes().isEmpty());
        boolean first = !adopted;
        adopted = true;
        if (first && hasWrites) {
            // goes to the back of the queue: after a restart, all copies are adopted before any
            // write can use up the rate limit
            return readAt;
        }
        next = Math.min(next, toNew.write(older.get(), newer.get(), readAt));
        next = Math.min(next, toOld.write(newer.get(), older.get(), readAt));
        long now = BridgeContext.now();
        for (InstanceCopier copier : copiers()) {
            if (!copier.plan().writes().isEmpty()) {
                wroteAt = now;
                copiedFrom.accept(copier.direction().source());
            }
        }
        long rest = now - wroteAt < AFTER_WRITE_MILLIS ? AFTER_WRITE_MILLIS : AT_REST_MILLIS;
        return Math.min(next, now + ThreadLocalRandom.current().nextLong(rest, rest * 3 / 2));
    }

    /** Does not call a cluster that is down: every worker would wait for its timeouts. */
    private Optional<ServiceState> read(BridgedCluster cluster, List<BridgedCluster> waitFor) {
        if (!cluster.hold().isAnswering()) {
            waitFor.add(cluster);
            return Optional.empty();
        }
        try {
            return Optional.of(cluster.member().catalog().read(key));
        } catch (IOException e) {
            unreadable = true;
            context.notices().failed(cluster, key, "is not bridged", e);
            return Optional.empty();
        }
    }
}
