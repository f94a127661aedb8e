package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.VisibleRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The writes that turn one set of persistent records into another. Health does not count. */
public record RecordChanges(
        List<ServiceRecord> services,
        List<ClusterRecord> clusters,
        List<InstanceRecord> instances,
        List<InstanceKey> removals) {

    /** The changes of instances alone. */
    public static RecordChanges ofInstances(RegistryTable from, RegistryTable to) {
        Map<InstanceKey, InstanceRecord> before = instances(from);
        Map<InstanceKey, InstanceRecord> after = instances(to);
        return new RecordChanges(
                List.of(),
                List.of(),
                after.values().stream().filter(one -> !isSame(one, before.get(one.key()))).toList(),
                before.keySet().stream().filter(key -> !after.containsKey(key)).toList());
    }

    /** The changes of the settings of services and clusters alone. No service is removed. */
    public static RecordChanges ofSettings(RegistryTable from, RegistryTable to) {
        RegistryTable before = VisibleRecords.of(from, false);
        List<ServiceRecord> services = new ArrayList<>();
        List<ClusterRecord> clusters = new ArrayList<>();
        for (ServiceEntry entry : VisibleRecords.of(to, false).entries().values()) {
            ServiceEntry old =
                    before.entry(entry.key())
                            .orElse(ServiceEntry.of(ServiceRecord.ofDefaults(entry.key())));
            if (!entry.service().withEphemeral(false).equals(old.service().withEphemeral(false))) {
                services.add(entry.service());
            }
            entry.clusters().values().stream()
                    .filter(one -> !old.clusters().containsValue(one))
                    .forEach(clusters::add);
        }
        return new RecordChanges(services, clusters, List.of(), List.of());
    }

    /**
     * The settings of the services that are absent or lack all their instances, also if those
     * settings are the defaults.
     */
    public static RecordChanges ofUnloadedServices(RegistryTable from, RegistryTable to) {
        Predicate<ServiceEntry> isLoaded =
                entry ->
                        from.entry(entry.key())
                                .filter(
                                        shown ->
                                                !shown.instances().isEmpty()
                                                        || entry.instances().isEmpty())
                                .isPresent();
        List<ServiceEntry> absent =
                VisibleRecords.of(to, false).entries().values().stream()
                        .filter(entry -> !Agreement.isBlank(entry) && !isLoaded.test(entry))
                        .toList();
        return new RecordChanges(
                absent.stream().map(ServiceEntry::service).toList(),
                absent.stream().flatMap(entry -> entry.clusters().values().stream()).toList(),
                List.of(),
                List.of());
    }

    private static Map<InstanceKey, InstanceRecord> instances(RegistryTable table) {
        Map<InstanceKey, InstanceRecord> all = new TreeMap<>();
        table.entries().values().forEach(entry -> all.putAll(entry.instances()));
        all.values().removeIf(InstanceRecord::ephemeral);
        return all;
    }

    private static boolean isSame(InstanceRecord one, @Nullable InstanceRecord other) {
        return other != null
                && one.weight() == other.weight()
                && one.enabled() == other.enabled()
                && one.metadata().equals(other.metadata());
    }

    public int size() {
        return services.size() + clusters.size() + instances.size() + removals.size();
    }
}
