package dev.catamaran.tool.migrate;

import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.VisibleRecords;
import dev.catamaran.tool.records.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The writes of a plan that may undo newer writes at the target. Pure.
 *
 * @param changed services that were carried before and have changed at the target since
 * @param differing services never carried before, in which the target has other values for some of
 *     the source's records
 * @param differences what the plan would change in them
 */
record Conflicts(
        SortedSet<ServiceKey> changed,
        SortedSet<ServiceKey> differing,
        List<Difference> differences) {

    static final Conflicts NONE = new Conflicts(new TreeSet<>(), new TreeSet<>(), List.of());

    private static final int MAX_DIFFERENCES = 1_000;

    /**
     * Finds them.
     *
     * @param history see {@link CopyHistory}
     * @param begun services that this job has begun to write; what differs there is its own work
     */
    static Conflicts of(MigrationPlan plan, Map<String, String> history, Set<String> begun) {
        SortedSet<ServiceKey> changed = new TreeSet<>();
        SortedSet<ServiceKey> differing = new TreeSet<>();
        List<Difference> all = new ArrayList<>();
        for (ServiceKey key : plan.work().keySet()) {
            Optional<ServiceEntry> wanted = plan.wanted().entry(key);
            if (wanted.isEmpty() || begun.contains(key.text())) {
                continue;
            }
            Optional<ServiceEntry> present = plan.present().entry(key);
            String carried = history.get(key.text());
            List<Difference> undone =
                    carried == null
                            ? otherValues(wanted.get(), present)
                            : changesSince(carried, wanted.get(), present);
            if (!undone.isEmpty()) {
                (carried == null ? differing : changed).add(key);
                undone.stream().limit(MAX_DIFFERENCES - all.size()).forEach(all::add);
            }
        }
        return new Conflicts(changed, differing, all);
    }

    /** Default settings are nobody's write: a registration creates a service with them. */
    private static List<Difference> otherValues(
            ServiceEntry wanted, Optional<ServiceEntry> present) {
        if (present.isEmpty()) {
            return List.of();
        }
        ServiceEntry there = present.get();
        ServiceEntry compared =
                isDefault(there.service()) ? there.withService(wanted.service()) : there;
        return writes(wanted, Optional.of(compared)).stream()
                .filter(difference -> difference.kind() == Difference.Kind.CHANGED)
                .toList();
    }

    private static List<Difference> changesSince(
            String carried, ServiceEntry wanted, Optional<ServiceEntry> present) {
        // servers remove services without instances by themselves
        boolean cleaned = present.isEmpty() && wanted.instances().isEmpty();
        boolean asCarried =
                digest(present).equals(carried)
                        || digest(present.map(there -> withoutOwnInstances(there, wanted)))
                                .equals(carried);
        return cleaned || asCarried ? List.of() : writes(wanted, present);
    }

    private static ServiceEntry withoutOwnInstances(ServiceEntry there, ServiceEntry wanted) {
        SortedMap<InstanceKey, InstanceRecord> shared = new TreeMap<>(there.instances());
        shared.keySet().retainAll(wanted.instances().keySet());
        return new ServiceEntry(there.service(), there.clusters(), shared);
    }

    private static List<Difference> writes(ServiceEntry wanted, Optional<ServiceEntry> present) {
        return VisibleRecords.differences(
                        table(present), table(Optional.of(wanted)), Integer.MAX_VALUE)
                .stream()
                .filter(difference -> difference.kind() != Difference.Kind.REMOVED)
                .toList();
    }

    private static String digest(Optional<ServiceEntry> entry) {
        return entry.flatMap(known -> table(entry).digest(known.key()))
                .map(Digest::hex)
                .orElse(PlanRecord.NO_SERVICE);
    }

    private static RegistryTable table(Optional<ServiceEntry> entry) {
        return RegistryTable.of(entry.stream().toList());
    }

    private static boolean isDefault(ServiceRecord service) {
        return service.withEphemeral(false).equals(ServiceRecord.ofDefaults(service.key()));
    }

    boolean isEmpty() {
        return changed.isEmpty() && differing.isEmpty();
    }

    /** Why nothing is written, and what to do. */
    String refusal() {
        return "%d services may be newer at the target (%d changed there since they were last carried, %d hold other values); the lines above show what would be undone. Run migrate with --keep-target to carry only the rest, or with --overwrite to let the source win"
                .formatted(changed.size() + differing.size(), changed.size(), differing.size());
    }

    /** One line for each service in which the target's records stay. */
    List<String> kept() {
        List<String> lines = new ArrayList<>();
        changed.forEach(
                key ->
                        lines.add(
                                key
                                        + ": changed at the target since it was last carried, and"
                                        + " left as it is"));
        differing.forEach(
                key ->
                        lines.add(
                                key
                                        + ": the target's values are kept where both sides have a"
                                        + " record"));
        return lines;
    }

    /** The source without what would undo the target's writes. */
    RecordSet removedFrom(RecordSet source, RegistryTable present) {
        RegistryTable table = source.table();
        for (ServiceKey key : changed) {
            table = table.without(key);
        }
        SortedMap<InstanceKey, OverrideRecord> overrides = new TreeMap<>(source.overrides());
        overrides.keySet().removeIf(key -> changed.contains(key.service()));
        for (ServiceKey key : differing) {
            ServiceEntry there = present.entry(key).orElseThrow();
            table = table.change(key, entry -> entry.map(wanted -> yielded(wanted, there)));
            overrides.keySet().removeAll(there.instances().keySet());
        }
        return new RecordSet(table, overrides);
    }

    private static ServiceEntry yielded(ServiceEntry wanted, ServiceEntry there) {
        SortedMap<String, ClusterRecord> clusters = new TreeMap<>(wanted.clusters());
        clusters.replaceAll((name, cluster) -> there.clusters().getOrDefault(name, cluster));
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>(wanted.instances());
        instances.replaceAll((key, instance) -> there.instances().getOrDefault(key, instance));
        return new ServiceEntry(
                isDefault(there.service()) ? wanted.service() : there.service(),
                clusters,
                instances);
    }
}
