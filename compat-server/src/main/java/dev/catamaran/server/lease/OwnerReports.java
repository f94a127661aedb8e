package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies what a Nacos server reports of the instances it owns. Every member imports for itself, so
 * imports carry no stamp and are not passed on.
 *
 * <p>The owner decides on content, health and removal, with two exceptions. It cannot contradict a
 * write that a Catamaran member has just taken. And while ownership is moving, Nacos servers drop
 * live instances and list them again seconds later, so removals then wait for evidence.
 */
public final class OwnerReports {
    /** How long a removal or a turn to unhealthy waits while ownership is moving. */
    private static final long GRACE_MS = 15_000;

    /** Time for a Nacos server to notice a member that has started, and to report to it. */
    private static final long FIRST_REPORT_MS = 30_000;

    /** A Nacos server reports a change this long after it happened. */
    private static final long SYNC_DELAY_MS = 1_000;

    private final LeaseStore store;
    private final LeaseExchange exchange;

    OwnerReports(LeaseStore store, LeaseExchange exchange) {
        this.store = store;
        this.exchange = exchange;
    }

    /**
     * Takes a Nacos 1.x server's list of a service.
     *
     * @param unsettled whether ownership may be moving
     */
    public void service(
            String server,
            ServiceKey service,
            Collection<InstanceRecord> listed,
            boolean unsettled) {
        Set<InstanceKey> keys = new HashSet<>();
        for (InstanceRecord instance : listed) {
            keys.add(instance.key());
            LeaseSlot slot = store.find(instance.key());
            Lease proxied = slot == null ? null : proxied(slot);
            if (proxied == null) {
                listed(server, ClientIds.beating(instance.key()), instance, unsettled, true);
            } else {
                echoed(proxied, instance, unsettled);
            }
        }
        LeaseStore.Service known = store.services.get(service);
        if (known != null) {
            for (LeaseSlot slot : known.slots.values()) {
                Lease lease = slot.beating();
                if (lease != null && lease.isLive() && !keys.contains(slot.key)) {
                    omitted(lease, unsettled);
                }
            }
        }
    }

    /** The connection for which a Catamaran member beats at the owner. */
    private static @Nullable Lease proxied(LeaseSlot slot) {
        return slot.leases.stream()
                .filter(lease -> lease.isLive() && !lease.member.isEmpty())
                .max(Comparator.comparing(lease -> lease.stamp))
                .orElse(null);
    }

    /** The echo of proxied heartbeats proves nothing, but may show an edit in the Nacos console. */
    private void echoed(Lease proxied, InstanceRecord instance, boolean unsettled) {
        LeaseSlot slot = proxied.slot;
        Lease beating = slot.beating();
        if (beating != null) {
            beating.voucher = null;
        }
        if (proxied.member.equals(store.self)
                && !unsettled
                && !isGuarded(slot)
                && !LeaseOverride.sameSettings(proxied.effective(), instance)) {
            exchange.override(slot, proxied.instance, instance);
        }
    }

    /**
     * Takes a Nacos 2.x server's list of a client's instances.
     *
     * @param voucher the server's connection to this member
     * @return whether all of it was applied; if not, it must be asked for again
     */
    public boolean client(
            String voucher, String client, Collection<InstanceRecord> listed, boolean unsettled) {
        boolean applied = true;
        Set<InstanceKey> keys = new HashSet<>();
        for (InstanceRecord instance : listed) {
            keys.add(instance.key());
            applied &= listed(voucher, client, instance, unsettled, false);
        }
        for (Lease lease : store.heldBy(client)) {
            if (lease.member.isEmpty() && !keys.contains(lease.slot.key)) {
                applied &= omitted(lease, unsettled);
            }
        }
        return applied;
    }

    /** Whether the client has deregistered one of these instances, and not registered it since. */
    public boolean anyDeregistered(String client, Collection<InstanceRecord> instances) {
        return instances.stream()
                .map(instance -> store.find(instance.key(), client))
                .anyMatch(lease -> lease != null && lease.state == LeaseState.DEREGISTERED);
    }

    /** A Nacos 2.x server says that a client is unchanged. */
    public void verified(String voucher, String client) {
        for (Lease lease : store.heldBy(client)) {
            if (lease.state == LeaseState.ACTIVE) {
                vouch(lease, voucher);
            }
        }
    }

    /** A Nacos 2.x server says that a client is gone. */
    public void disconnected(String client, boolean unsettled) {
        for (Lease lease : store.heldBy(client)) {
            if (lease.beats()) {
                omitted(lease, unsettled);
            } else if (lease.member.isEmpty() && lease.state == LeaseState.ACTIVE) {
                store.setState(lease, LeaseState.CLOSING);
                lease.expiresAt =
                        store.now
                                + (unsettled
                                        ? LeaseTable.RECONNECT_MS
                                        : LeaseTable.LINGER_MS - SYNC_DELAY_MS);
            }
        }
    }

    /** Adds an instance from a Nacos server's copy of all data, unless it is known already. */
    public void loaded(String client, InstanceRecord instance) {
        LeaseSlot slot = store.find(instance.key());
        if (slot == null || (slot.lease(client) == null && proxied(slot) == null)) {
            Lease lease = store.put(client, instance, LeaseState.ACTIVE);
            lease.imported = true;
            vouch(lease, null);
            awaitOwner(lease, store.now);
        }
    }

    /** Gives a lease that was loaded at the start the time until its owner reports it. */
    static void awaitOwner(Lease lease, long now) {
        lease.vouchedAt = now;
        if (lease.state == LeaseState.ACTIVE && !lease.beats()) {
            lease.expiresAt = now + FIRST_REPORT_MS;
        }
    }

    /**
     * Returns whether the report was applied.
     *
     * @param includesEdits true for Nacos 1.x, where an operator's edit replaces the record; Nacos
     *     2.x reports only what the client registered
     */
    private boolean listed(
            String voucher,
            String client,
            InstanceRecord instance,
            boolean unsettled,
            boolean includesEdits) {
        Lease lease = store.find(instance.key(), client);
        if (lease != null && !lease.member.isEmpty()) {
            return true;
        }
        boolean live = lease != null && lease.state == LeaseState.ACTIVE;
        boolean same =
                lease != null && live && LeaseOverride.sameSettings(lease.effective(), instance);
        LeaseSlot slot = store.slot(instance.key());
        // a server that missed a removal reports the instance once more, when it turns unhealthy
        boolean outdated = lease != null && !live && unsettled && !instance.healthy();
        if (outdated || (!same && ClientIds.isBeating(client) && isGuarded(slot))) {
            return false;
        }
        if (lease == null || !same) {
            boolean healthy =
                    (lease != null && live) ? lease.instance.healthy() : instance.healthy();
            // a change to a listed instance replaces the record; after a gap it is a client's redo
            boolean replaced = lease != null && live && lease.voucher != null && !unsettled;
            lease = store.put(client, instance.withHealthy(healthy), LeaseState.ACTIVE);
            lease.imported = true;
            if (replaced && slot.override != null && !slot.override.changesNothing()) {
                if (includesEdits) {
                    exchange.override(slot, lease.instance, lease.instance);
                } else if (!LeaseOverride.sameSettings(slot.override.base(), instance)) {
                    // as at a member, only the fields that the client declares anew win
                    exchange.override(slot, lease.instance, lease.effective());
                }
            }
        } else if (!lease.instance.instanceId().equals(instance.instanceId())) {
            // the owner numbers the instances that ask for it
            store.put(client, withId(lease.instance, instance.instanceId()), LeaseState.ACTIVE);
        }
        boolean doubted =
                !instance.healthy()
                        && lease.instance.healthy()
                        && lease.beats()
                        && (store.now - lease.provedAt < lease.timeouts.unhealthyMs()
                                || (unsettled && store.now - lease.vouchedAt < GRACE_MS));
        if (doubted) {
            lease.voucher = voucher;
            return false;
        }
        store.setHealthy(lease, instance.healthy());
        vouch(lease, voucher);
        return true;
    }

    private static InstanceRecord withId(InstanceRecord instance, String id) {
        return new InstanceRecord(
                instance.key(),
                instance.weight(),
                instance.enabled(),
                instance.healthy(),
                true,
                instance.metadata(),
                id,
                instance.extras());
    }

    private void vouch(Lease lease, @Nullable String voucher) {
        LeaseTimeouts timeouts = lease.timeouts;
        lease.voucher = voucher;
        lease.vouchedAt = store.now;
        lease.unhealthyAt = store.now + timeouts.unhealthyMs();
        if (!lease.beats()) {
            lease.expiresAt = store.now + LeaseTable.RECONNECT_MS;
        } else if (lease.instance.healthy()) {
            lease.expiresAt = store.now + timeouts.expiryMs();
        } else {
            lease.expiresAt =
                    store.now
                            + Math.max(
                                    LeaseTable.LINGER_MS,
                                    timeouts.expiryMs() - timeouts.unhealthyMs());
        }
    }

    /** Returns whether the lease has ended. */
    private boolean omitted(Lease lease, boolean unsettled) {
        lease.voucher = null;
        if (lease.beats() && isGuarded(lease.slot)) {
            return false;
        }
        if (lease.beats() && unsettled && lease.instance.healthy()) {
            if (!lease.isOmitted()) {
                lease.omittedAt = store.now;
            }
            lease.expiresAt = Math.min(lease.expiresAt, store.now + GRACE_MS);
            lease.unhealthyAt = Math.max(lease.unhealthyAt, lease.expiresAt);
            return false;
        }
        store.end(lease, LeaseState.DROPPED);
        if (!lease.beats()) {
            store.endLingering(lease.slot);
        }
        return true;
    }

    private boolean isGuarded(LeaseSlot slot) {
        return store.now < slot.guardedUntil;
    }
}
