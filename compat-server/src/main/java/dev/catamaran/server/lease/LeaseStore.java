package dev.catamaran.server.lease;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of the {@link LeaseTable}: leases by service and by holder, the clock that stamps them,
 * and a record of what changed. It decides nothing.
 */
final class LeaseStore {
    /** How long Nacos owners are given to learn of a write that a Catamaran member took. */
    static final long GUARD_MS = 5_000;

    /** Heap of a lease without its texts, and of one metadata entry. */
    private static final int LEASE_BYTES = 600;

    private static final int LABEL_BYTES = 100;

    /** Leaves room for a thousand stamps in one millisecond of the wall clock. */
    private static final int LOGICAL_BITS = 10;

    final String self;
    final Map<ServiceKey, Service> services = new LinkedHashMap<>();

    /** Live leases by holder. */
    final Map<String, Set<Lease>> clients = new LinkedHashMap<>();

    /** The monotonic clock at the current step. */
    long now;

    long wallMs;
    long logicalClock;
    long bytes;
    int liveLeases;

    private Set<ServiceKey> changedServices = new LinkedHashSet<>();
    private Set<String> changedClients = new LinkedHashSet<>();
    private List<LeaseChanges.Removal> removals = new ArrayList<>();
    private boolean overridesChanged;

    /** The instances of one service. */
    static final class Service {
        final ServiceKey key;
        final SortedMap<InstanceKey, LeaseSlot> slots = new TreeMap<>();

        /** What consumers see; null after a change. */
        @Nullable List<InstanceRecord> view;

        private SortedMap<String, String> lastMetadata = Collections.emptySortedMap();

        /** When it last had a live lease. */
        long liveAt = Lease.NEVER;

        private Service(ServiceKey key) {
            this.key = key;
        }
    }

    LeaseStore(String self) {
        this.self = self;
    }

    Stamp nextStamp() {
        logicalClock = Math.max(logicalClock + 1, wallMs << LOGICAL_BITS);
        return new Stamp(logicalClock, self);
    }

    void observe(long remoteClock) {
        logicalClock = Math.max(logicalClock, remoteClock);
    }

    @Nullable LeaseSlot find(InstanceKey key) {
        Service service = services.get(key.service());
        return service == null ? null : service.slots.get(key);
    }

    @Nullable Lease find(InstanceKey key, String client) {
        LeaseSlot slot = find(key);
        return slot == null ? null : slot.lease(client);
    }

    /** The slot of an instance, created if needed. All slots of a service share one service key. */
    LeaseSlot slot(InstanceKey key) {
        Service service = services.computeIfAbsent(key.service(), Service::new);
        LeaseSlot slot = service.slots.get(key);
        if (slot == null) {
            slot =
                    new LeaseSlot(
                            new InstanceKey(service.key, key.ip(), key.port(), key.cluster()), now);
            service.slots.put(slot.key, slot);
        }
        return slot;
    }

    Stream<LeaseSlot> slots() {
        return services.values().stream().flatMap(service -> service.slots.values().stream());
    }

    /** The live leases of a holder; a copy, so the caller may end them. */
    List<Lease> heldBy(String client) {
        return List.copyOf(clients.getOrDefault(client, Set.of()));
    }

    /** Creates or replaces a holder's lease. The caller sets its stamp and deadlines. */
    Lease put(String client, InstanceRecord declared, LeaseState state) {
        LeaseSlot slot = slot(declared.key());
        InstanceRecord instance =
                new InstanceRecord(
                        slot.key,
                        declared.weight(),
                        declared.enabled(),
                        declared.healthy(),
                        true,
                        shared(declared),
                        declared.instanceId(),
                        LegacyExtras.NONE);
        Lease lease = slot.lease(client);
        if (lease == null) {
            lease = new Lease(slot, client, instance);
            slot.leases.add(lease);
            bytes += size(instance);
        } else if (!instance.equals(lease.instance)) {
            bytes += size(instance) - size(lease.instance);
            lease.instance = instance;
            changed(lease);
        }
        lease.timeouts = LeaseTimeouts.of(lease.effective().metadata());
        setState(lease, state);
        return lease;
    }

    /** The instances of a service mostly have equal metadata, which is then kept once. */
    private SortedMap<String, String> shared(InstanceRecord declared) {
        Service service = requireNonNull(services.get(declared.service()));
        if (!service.lastMetadata.equals(declared.metadata())) {
            service.lastMetadata = declared.metadata();
        }
        return service.lastMetadata;
    }

    void setHealthy(Lease lease, boolean healthy) {
        if (lease.instance.healthy() != healthy) {
            lease.instance = lease.instance.withHealthy(healthy);
            changed(lease);
        }
    }

    void setState(Lease lease, LeaseState state) {
        if (lease.state == state) {
            return;
        }
        boolean wasLive = lease.isLive();
        lease.state = state;
        if (!wasLive && lease.isLive()) {
            liveLeases++;
            clients.merge(lease.client, Set.of(lease), LeaseStore::union);
            requireNonNull(services.get(lease.slot.key.service())).liveAt = now;
        } else if (wasLive && !lease.isLive()) {
            liveLeases--;
            clients.computeIfPresent(lease.client, (client, held) -> without(held, lease));
            removals.add(
                    new LeaseChanges.Removal(lease.slot.key, lease.client, lease.member, state));
            lease.voucher = null;
        }
        if (wasLive || lease.isLive()) {
            changed(lease);
        }
    }

    /** Most holders have one lease, and an immutable set of one is a sixth of a hash set's size. */
    private static Set<Lease> union(Set<Lease> held, Set<Lease> added) {
        Set<Lease> all = held.size() == 1 ? new LinkedHashSet<>(held) : held;
        all.addAll(added);
        return all;
    }

    private static @Nullable Set<Lease> without(Set<Lease> held, Lease lease) {
        if (held.size() == 1) {
            return null;
        }
        held.remove(lease);
        return held;
    }

    /** Ends a lease now. It stays as a tombstone until {@link LeaseTimers} forgets it. */
    void end(Lease lease, LeaseState cause) {
        setState(lease, cause);
        lease.expiresAt = now;
    }

    /**
     * Ends the leases that a client's earlier connections still hold on an instance it has removed,
     * so that the removal does not wait for their grace periods.
     */
    void endLingering(LeaseSlot slot) {
        for (Lease lease : slot.leases) {
            if (lease.state == LeaseState.CLOSING || (lease.isLive() && lease.inDoubt)) {
                end(lease, LeaseState.CLOSED);
            }
        }
    }

    void setOverride(LeaseSlot slot, @Nullable LeaseOverride override) {
        slot.override = override;
        overridesChanged = true;
        for (Lease lease : slot.leases) {
            lease.timeouts = LeaseTimeouts.of(lease.effective().metadata());
            if (lease.isLive()) {
                changed(lease);
            }
        }
    }

    void guard(LeaseSlot slot) {
        slot.guardedUntil = now + GUARD_MS;
    }

    void changed(Lease lease) {
        ServiceKey service = lease.slot.key.service();
        requireNonNull(services.get(service)).view = null;
        changedServices.add(service);
        changedClients.add(lease.client);
    }

    /** One record for each live instance, in key order; the same list until something changes. */
    List<InstanceRecord> view(Service service) {
        List<InstanceRecord> view = service.view;
        if (view == null) {
            view =
                    service.slots.values().stream()
                            .map(LeaseSlot::shown)
                            .filter(Objects::nonNull)
                            .map(Lease::effective)
                            .toList();
            service.view = view;
        }
        return view;
    }

    Optional<LeaseChanges> takeChanges() {
        if (changedServices.isEmpty() && !overridesChanged) {
            return Optional.empty();
        }
        LeaseChanges changes =
                new LeaseChanges(changedServices, changedClients, removals, overridesChanged);
        changedServices = new LinkedHashSet<>();
        changedClients = new LinkedHashSet<>();
        removals = new ArrayList<>();
        overridesChanged = false;
        return Optional.of(changes);
    }

    /** An estimate of the heap that a lease on this instance takes. */
    static long size(InstanceRecord instance) {
        long[] size = {LEASE_BYTES + instance.instanceId().length()};
        instance.metadata()
                .forEach((name, value) -> size[0] += LABEL_BYTES + name.length() + value.length());
        return size[0];
    }
}
