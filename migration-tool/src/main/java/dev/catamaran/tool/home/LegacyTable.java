package dev.catamaran.tool.home;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.decode.PlainText;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Puts the datums of the 1.x store together: a service and its instances are two of them. */
final class LegacyTable {

    private final Map<ServiceKey, ServiceEntry> entries = new TreeMap<>();
    private Optional<String> switches = Optional.empty();

    /**
     * Adds a datum; one without a value adds nothing.
     *
     * @throws dev.catamaran.registry.decode.DecodeException if it holds no record
     */
    void add(LegacyDatum datum) {
        LegacyKey key = LegacyKey.parse(datum.key()).orThrow();
        if (datum.value().isEmpty()) {
            return;
        }
        if (key instanceof LegacyKey.Service service) {
            ServiceEntry entry = ServiceJson.decode(service.key(), datum.value()).orThrow();
            entries.merge(service.key(), entry, (old, now) -> withInstances(now, old));
        } else if (key instanceof LegacyKey.Instances list) {
            addInstances(list.key(), InstancesJson.decode(list.key(), datum.value()).orThrow());
        } else {
            switches = Optional.of(datum.value());
        }
    }

    /** Adds what can be read of a datum, and returns what is wrong with the rest. */
    List<HomeFinding> addReadable(LegacyDatum datum) {
        return salvage(datum).stream()
                .map(
                        why ->
                                HomeFinding.unreadableRecord(
                                        "a record of the 1.x store cannot be read: " + why,
                                        PlainText.of(datum.key())))
                .toList();
    }

    private List<String> salvage(LegacyDatum datum) {
        try {
            if (!datum.value().isEmpty()
                    && LegacyKey.parse(datum.key()).orThrow() instanceof LegacyKey.Instances list) {
                InstancesJson.Salvaged read =
                        InstancesJson.salvage(list.key(), datum.value()).orThrow();
                addInstances(list.key(), read.instances());
                return read.unreadable().stream().map(LegacyTable::describe).toList();
            }
            add(datum);
            return List.of();
        } catch (DecodeException e) {
            return List.of(e.refusal().toString());
        }
    }

    private static String describe(InstancesJson.Unreadable instance) {
        String name =
                instance.key()
                        .map(key -> "instance " + PlainText.of(key.address()) + ": ")
                        .orElse("");
        return name + instance.refusal();
    }

    private void addInstances(ServiceKey key, SortedMap<InstanceKey, InstanceRecord> instances) {
        entries.merge(
                key,
                new ServiceEntry(ServiceRecord.ofDefaults(key), new TreeMap<>(), instances),
                LegacyTable::withInstances);
    }

    private static ServiceEntry withInstances(ServiceEntry service, ServiceEntry instances) {
        return new ServiceEntry(service.service(), service.clusters(), instances.instances());
    }

    RegistryTable table() {
        return RegistryTable.of(entries.values());
    }

    /** The switches as JSON, if there was a datum of them. */
    Optional<String> switches() {
        return switches;
    }
}
