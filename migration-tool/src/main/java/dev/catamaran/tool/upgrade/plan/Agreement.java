package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Diff;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.VisibleRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether the nodes hold the same while clients write. Nodes are not read at one instant,
 * so a write in flight looks like a difference. A record therefore counts as different only if it
 * has differed in every reading.
 *
 * @param suspects those records, each with how it differs; absent before the first reading
 */
public record Agreement(Optional<SortedMap<String, Agreement.Suspect>> suspects) {
    /** A record that differs. */
    public record Suspect(ServiceKey service, String how) {}

    public static final Agreement UNREAD = new Agreement(Optional.empty());

    /**
     * The state after one more reading of all nodes.
     *
     * @param live the ephemeral instances that all nodes must list if any does
     */
    public Agreement after(SortedMap<String, Inventory> reading, Set<String> live) {
        SortedMap<String, Suspect> differing = new TreeMap<>();
        String first = reading.firstKey();
        Inventory reference = reading.values().iterator().next();
        Map<InstanceKey, Edits.Routing> routing = new HashMap<>();
        reference.registered().forEach(one -> routing.put(one.key(), Edits.Routing.of(one)));
        for (Map.Entry<String, Inventory> node : reading.tailMap(first + "\0").entrySet()) {
            String address = node.getKey();
            Inventory other = node.getValue();
            boolean hidden = reference.hidesEmptyClusters() || other.hidesEmptyClusters();
            for (Difference difference :
                    differences(reference.records(), other.records(), hidden)) {
                differing.put(
                        address + " " + difference.service() + " " + difference.record(),
                        new Suspect(difference.service(), describe(difference, first, address)));
            }
            for (InstanceRecord instance : other.registered()) {
                Edits.Routing expected = routing.get(instance.key());
                Edits.Routing found = Edits.Routing.of(instance);
                if (expected != null && !expected.equals(found)) {
                    String how =
                            "%s is %s at %s, but %s at %s"
                                    .formatted(instance.key(), expected, first, found, address);
                    differing.put(
                            address + " edit " + instance.key(),
                            new Suspect(instance.service(), how));
                }
            }
            for (String instance : live) {
                boolean there = other.ephemeral().contains(instance);
                if (there != reference.ephemeral().contains(instance)) {
                    String listing = there ? address : first;
                    String lacking = there ? first : address;
                    String how =
                            "%s lists the ephemeral instance %s as healthy, and %s does not"
                                    .formatted(listing, instance, lacking);
                    differing.put(
                            address + " " + instance,
                            new Suspect(Inventory.serviceOf(instance), how));
                }
            }
        }
        suspects.ifPresent(earlier -> differing.keySet().retainAll(earlier.keySet()));
        return new Agreement(Optional.of(differing));
    }

    /** The services that the next reading must cover. */
    public Set<ServiceKey> services() {
        return suspects.stream()
                .flatMap(all -> all.values().stream())
                .map(Suspect::service)
                .collect(Collectors.toSet());
    }

    public List<String> problems() {
        return suspects.map(all -> all.values().stream().map(Suspect::how).toList())
                .orElse(List.of("the nodes have not been read"));
    }

    /** How two sets of records differ in what every version of the server shows. */
    public static List<Difference> differences(
            RegistryTable left, RegistryTable right, boolean hidesEmptyClusters) {
        List<ServiceKey> services = left.differing(right, Integer.MAX_VALUE);
        return Diff.between(
                comparable(left, services, hidesEmptyClusters),
                comparable(right, services, hidesEmptyClusters),
                Integer.MAX_VALUE);
    }

    private static RegistryTable comparable(
            RegistryTable table, List<ServiceKey> services, boolean hidesEmptyClusters) {
        RegistryTable part =
                RegistryTable.of(
                        services.stream().flatMap(key -> table.entry(key).stream()).toList());
        return RegistryTable.of(
                VisibleRecords.of(part, hidesEmptyClusters).entries().values().stream()
                        .filter(entry -> !isBlank(entry))
                        .toList());
    }

    /** Each server creates and removes empty services without settings by itself. */
    static boolean isBlank(ServiceEntry entry) {
        return entry.instances().isEmpty()
                && entry.clusters().isEmpty()
                && !Edits.hasSettings(entry.service());
    }

    /** A difference in words. Values stay out, since a health checker may hold a password. */
    public static String describe(Difference difference, String left, String right) {
        String record = difference.service() + ", " + difference.record();
        return switch (difference.kind()) {
            case ADDED -> "%s is only in %s, not in %s".formatted(record, right, left);
            case REMOVED -> "%s is only in %s, not in %s".formatted(record, left, right);
            case CHANGED ->
                    "%s differs in %s between %s and %s"
                            .formatted(record, difference.field(), left, right);
        };
    }
}
