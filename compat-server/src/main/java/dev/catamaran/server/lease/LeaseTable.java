package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All ephemeral instances of the cluster as one member knows them, and what clients do to them.
 *
 * <p>Pure and single-threaded: the caller supplies the time with {@link #advance}, takes a step,
 * and collects its effects with {@link #takeChanges}. The other steps are in {@link LeaseTimers}
 * (expiry), {@link LeaseExchange} (other members) and {@link OwnerReports} (Nacos servers).
 */
public final class LeaseTable {
    /** Covers a client's reconnect and the three-second tick at which it registers again. */
    public static final long LINGER_MS = 5_000;

    /** The same when the server, not the client, ended the connection. */
    public static final long RECONNECT_MS = 15_000;

    /** A heartbeat that was under way during a removal arrives within this time. */
    private static final long LATE_BEAT_MS = 5_000;

    /** How long a service is still listed after its last instance, as in Nacos 2.x. */
    private static final long EMPTY_SERVICE_MS = 60_000;

    private final LeaseStore store;
    private final LeaseLimits limits;
    private final LeaseTimers timers;
    private final LeaseExchange exchange;
    private final OwnerReports reports;
    private final Set<String> connections = new HashSet<>();

    /** How a heartbeat was taken. */
    public enum Beat {
        RENEWED,
        /** The instance was removed a moment ago; the heartbeat must not bring it back. */
        LATE,
        UNKNOWN
    }

    /**
     * A live lease.
     *
     * @param client its holder; see {@link ClientIds}
     * @param member the Catamaran member that holds its connection; empty for other holders
     * @param instance the instance with the operator's override
     * @param confirmed false while it only lingers for a connection that is gone, or after a Nacos
     *     server has removed it
     */
    public record Held(String client, String member, InstanceRecord instance, boolean confirmed) {}

    public LeaseTable(String self, LeaseLimits limits) {
        this.store = new LeaseStore(self);
        this.limits = limits;
        this.timers = new LeaseTimers(store, limits);
        this.exchange = new LeaseExchange(store, timers);
        this.reports = new OwnerReports(store, exchange);
    }

    /**
     * Obeys {@code nacos.naming.expireInstance=false}: without heartbeats an instance only turns
     * unhealthy.
     */
    public void keepSilentInstances() {
        timers.keepSilentInstances();
    }

    /**
     * Sets the time of the next steps.
     *
     * @param nowMs a monotonic clock, which alone decides on expiry
     * @param wallMs the wall clock, which only seeds stamps
     */
    public void advance(long nowMs, long wallMs) {
        store.now = nowMs;
        store.wallMs = wallMs;
    }

    public Optional<LeaseChanges> takeChanges() {
        return store.takeChanges();
    }

    public OwnerReports reports() {
        return reports;
    }

    LeaseExchange exchange() {
        return exchange;
    }

    /** Applies the timers. A connection that this member held before a restart is closed here. */
    void sweep(LeaseTimers.Conditions conditions) {
        for (Lease orphan : timers.sweep(conditions, connections)) {
            close(orphan, Math.min(RECONNECT_MS, orphan.expiresAt - store.now));
        }
    }

    /**
     * Registers an instance that heartbeats keep alive.
     *
     * @throws LeaseLimits.ExceededException if it is too large or the table is full
     */
    public void register(InstanceRecord instance) {
        checkRoom(instance);
        write(ClientIds.beating(instance.key()), "", instance);
    }

    /** Throws what {@link #register} would throw. */
    public void checkRoom(InstanceRecord instance) {
        long size = LeaseStore.size(instance);
        if (size > limits.instanceBytes()) {
            throw new LeaseLimits.ExceededException(
                    "the metadata of %s takes more than %d bytes; register less"
                            .formatted(instance.key().address(), limits.instanceBytes()));
        }
        // an instance that is already listed may always register again unchanged
        boolean grows =
                instance(instance.key()).filter(known -> size <= LeaseStore.size(known)).isEmpty();
        if (grows && store.bytes + size > limits.totalBytes()) {
            throw new LeaseLimits.ExceededException(
                    "ephemeral instances fill this member's limit of %d bytes; give it a larger heap"
                            .formatted(limits.totalBytes()));
        }
    }

    private void write(String client, String member, InstanceRecord instance) {
        Lease lease = store.put(client, instance, LeaseState.ACTIVE);
        lease.member = member;
        lease.inDoubt = false;
        lease.provedAt = store.now;
        lease.unhealthyAt = store.now + lease.timeouts.unhealthyMs();
        lease.expiresAt = store.now + (lease.beats() ? lease.timeouts.expiryMs() : RECONNECT_MS);
        exchange.written(lease);
        LeaseOverride override = lease.slot.override;
        if (override != null
                && !override.changesNothing()
                && !LeaseOverride.sameSettings(override.base(), instance)) {
            // a field declared anew has won, and must keep winning if it is declared back later
            exchange.override(lease.slot, lease.instance, lease.effective());
        }
    }

    /** Removes an instance that heartbeats keep alive, whether or not this member knows it yet. */
    public void deregister(InstanceKey key) {
        tombstone(ClientIds.beating(key), "", key);
    }

    private void tombstone(String client, String member, InstanceKey key) {
        if (store.find(key) == null && store.bytes > limits.totalBytes()) {
            return;
        }
        InstanceRecord bare = InstanceRecord.persistent(key, 1, true, Map.of());
        Lease lease = store.put(client, bare, LeaseState.DEREGISTERED);
        lease.member = member;
        lease.expiresAt = store.now;
        store.endLingering(lease.slot);
        exchange.written(lease);
    }

    /**
     * Takes a heartbeat. One for a lease that expired recently revives it with all its fields.
     *
     * @param nacosOwns whether a Nacos server owns the instance, and so decides on its content
     */
    public Beat beat(InstanceKey key, boolean nacosOwns) {
        LeaseSlot slot = store.find(key);
        Lease lease = slot == null ? null : slot.beating();
        if (lease == null) {
            return Beat.UNKNOWN;
        }
        boolean removed =
                lease.state == LeaseState.DEREGISTERED || lease.state == LeaseState.DROPPED;
        if (removed && store.now - lease.expiresAt < LATE_BEAT_MS) {
            return Beat.LATE;
        }
        if (lease.state == LeaseState.DEREGISTERED) {
            return Beat.UNKNOWN;
        }
        // members import and expire independently; a stamp makes them agree on the content again
        boolean revived = !lease.isLive();
        timers.renew(lease, store.now);
        if (revived) {
            exchange.written(lease);
        } else if (lease.imported && !nacosOwns) {
            exchange.restamped(lease);
        } else {
            exchange.renewed(lease);
        }
        return Beat.RENEWED;
    }

    /** Lets a gRPC connection to this member hold instances. */
    public void connected(String connection) {
        connections.add(connection);
    }

    /** Ends a connection's instances after a grace period in which its client can come back. */
    public void disconnected(String connection, long lingerMs) {
        if (connections.remove(connection)) {
            store.heldBy(connection).forEach(lease -> close(lease, lingerMs));
        }
    }

    private void close(Lease lease, long lingerMs) {
        if (lease.slot.isRemovedAfter(lease)) {
            store.end(lease, LeaseState.CLOSED);
        } else {
            store.setState(lease, LeaseState.CLOSING);
            lease.expiresAt = store.now + lingerMs;
        }
        exchange.written(lease);
    }

    /**
     * Replaces what a connection holds in one service.
     *
     * @return false if the connection has closed meanwhile
     * @throws LeaseLimits.ExceededException if a limit would be passed
     */
    public boolean publish(String connection, ServiceKey service, List<InstanceRecord> instances) {
        if (!connections.contains(connection)) {
            return false;
        }
        Set<InstanceKey> keys = new HashSet<>();
        long bytes = 0;
        for (InstanceRecord instance : instances) {
            checkRoom(instance);
            keys.add(instance.key());
            bytes += LeaseStore.size(instance);
        }
        int count = keys.size();
        List<InstanceKey> replaced = new ArrayList<>();
        for (Lease lease : store.heldBy(connection)) {
            if (!lease.slot.key.service().equals(service)) {
                count++;
                bytes += LeaseStore.size(lease.instance);
            } else if (!keys.contains(lease.slot.key)) {
                replaced.add(lease.slot.key);
            }
        }
        if (count > limits.connectionLeases() || bytes > limits.connectionBytes()) {
            throw new LeaseLimits.ExceededException(
                    "one connection may hold %d instances of %d bytes in all; use several clients"
                            .formatted(limits.connectionLeases(), limits.connectionBytes()));
        }
        replaced.forEach(key -> tombstone(connection, store.self, key));
        instances.forEach(instance -> write(connection, store.self, instance));
        return true;
    }

    /**
     * Removes what a connection holds in the service of {@code named}, whatever its address, as
     * Nacos does. The named instance may still be held by the client's previous connection.
     */
    public void withdraw(String connection, InstanceKey named) {
        for (Lease lease : store.heldBy(connection)) {
            if (lease.slot.key.service().equals(named.service()) && !lease.slot.key.equals(named)) {
                tombstone(connection, store.self, lease.slot.key);
            }
        }
        tombstone(connection, store.self, named);
    }

    /**
     * Lays an operator's weight, enabled flag and metadata over an instance.
     *
     * @return false if there is no such instance
     */
    public boolean edit(InstanceRecord edited) {
        Lease shown = shown(edited.key());
        if (shown == null) {
            return false;
        }
        checkRoom(edited);
        exchange.override(shown.slot, shown.instance, edited);
        return true;
    }

    /** Withdraws an override, unless a newer one has replaced it. */
    public void withdrawOverride(LeaseOverride override) {
        LeaseSlot slot = store.find(override.base().key());
        if (slot != null && override.equals(slot.override)) {
            exchange.override(slot, override.base(), override.base());
        }
    }

    /** The overrides that change something. */
    public List<LeaseOverride> overrides() {
        return store.slots()
                .map(slot -> slot.override)
                .filter(override -> override != null && !override.changesNothing())
                .toList();
    }

    /** Keeps Nacos owners from contradicting a write that has not reached them yet. */
    public void unconfirmed(InstanceKey key) {
        LeaseSlot slot = store.find(key);
        if (slot != null) {
            exchange.unconfirmed(slot);
        }
    }

    private @Nullable Lease shown(InstanceKey key) {
        LeaseSlot slot = store.find(key);
        return slot == null ? null : slot.shown();
    }

    /** An instance as consumers see it. */
    public Optional<InstanceRecord> instance(InstanceKey key) {
        return Optional.ofNullable(shown(key)).map(Lease::effective);
    }

    /** A declaration as consumers would see it, under the operator's override. */
    public InstanceRecord preview(InstanceRecord declared) {
        LeaseSlot slot = store.find(declared.key());
        return slot == null ? declared : slot.effective(declared);
    }

    /** The instances of a service in key order; the same list until something changes. */
    public List<InstanceRecord> instances(ServiceKey key) {
        LeaseStore.Service service = store.services.get(key);
        return service == null ? List.of() : store.view(service);
    }

    /** Whether a service has instances, or had some within the last minute. */
    public boolean isListed(ServiceKey key) {
        LeaseStore.Service service = store.services.get(key);
        return service != null
                && (store.now - service.liveAt < EMPTY_SERVICE_MS
                        || !store.view(service).isEmpty());
    }

    /** Stops listing a service that has no instances. */
    public void unlist(ServiceKey key) {
        LeaseStore.Service service = store.services.get(key);
        if (service != null) {
            service.liveAt = Lease.NEVER;
        }
    }

    /** Every service with a lease or a tombstone. */
    public List<ServiceKey> services() {
        return List.copyOf(store.services.keySet());
    }

    /** Every holder of a live lease. */
    public List<String> clients() {
        return List.copyOf(store.clients.keySet());
    }

    public List<Held> heldBy(String client) {
        return store.heldBy(client).stream().map(LeaseTable::held).toList();
    }

    /** The live leases on one instance. */
    public List<Held> holders(InstanceKey key) {
        LeaseSlot slot = store.find(key);
        return slot == null
                ? List.of()
                : slot.leases.stream().filter(Lease::isLive).map(LeaseTable::held).toList();
    }

    private static Held held(Lease lease) {
        return new Held(
                lease.client,
                lease.member,
                lease.effective(),
                lease.state == LeaseState.ACTIVE && !lease.inDoubt && !lease.isOmitted());
    }

    /** The number of live leases. */
    public int size() {
        return store.liveLeases;
    }

    /** The estimated heap of all leases and tombstones. */
    public long bytes() {
        return store.bytes;
    }
}
