package dev.catamaran.server.naming;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.health.HealthOverlay;
import dev.catamaran.server.lease.LeaseService;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The registry as clients see it: persistent and ephemeral instances merged by service, with the
 * health and the overrides that are kept beside them.
 */
public final class ServiceView {
    private final PersistentRegistry registry;
    private final LeaseService leases;
    private final HealthOverlay health;
    private final Map<ServiceKey, Cached> cache = new ConcurrentHashMap<>();
    private final List<Consumer<ServiceKey>> listeners = new CopyOnWriteArrayList<>();

    /** What a snapshot is made of. Each source hands out the same object until it changes. */
    private record Sources(
            @Nullable ServiceEntry stored,
            Leased leased,
            Map<InstanceKey, Boolean> health,
            SortedMap<InstanceKey, OverrideRecord> overrides,
            Generation generation,
            boolean hasMetadata) {
        @SuppressWarnings("ReferenceEquality")
        boolean areSame(Sources other) {
            return stored == other.stored
                    && leased.instances() == other.leased.instances()
                    && health == other.health
                    && overrides == other.overrides
                    && generation == other.generation
                    && hasMetadata == other.hasMetadata;
        }
    }

    private record Leased(List<InstanceRecord> instances, boolean listed) {}

    private record Cached(Sources sources, ServiceSnapshot snapshot) {}

    public ServiceView(PersistentRegistry registry, LeaseService leases, HealthOverlay health) {
        this.registry = registry;
        this.leases = leases;
        this.health = health;
        leases.onChange(changes -> changes.services().forEach(this::changed));
        health.onChange(this::changed);
    }

    /** Notes that a service may have changed, and tells the listeners. */
    public void changed(ServiceKey service) {
        cache.remove(service);
        listeners.forEach(listener -> listener.accept(service));
    }

    /** Calls a listener for every service that may have changed. It must not block. */
    public void onChange(Consumer<ServiceKey> listener) {
        listeners.add(listener);
    }

    /**
     * A service now.
     *
     * @throws ReadView.NotLoaded or {@link BadRequest} while the answer might lack instances;
     *     clients keep the list that they have when they get an error
     */
    public ServiceSnapshot snapshot(ServiceKey key) {
        return snapshot(key, true);
    }

    private ServiceSnapshot snapshot(ServiceKey key, boolean forConsumers) {
        ServiceEntry stored = registry.table().entry(key).orElse(null);
        requireLeases(!forConsumers || (stored != null && !stored.instances().isEmpty()));
        Leased leased = leases.call(table -> new Leased(table.instances(key), table.isListed(key)));
        Generation generation = registry.generation();
        if (stored == null && !leased.listed()) {
            cache.remove(key);
            return new ServiceSnapshot(key, Optional.empty(), generation, false);
        }
        boolean v2 = generation == Generation.V2;
        Sources sources =
                new Sources(
                        stored,
                        leased,
                        health.of(key),
                        v2 ? registry.metadata().overrides() : Collections.emptySortedMap(),
                        generation,
                        v2 && stored != null && registry.metadata().hasService(key));
        Cached cached = cache.get(key);
        if (cached == null || !cached.sources().areSame(sources)) {
            cached =
                    new Cached(
                            sources,
                            new ServiceSnapshot(
                                    key,
                                    Optional.of(merge(key, sources)),
                                    generation,
                                    sources.hasMetadata()));
            if (stored != null || !leased.instances().isEmpty()) {
                cache.put(key, cached);
            }
        }
        return cached.snapshot();
    }

    /** While clients register again after a cold start, only what may well be whole is served. */
    private void requireLeases(boolean whileWarmingUp) {
        LeaseService.Status status = leases.status();
        if (status == LeaseService.Status.LOADING
                || (status == LeaseService.Status.WARMING_UP && !whileWarmingUp)) {
            throw BadRequest.notNow(
                    "this member has just started and does not know all ephemeral instances yet;"
                            + " ask another, or again");
        }
    }

    /** Where an instance is registered both ways, the ephemeral one is shown. */
    private static ServiceEntry merge(ServiceKey key, Sources sources) {
        ServiceEntry stored =
                sources.stored() == null
                        ? ServiceEntry.of(ServiceRecord.ofDefaults(key).withEphemeral(true))
                        : HealthOverlay.over(sources.stored(), sources.health());
        if (sources.leased().instances().isEmpty()) {
            return stored;
        }
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>(stored.instances());
        for (InstanceRecord instance : sources.leased().instances()) {
            OverrideRecord override = sources.overrides().get(instance.key());
            instances.put(instance.key(), override == null ? instance : override.over(instance));
        }
        return new ServiceEntry(stored.service(), stored.clusters(), instances);
    }

    /** A service for operators, who are also answered while clients register after a cold start. */
    public Optional<ServiceEntry> entry(ServiceKey key) {
        return snapshot(key, false).entry();
    }

    public Optional<InstanceRecord> instance(InstanceKey key) {
        return entry(key.service()).map(entry -> entry.instances().get(key));
    }

    /** The keys of all services, in order. */
    public SortedSet<ServiceKey> services() {
        SortedSet<ServiceKey> keys = new TreeSet<>(registry.table().entries().keySet());
        keys.addAll(
                leases.call(table -> table.services().stream().filter(table::isListed).toList()));
        return keys;
    }

    /** The services that match, in order. */
    public List<ServiceEntry> entries(Predicate<ServiceKey> wanted) {

        return services().stream().filter(wanted).flatMap(key -> entry(key).stream()).toList();
    }
}
