package dev.catamaran.server.stack.legacy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.InstanceListText;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.SwitchesJson;
import dev.catamaran.server.stack.RegistryStack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The datums of this member's copy as records, published after each change. */
final class LegacyTable {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyTable.class);

    private final List<Consumer<ServiceKey>> listeners = new CopyOnWriteArrayList<>();
    private volatile Content content = new Content(RegistryTable.EMPTY, Map.of(), 0);
    private volatile Optional<SwitchRecord> switches = Optional.empty();
    private volatile boolean loaded;

    /** The lists that have changed since the table was made. Loop thread only. */
    private final Map<ServiceKey, InstanceListText> lists = new HashMap<>();

    /** One value, so that nobody sees a table without the records that are missing in it. */
    private record Content(
            RegistryTable table, Map<ServiceKey, List<Loss>> unreadable, long loads) {}

    RegistryTable table() {
        return content.table();
    }

    RegistryStack.Copy copy() {
        Content now = content;
        return new RegistryStack.Copy(now.table(), now.unreadable().isEmpty(), now.loads());
    }

    /** The cluster's switches; empty where none are stored or they cannot be read. */
    Optional<SwitchRecord> switches() {
        return switches;
    }

    /** Services whose datums can be read only in part: the table is not complete. */
    Set<ServiceKey> unreadable() {
        return content.unreadable().keySet();
    }

    /** The records that are stored, but missing in the table. */
    List<Loss> unreadableRecords() {
        return content.unreadable().values().stream().flatMap(List::stream).toList();
    }

    void onChange(Consumer<ServiceKey> listener) {
        listeners.add(listener);
    }

    /** Whether it has once shown a copy that clients may be answered from. */
    boolean loaded() {
        return loaded;
    }

    /** It shows what this state holds. */
    void shows(MemberState state) {
        loaded |= state.isLoaded();
    }

    /** Makes the table anew. */
    void load(Held held) {
        lists.clear();
        switches = switches(held);
        Set<ServiceKey> services = new TreeSet<>();
        held.datums()
                .forEach((key, datum) -> LegacyRecords.serviceOf(key).ifPresent(services::add));
        List<ServiceEntry> entries = new ArrayList<>();
        Map<ServiceKey, List<Loss>> broken = new TreeMap<>();
        for (ServiceKey service : services) {
            read(held, service, broken).ifPresent(entries::add);
        }
        Set<ServiceKey> before = new TreeSet<>(table().entries().keySet());
        content =
                new Content(
                        RegistryTable.of(entries),
                        Collections.unmodifiableMap(broken),
                        content.loads() + 1);
        before.addAll(services);
        before.forEach(this::tell);
    }

    /** Takes over what changed. */
    void update(Held held, Set<String> keys) {
        if (keys.contains(LegacyKey.SWITCH_KEY)) {
            switches = switches(held);
        }
        Set<ServiceKey> services = new TreeSet<>();
        keys.forEach(key -> LegacyRecords.serviceOf(key).ifPresent(services::add));
        RegistryTable next = table();
        Map<ServiceKey, List<Loss>> broken = new TreeMap<>(content.unreadable());
        for (ServiceKey service : services) {
            broken.remove(service);
            Optional<ServiceEntry> entry =
                    withNextList(held, service, keys).or(() -> read(held, service, broken));
            next = entry.isPresent() ? next.with(entry.get()) : next.without(service);
        }
        content = new Content(next, Collections.unmodifiableMap(broken), content.loads());
        services.forEach(this::tell);
    }

    /** The usual change, of a known service's instances alone; empty for every other. */
    private Optional<ServiceEntry> withNextList(Held held, ServiceKey service, Set<String> keys) {
        InstanceListText before = list(service);
        lists.remove(service);
        Optional<ServiceEntry> known = table().entry(service);
        if (known.isEmpty()
                || unreadable().contains(service)
                || keys.contains(LegacyRecords.metaKey(service))) {
            return Optional.empty();
        }
        Optional<InstanceListText.Reading> read =
                held.datums()
                        .get(LegacyRecords.listKey(service))
                        .flatMap(list -> before.decode(service, list.value()).value());
        read.ifPresent(now -> lists.put(service, now.text()));
        return read.map(
                now ->
                        new ServiceEntry(
                                known.get().service(), known.get().clusters(), now.instances()));
    }

    /** A recent version of a service's list, to write the next one from. Loop thread. */
    InstanceListText list(ServiceKey service) {
        return lists.getOrDefault(service, InstanceListText.NONE);
    }

    private static Optional<SwitchRecord> switches(Held held) {
        Optional<Datum> stored = held.datums().get(LegacyKey.SWITCH_KEY);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Decoded<SwitchRecord> read = SwitchesJson.decode(stored.get().value());
        read.refused().ifPresent(refusal -> LOG.warn("switches-unreadable because={}", refusal));
        return read.value();
    }

    private Optional<ServiceEntry> read(
            Held held, ServiceKey service, Map<ServiceKey, List<Loss>> broken) {
        Decoded<Optional<ServiceEntry>> entry = LegacyRecords.read(held, service);
        if (entry.refused().isEmpty()) {
            return entry.orThrow();
        }
        if (!unreadable().contains(service)) {
            LOG.warn("service-unreadable service={} because={}", service, entry.refused().get());
        }
        DamagedService damaged = DamagedService.read(held, service);
        broken.put(service, damaged.findings());
        return damaged.entry();
    }

    private void tell(ServiceKey service) {
        for (Consumer<ServiceKey> listener : listeners) {
            try {
                listener.accept(service);
            } catch (RuntimeException e) {
                LOG.error("listener-failed service={}", service, e);
            }
        }
    }
}
