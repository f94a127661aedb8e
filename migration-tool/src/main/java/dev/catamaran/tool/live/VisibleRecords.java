package dev.catamaran.tool.live;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Diff;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.RegistryRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What two sources can be compared by: what an operator configured and clients registered, without
 * what a server works out for itself. Left out are ephemeral instances, health where a checker
 * probes it, ids of instances (each server gives its own), clusters that hold only defaults
 * (whether they are written down differs by version), and 1.x fields that 2.x has no place for.
 */
public final class VisibleRecords {

    private VisibleRecords() {}

    /**
     * The comparable part of a table.
     *
     * @param onlyFilledClusters also leaves out clusters without instances, because one of the
     *     servers does not show them
     */
    public static RegistryTable of(RegistryTable table, boolean onlyFilledClusters) {
        List<ServiceEntry> entries =
                table.entries().values().stream()
                        .map(entry -> of(entry, onlyFilledClusters))
                        .flatMap(Optional::stream)
                        .toList();
        return RegistryTable.of(entries);
    }

    /** The comparable part of one service; empty if only ephemeral instances imply it. */
    static Optional<ServiceEntry> of(ServiceEntry entry, boolean onlyFilledClusters) {
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>();
        Set<String> filled = new HashSet<>();
        for (InstanceRecord instance : entry.instances().values()) {
            if (!instance.ephemeral()) {
                instances.put(
                        instance.key(),
                        InstanceRecord.persistent(
                                        instance.key(),
                                        instance.weight(),
                                        instance.enabled(),
                                        instance.metadata())
                                .withHealthy(
                                        instance.healthy()
                                                || !hasManualHealth(entry, instance.key())));
                filled.add(instance.key().cluster());
            }
        }
        // 2.x notes "ephemeral" with any change of settings, whatever instances the service has
        boolean ephemeral =
                instances.isEmpty()
                        && (entry.service().ephemeral() || !entry.instances().isEmpty());
        ServiceRecord service =
                entry.service().withExtras(LegacyExtras.NONE).withEphemeral(ephemeral);
        SortedMap<String, ClusterRecord> clusters = new TreeMap<>();
        for (ClusterRecord cluster : entry.clusters().values()) {
            if (!isDefault(cluster)
                    && (filled.contains(cluster.key().name()) || !onlyFilledClusters)) {
                clusters.put(cluster.key().name(), cluster.withExtras(LegacyExtras.NONE));
            }
        }
        boolean implied =
                instances.isEmpty()
                        && clusters.isEmpty()
                        && !entry.instances().isEmpty()
                        && service.withEphemeral(false)
                                .equals(ServiceRecord.ofDefaults(service.key()));
        return implied
                ? Optional.empty()
                : Optional.of(new ServiceEntry(service, clusters, instances));
    }

    /** The differences between two comparable parts, without the fields that are not compared. */
    public static List<Difference> differences(RegistryTable left, RegistryTable right, int limit) {
        return Diff.between(
                left,
                right,
                limit,
                (record, field) -> isCompared(left, record, field),
                (record, field) -> isCompared(right, record, field));
    }

    private static boolean isCompared(RegistryTable table, RegistryRecord record, String field) {
        return !(record instanceof InstanceRecord instance)
                || switch (field) {
                    case "instanceId" -> false;
                    case "healthy" ->
                            hasManualHealth(
                                    table.entry(instance.service()).orElseThrow(), instance.key());
                    default -> true;
                };
    }

    /** Whether nobody probes the instance, so that its health is what an operator has set. */
    public static boolean hasManualHealth(ServiceEntry entry, InstanceKey instance) {
        ClusterRecord cluster = entry.clusters().get(instance.cluster());
        return cluster != null && cluster.checker() instanceof HealthChecker.None;
    }

    /** Whether the cluster says nothing that a server would not assume. */
    public static boolean isDefault(ClusterRecord cluster) {
        return cluster.withExtras(LegacyExtras.NONE)
                .equals(ClusterRecord.ofDefaults(cluster.key()));
    }
}
