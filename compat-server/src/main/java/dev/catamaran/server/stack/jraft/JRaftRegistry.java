package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v2.InstanceAddress;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.registry.v2.ServerVersion.Feature;
import dev.catamaran.server.stack.RegistryStack;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the three groups of the registry have applied on this member, as one table of canonical
 * records. Each group's state machine thread changes its own part; the table is published after
 * each change. A service that only instances name is implied with defaults.
 */
final class JRaftRegistry {

    private static final Logger LOG = LoggerFactory.getLogger(JRaftRegistry.class);

    private final List<Consumer<ServiceKey>> listeners = new CopyOnWriteArrayList<>();

    /** Services that have metadata of their own, as opposed to implied ones. */
    private final Set<ServiceKey> explicit = new HashSet<>();

    private final InstanceWatches watches = new InstanceWatches();

    private volatile RegistryTable table = RegistryTable.EMPTY;
    private volatile OverrideTable overrides = OverrideTable.EMPTY;
    private volatile Supplier<ServerVersion> oldestPeer = () -> ServerVersion.NEWEST;
    private volatile BooleanSupplier allHeard = () -> true;

    /** The table with the overrides laid over it; the same object while there are none. */
    private volatile RegistryTable shown = RegistryTable.EMPTY;

    private long loads;

    RegistryTable table() {
        return table;
    }

    /** What clients are answered. */
    RegistryTable shown() {
        return shown;
    }

    /** What is shown, with the number of snapshots that went into it. */
    synchronized RegistryStack.Copy copy() {
        return new RegistryStack.Copy(shown, true, loads);
    }

    InstanceWatches watches() {
        return watches;
    }

    OverrideTable overrides() {
        return overrides;
    }

    void onChange(Consumer<ServiceKey> listener) {
        listeners.add(requireNonNull(listener, "listener is null"));
    }

    synchronized boolean isExplicit(ServiceKey key) {
        return explicit.contains(key);
    }

    /** The service with its metadata; empty when it has none, even if it has instances. */
    synchronized Optional<ServiceEntry> explicitEntry(ServiceKey key) {
        return explicit.contains(key) ? table.entry(key) : Optional.empty();
    }

    /** The oldest real server that reads what leaders here append; the newest while none does. */
    ServerVersion oldestPeer() {
        return oldestPeer.get();
    }

    /** Whether everybody who will read it knows {@code CHANGE} of instances. */
    boolean allKnowChange() {
        return allHeard.getAsBoolean() && oldestPeer().has(Feature.CHANGE_INSTANCE);
    }

    void peersAre(Supplier<ServerVersion> oldest, BooleanSupplier allHeardNow) {
        oldestPeer = oldest;
        allHeard = allHeardNow;
    }

    /** The instance at an address, whatever its cluster. */
    Optional<InstanceRecord> instanceAt(InstanceAddress address) {
        return table.entry(address.service())
                .flatMap(entry -> entry.instanceAt(address.ip(), address.port()));
    }

    /** Replaces a service's metadata, kind and clusters; its instances stay. */
    void replaceService(ServiceEntry sent) {
        synchronized (this) {
            put(withInstancesOf(table.entry(sent.key()), sent));
        }
        tell(sent.key());
    }

    private static ServiceEntry withInstancesOf(Optional<ServiceEntry> now, ServiceEntry sent) {
        return now.map(
                        entry ->
                                new ServiceEntry(
                                        sent.service(), sent.clusters(), entry.instances()))
                .orElse(sent);
    }

    private void put(ServiceEntry entry) {
        explicit.add(entry.key());
        table = table.with(entry);
        show(entry.key());
    }

    /** Brings what is shown of one service up to date. */
    private void show(ServiceKey key) {
        if (overrides.records().isEmpty()) {
            shown = table;
            return;
        }
        Optional<ServiceEntry> now = table.entry(key);
        shown = now.isEmpty() ? shown.without(key) : shown.with(overrides.over(now.get()));
    }

    private void showAll() {
        RegistryTable all = table;
        for (ServiceKey key :
                overrides.records().values().stream()
                        .map(OverrideRecord::service)
                        .collect(Collectors.toSet())) {
            Optional<ServiceEntry> entry = table.entry(key);
            if (entry.isPresent()) {
                all = all.with(overrides.over(entry.get()));
            }
        }
        shown = all;
    }

    /** DELETE of a service's metadata; its instances stay and then imply it. */
    void deleteService(ServiceKey key) {
        synchronized (this) {
            if (!explicit.remove(key)) {
                return;
            }
            Optional<ServiceEntry> now = table.entry(key);
            table =
                    now.isEmpty() || now.get().instances().isEmpty()
                            ? table.without(key)
                            : table.with(implied(key, now.get()));
            show(key);
        }
        tell(key);
    }

    private static ServiceEntry implied(ServiceKey key, ServiceEntry now) {
        return new ServiceEntry(ServiceRecord.ofDefaults(key), new TreeMap<>(), now.instances());
    }

    /** ADD of an instance: replaces the one at its address, whatever cluster that is in. */
    void putInstance(InstanceRecord instance) {
        InstanceKey key = instance.key();
        synchronized (this) {
            Optional<InstanceKey> other =
                    instanceAt(InstancesState.address(key))
                            .map(InstanceRecord::key)
                            .filter(before -> !before.equals(key));
            if (other.isPresent()) {
                table = table.without(other.get());
                shown = shown.without(other.get());
            }
            table = table.with(instance);
            showOne(instance);
        }
        tell(instance.service());
    }

    /** The same as {@link #show} for a service of which one instance was put. */
    private void showOne(InstanceRecord instance) {
        shown =
                overrides.records().isEmpty()
                        ? table
                        : shown.with(
                                overrides
                                        .override(instance.key())
                                        .map(set -> set.over(instance))
                                        .orElse(instance));
    }

    /** DELETE of the instance at an address; nothing happens when there is none. */
    void deleteInstance(InstanceAddress address) {
        ServiceKey service = address.service();
        synchronized (this) {
            Optional<InstanceRecord> before = instanceAt(address);
            if (before.isEmpty()) {
                return;
            }
            table = table.without(before.get().key());
            boolean bare =
                    table.entry(service).filter(now -> now.instances().isEmpty()).isPresent();
            if (bare && !explicit.contains(service)) {
                table = table.without(service);
            }
            show(service);
        }
        tell(service);
    }

    void putOverride(OverrideRecord override) {
        synchronized (this) {
            overrides = overrides.with(override);
            show(override.service());
        }
        tell(override.service());
    }

    void deleteOverride(InstanceKey key) {
        synchronized (this) {
            overrides = overrides.without(key);
            show(key.service());
        }
        tell(key.service());
    }

    synchronized Collection<ServiceEntry> explicitEntries() {
        return explicit.stream().map(table::entry).flatMap(Optional::stream).toList();
    }

    /** Replaces all metadata of services by a snapshot's. */
    void loadServices(Collection<ServiceEntry> services) {
        RegistryTable before;
        RegistryTable after;
        synchronized (this) {
            before = table;
            Map<ServiceKey, ServiceEntry> entries = new HashMap<>();
            for (ServiceEntry entry : before.entries().values()) {
                if (!entry.instances().isEmpty()) {
                    entries.put(entry.key(), implied(entry.key(), entry));
                }
            }
            explicit.clear();
            for (ServiceEntry sent : services) {
                explicit.add(sent.key());
                entries.put(
                        sent.key(),
                        withInstancesOf(Optional.ofNullable(entries.get(sent.key())), sent));
            }
            after = RegistryTable.of(entries.values());
            table = after;
            loads++;
            showAll();
        }
        tellDifferences(before, after);
    }

    /** Replaces all instances by a snapshot's. */
    void loadInstances(Collection<InstanceRecord> instances) {
        RegistryTable before;
        RegistryTable after;
        synchronized (this) {
            before = table;
            Map<ServiceKey, SortedMap<InstanceKey, InstanceRecord>> byService = new HashMap<>();
            for (InstanceRecord instance : instances) {
                byService
                        .computeIfAbsent(instance.service(), key -> new TreeMap<>())
                        .put(instance.key(), instance);
            }
            Map<ServiceKey, ServiceEntry> entries = new HashMap<>();
            for (ServiceKey key : explicit) {
                before.entry(key)
                        .map(
                                now ->
                                        new ServiceEntry(
                                                now.service(), now.clusters(), new TreeMap<>()))
                        .ifPresent(bare -> entries.put(key, bare));
            }
            byService.forEach(
                    (key, those) -> {
                        ServiceEntry bare =
                                entries.getOrDefault(
                                        key, ServiceEntry.of(ServiceRecord.ofDefaults(key)));
                        entries.put(key, new ServiceEntry(bare.service(), bare.clusters(), those));
                    });
            after = RegistryTable.of(entries.values());
            table = after;
            loads++;
            showAll();
        }
        tellDifferences(before, after);
    }

    void loadOverrides(Collection<OverrideRecord> loaded) {
        RegistryTable before;
        RegistryTable after;
        synchronized (this) {
            before = shown;
            overrides = OverrideTable.of(loaded);
            showAll();
            after = shown;
        }
        tellDifferences(before, after);
    }

    private void tellDifferences(RegistryTable before, RegistryTable after) {
        SortedSet<ServiceKey> keys = new TreeSet<>(before.entries().keySet());
        keys.addAll(after.entries().keySet());
        for (ServiceKey key : keys) {
            if (!before.entry(key).equals(after.entry(key))) {
                tell(key);
            }
        }
    }

    private void tell(ServiceKey service) {
        for (Consumer<ServiceKey> listener : listeners) {
            try {
                listener.accept(service);
            } catch (RuntimeException e) {
                // The state machine must go on; a full pass finds what a listener missed.
                LOG.error("change listener failed service={}", service, e);
            }
        }
    }
}
