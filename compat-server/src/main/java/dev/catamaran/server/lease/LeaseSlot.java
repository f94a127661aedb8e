package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everything known of one ephemeral instance: a lease for each holder, and the override. */
final class LeaseSlot {
    /** Decides which holder's declaration consumers see; the same on every member. */
    private static final Comparator<Lease> PREFERRED =
            Comparator.<Lease, Boolean>comparing(lease -> lease.instance.healthy())
                    .thenComparing(lease -> lease.state == LeaseState.ACTIVE && !lease.inDoubt)
                    .thenComparing(lease -> lease.stamp)
                    .thenComparing(lease -> lease.client);

    final InstanceKey key;
    final List<Lease> leases = new ArrayList<>(1);

    /** The part of the anti-entropy digest that covers this instance. */
    final int bucket;

    @Nullable LeaseOverride override;

    /** Until then a Nacos owner may not have heard of the last write, and cannot contradict it. */
    long guardedUntil = Lease.NEVER;

    /** When a lease was last seen live; the override ends some time after that. */
    long liveAt;

    LeaseSlot(InstanceKey key, long now) {
        this.key = key;
        this.bucket = Math.floorMod((key.hashCode() * 0x9E3779B1) >> 16, LeaseExchange.BUCKETS);
        this.liveAt = now;
    }

    @Nullable Lease lease(String client) {
        for (Lease lease : leases) {
            if (lease.client.equals(client)) {
                return lease;
            }
        }
        return null;
    }

    /** The lease that heartbeats keep alive. */
    @Nullable Lease beating() {
        for (Lease lease : leases) {
            if (lease.beats()) {
                return lease;
            }
        }
        return null;
    }

    /** The live lease that consumers see. */
    @Nullable Lease shown() {
        Lease best = null;
        for (Lease lease : leases) {
            if (lease.isLive() && (best == null || PREFERRED.compare(lease, best) > 0)) {
                best = lease;
            }
        }
        return best;
    }

    /** Whether the client has deregistered the instance since, over another connection. */
    boolean isRemovedAfter(Lease lease) {
        return leases.stream()
                .anyMatch(
                        other ->
                                other.state == LeaseState.DEREGISTERED
                                        && other.stamp.isAfter(lease.stamp));
    }

    InstanceRecord effective(InstanceRecord declared) {
        return override == null || override.changesNothing() ? declared : override.over(declared);
    }
}
