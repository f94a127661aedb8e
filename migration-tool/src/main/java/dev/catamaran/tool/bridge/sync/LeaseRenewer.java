package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Instances;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Renews the ephemeral copies of one service in one cluster. It reads nothing and has threads of
 * its own, so that neither a source that hangs nor a backlog of writes lets a copy expire.
 */
final class LeaseRenewer {

    private static final long RETRY_MILLIS = 5_000;

    private final ServiceKey service;
    private final BridgedCluster cluster;
    private volatile List<InstanceRecord> copies = List.of();
    private volatile long dueAt = Long.MAX_VALUE;
    private boolean adopted;

    LeaseRenewer(ServiceKey service, BridgedCluster cluster) {
        this.service = service;
        this.cluster = cluster;
    }

    /** Sets what is renewed. The first copies found are of unknown age, and are renewed at once. */
    synchronized void set(Collection<InstanceRecord> all) {
        copies = all.stream().filter(InstanceRecord::ephemeral).toList();
        if (!adopted) {
            adopted = true;
            dueAt = 0;
        }
    }

    /** Whether a renewal is due. If so, the caller must run {@link #renew}. */
    synchronized boolean claim(long now) {
        if (now < dueAt) {
            return false;
        }
        dueAt = copies.isEmpty() ? nextTurn(now) : Long.MAX_VALUE;
        return !copies.isEmpty();
    }

    /**
     * Sends a heartbeat for each copy.
     *
     * @return false if the cluster has lost one
     */
    boolean renew(ProblemLog notices) {
        long start = BridgeContext.now();
        long next = start + RETRY_MILLIS;
        boolean allThere = true;
        try {
            Instances writer = cluster.member().writer();
            boolean failed = false;
            for (InstanceRecord copy : copies) {
                try {
                    allThere &= writer.renew(copy);
                } catch (BadReplyException e) {
                    // the next copy may belong to a member that works
                    failed = true;
                    if (cluster.hold().isAnswering()) {
                        notices.once(
                                "%s fails to renew copies, first of %s: %s. Check that all its members run; the bridge tries again every 5 s"
                                        .formatted(cluster, service, e.getMessage()),
                                cluster,
                                "renewals");
                    }
                }
            }
            next = failed ? next : nextTurn(start);
        } catch (IOException e) {
            notices.failed(cluster, service, "is not renewed", e);
        } finally {
            dueAt = next;
        }
        return allThere;
    }

    /** Each service has a fixed turn in the period, which spreads the renewals evenly. */
    private long nextTurn(long now) {
        long period = CopyMarks.RENEWAL.toMillis();
        return now + period - Math.floorMod(now + service.hashCode() * 2_654_435_761L, period);
    }
}
