package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides when leases turn unhealthy and end. Every member applies these timers itself; expiry is
 * never a message.
 *
 * <p>Silence counts only while this member could have heard the client. While it cannot, because it
 * stalled, another server is silent, or a Nacos server owns the lease, the deadlines move with the
 * clock. So whenever such a pause ends, the lease has the time left that it had before.
 */
final class LeaseTimers {
    /** No pause but a stall or a disabled check keeps a lease longer than this without evidence. */
    static final long LONGEST_PAUSE_MS = 180_000;

    /** A longer time between two sweeps means that this process stood still. */
    private static final long STALL_MS = 1_000;

    /** The clients' default heartbeat interval. */
    private static final long BEAT_MS = 5_000;

    private static final long TOMBSTONE_MS = 600_000;
    private static final long REVIVABLE_MS = 180_000;

    /** How long ended leases are kept while the table is more than half full. */
    private static final long CROWDED_MS = 10_000;

    private static final long OVERRIDE_MS = 60_000;

    /**
     * A Nacos 1.x owner lists a proxied instance this long after its member died: the lead of the
     * exported heartbeat, the expiry timeout, and one check.
     */
    private static final long ECHO_MS = 100_000;

    private final LeaseStore store;
    private final LeaseLimits limits;
    private long sweptAt = Lease.NEVER;
    private boolean keepsSilent;

    /**
     * What a sweep must know of the cluster.
     *
     * @param checksEnabled the switch {@code healthCheckEnabled}
     * @param heard other Catamaran members that are heard from
     * @param silent servers that do not answer although their ports are not known to be closed
     * @param nacosOwns whether a Nacos server owns a beating instance
     * @param serverConnections open connections of Nacos 2.x servers to this member
     */
    record Conditions(
            boolean checksEnabled,
            Set<String> heard,
            Set<String> silent,
            Predicate<InstanceKey> nacosOwns,
            Set<String> serverConnections) {}

    LeaseTimers(LeaseStore store, LeaseLimits limits) {
        this.store = store;
        this.limits = limits;
    }

    void keepSilentInstances() {
        keepsSilent = true;
    }

    /** Takes a heartbeat of the given time, which revives the lease if it has ended. */
    void renew(Lease lease, long at) {
        if (at < lease.provedAt || at + lease.timeouts.expiryMs() <= store.now) {
            return;
        }
        if (lease.isOmitted()) {
            // Nacos servers are given it again
            store.changed(lease);
        }
        lease.provedAt = at;
        lease.unhealthyAt = Math.max(lease.unhealthyAt, at + lease.timeouts.unhealthyMs());
        lease.expiresAt = Math.max(lease.expiresAt, at + lease.timeouts.expiryMs());
        store.setState(lease, LeaseState.ACTIVE);
        if (at + lease.timeouts.unhealthyMs() > store.now) {
            store.setHealthy(lease, true);
        }
    }

    /**
     * Applies all deadlines.
     *
     * @param connections the clients' open connections to this member
     * @return the leases that name this member although it does not have their connection
     */
    List<Lease> sweep(Conditions conditions, Set<String> connections) {
        long elapsed = sweptAt == Lease.NEVER ? 0 : store.now - sweptAt;
        sweptAt = store.now;
        List<Lease> orphans = new ArrayList<>();
        Iterator<LeaseStore.Service> services = store.services.values().iterator();
        while (services.hasNext()) {
            LeaseStore.Service service = services.next();
            Iterator<LeaseSlot> slots = service.slots.values().iterator();
            while (slots.hasNext()) {
                LeaseSlot slot = slots.next();
                for (int i = slot.leases.size() - 1; i >= 0; i--) {
                    Lease lease = slot.leases.get(i);
                    if (!lease.isLive()) {
                        forgetIfOld(lease);
                        continue;
                    }
                    slot.liveAt = store.now;
                    service.liveAt = store.now;
                    if (lease.inDoubt && !lease.member.isEmpty() && slot.isRemovedAfter(lease)) {
                        store.end(lease, LeaseState.CLOSED);
                    } else if (isOrphan(lease, connections)) {
                        orphans.add(lease);
                    } else if (isPaused(lease, conditions) || elapsed > STALL_MS) {
                        postpone(lease, elapsed);
                    } else if (isUnchecked(lease, conditions)) {
                        deferByOneBeat(lease);
                    } else {
                        applyDeadlines(lease);
                    }
                }
                if (slot.override != null && store.now - slot.liveAt > OVERRIDE_MS) {
                    store.setOverride(slot, null);
                }
                if (slot.leases.isEmpty() && slot.override == null) {
                    slots.remove();
                }
            }
            if (service.slots.isEmpty()) {
                services.remove();
            }
        }
        return orphans;
    }

    private boolean isOrphan(Lease lease, Set<String> connections) {
        return lease.state == LeaseState.ACTIVE
                && lease.member.equals(store.self)
                && !connections.contains(lease.client);
    }

    private boolean isPaused(Lease lease, Conditions conditions) {
        if (lease.state == LeaseState.CLOSING) {
            return false;
        }
        boolean anySilent = !conditions.silent().isEmpty();
        boolean recent = store.now - lease.evidenceAt() < LONGEST_PAUSE_MS;
        if (lease.beats()) {
            if (lease.voucher != null && !conditions.nacosOwns().test(lease.slot.key)) {
                lease.voucher = null;
            }
            boolean unheard =
                    isUnchecked(lease, conditions) && conditions.nacosOwns().test(lease.slot.key);
            // a client beats at any server, so the silent one may be hearing it
            return unheard || (recent && (anySilent || lease.voucher != null));
        }
        if (lease.member.isEmpty()) {
            boolean vouched =
                    lease.voucher != null && conditions.serverConnections().contains(lease.voucher);
            setInDoubt(lease, !vouched);
            return recent && (vouched || anySilent);
        }
        boolean heard =
                lease.member.equals(store.self) || conditions.heard().contains(lease.member);
        setInDoubt(lease, !heard);
        if (heard) {
            lease.provedAt = store.now;
            lease.expiresAt = store.now + LeaseTable.RECONNECT_MS;
        }
        return heard || (recent && conditions.silent().contains(lease.member));
    }

    /** The switch stops expiry, but not a removal that the owner has reported. */
    private static boolean isUnchecked(Lease lease, Conditions conditions) {
        return !conditions.checksEnabled()
                && lease.beats()
                && lease.state != LeaseState.CLOSING
                && !lease.isOmitted();
    }

    /**
     * Silence still counts while checks are off, as in Nacos. Otherwise a dead instance would
     * outlast the short gaps between the pauses of an upgrade.
     */
    private void deferByOneBeat(Lease lease) {
        lease.unhealthyAt = Math.max(lease.unhealthyAt, store.now + BEAT_MS);
        lease.expiresAt = Math.max(lease.expiresAt, store.now + BEAT_MS);
    }

    private void setInDoubt(Lease lease, boolean inDoubt) {
        if (lease.inDoubt != inDoubt) {
            lease.inDoubt = inDoubt;
            if (lease.slot.leases.size() > 1) {
                store.changed(lease);
            }
        }
    }

    /** No pause gives a lease more than a full timeout. */
    private void postpone(Lease lease, long elapsed) {
        long full = lease.beats() ? lease.timeouts.expiryMs() : LeaseTable.RECONNECT_MS;
        lease.unhealthyAt =
                Math.min(lease.unhealthyAt + elapsed, store.now + lease.timeouts.unhealthyMs());
        lease.expiresAt =
                Math.max(lease.expiresAt, Math.min(lease.expiresAt + elapsed, store.now + full));
    }

    private void applyDeadlines(Lease lease) {
        if (keepsSilent
                && lease.beats()
                && lease.state == LeaseState.ACTIVE
                && !lease.isOmitted()) {
            // the deadline stays just ahead, since other members are sent the time that is left
            lease.expiresAt = Math.max(lease.expiresAt, store.now + STALL_MS);
        }
        if (store.now < lease.expiresAt) {
            if (lease.beats() && store.now >= lease.unhealthyAt) {
                store.setHealthy(lease, false);
            }
        } else if (lease.state == LeaseState.CLOSING) {
            store.end(lease, LeaseState.CLOSED);
            store.guard(lease.slot);
        } else {
            store.end(lease, LeaseState.EXPIRED);
            if (!lease.member.isEmpty() && lease.slot.shown() == null) {
                lease.slot.guardedUntil = store.now + ECHO_MS;
            }
        }
    }

    private void forgetIfOld(Lease lease) {
        boolean revivable = lease.state == LeaseState.EXPIRED || lease.state == LeaseState.DROPPED;
        long kept =
                store.bytes > limits.totalBytes() / 2
                        ? CROWDED_MS
                        : revivable ? REVIVABLE_MS : TOMBSTONE_MS;
        if (store.now - lease.expiresAt > kept) {
            lease.slot.leases.remove(lease);
            store.bytes -= LeaseStore.size(lease.instance);
        }
    }
}
