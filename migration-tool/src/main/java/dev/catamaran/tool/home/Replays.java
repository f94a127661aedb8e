package dev.catamaran.tool.home;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.InstanceAddress;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The states of all naming groups of one home. */
record Replays(
        RecordsReplay<InstanceAddress, InstanceRecord> instances,
        RecordsReplay<ServiceKey, ServiceEntry> services,
        RecordsReplay<InstanceKey, OverrideRecord> overrides,
        KeyValueReplay keyValues) {

    /** Empty groups; the key-value group starts from the datums in the home's 1.x files. */
    Replays(Map<String, LegacyDatum> files) {
        this(
                RecordsReplay.instances(),
                RecordsReplay.services(),
                RecordsReplay.overrides(),
                new KeyValueReplay(files));
    }

    /** The state of one group; empty if it holds no records. */
    Optional<GroupReplay> of(String group) {
        return switch (group) {
            case GroupPayloads.INSTANCES -> Optional.of(instances);
            case GroupPayloads.SERVICE_METADATA -> Optional.of(services);
            case GroupPayloads.INSTANCE_METADATA -> Optional.of(overrides);
            case BatchRequests.GROUP -> Optional.of(keyValues);
            default -> Optional.empty();
        };
    }

    /** The 2.x services: those with metadata, and those that an instance implies. */
    RegistryTable table() {
        Map<ServiceKey, SortedMap<InstanceKey, InstanceRecord>> published = new TreeMap<>();
        for (InstanceRecord instance : instances.records()) {
            published
                    .computeIfAbsent(instance.service(), key -> new TreeMap<>())
                    .put(instance.key(), instance);
        }
        RegistryTable table = RegistryTable.of(services.records());
        for (ServiceKey key : published.keySet()) {
            ServiceEntry entry =
                    table.entry(key)
                            .orElseGet(() -> ServiceEntry.of(ServiceRecord.ofDefaults(key)));
            table =
                    table.with(
                            new ServiceEntry(
                                    entry.service(), entry.clusters(), published.get(key)));
        }
        return table;
    }
}
