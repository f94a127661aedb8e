package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What operators may have set: weights, offline flags and service settings that differ from the
 * defaults. Nacos does not tell an operator's value from one that an application registered.
 *
 * @param instances by the text of their keys
 * @param services those with a protect threshold, metadata or a selector
 */
public record Edits(Map<String, Edits.Routing> instances, Set<String> services) {

    public static final Edits NONE = new Edits(Map.of(), Set.of());

    /** The key by which the operator accepts that edits return to their defaults. */
    public static final String CHANGED = "edits-changed";

    /** The fields that decide how much traffic an instance gets. */
    public record Routing(double weight, boolean enabled) {
        static final Routing DEFAULT = new Routing(1, true);

        static Routing of(InstanceRecord instance) {
            return new Routing(instance.weight(), instance.enabled());
        }

        @Override
        public String toString() {
            return (enabled ? "online" : "offline") + " with weight " + weight;
        }
    }

    public static boolean isEdited(InstanceRecord instance) {
        return !Routing.of(instance).equals(Routing.DEFAULT);
    }

    /** The edits that any of these nodes shows. */
    public static Edits of(Collection<Inventory> nodes) {
        Map<String, Routing> instances = new TreeMap<>();
        Set<String> services = new TreeSet<>();
        for (Inventory node : nodes) {
            node.instances()
                    .filter(Edits::isEdited)
                    .forEach(one -> instances.put(one.key().toString(), Routing.of(one)));
            node.records().entries().values().stream()
                    .map(ServiceEntry::service)
                    .filter(Edits::hasSettings)
                    .forEach(one -> services.add(one.key().text()));
        }
        return new Edits(instances, services);
    }

    static boolean hasSettings(ServiceRecord service) {
        return service.protectThreshold() != 0
                || !service.metadata().isEmpty()
                || !service.selector().equals(ServiceRecord.ofDefaults(service.key()).selector());
    }

    /**
     * The edits that no node shows any more, although their instance or service is still in use.
     * Nacos loses an edit only as a whole, so a change to another value is somebody's intention.
     */
    public List<String> lostIn(Collection<Inventory> nodes) {
        Edits now = of(nodes);
        Set<String> lost = new TreeSet<>();
        for (InstanceRecord instance : nodes.stream().flatMap(Inventory::instances).toList()) {
            String key = instance.key().toString();
            if (instances.containsKey(key) && !now.instances.containsKey(key)) {
                lost.add(
                        "%s was %s, and is now %s"
                                .formatted(key, instances.get(key), Routing.DEFAULT));
            }
            String service = instance.service().text();
            if (services.contains(service) && !now.services.contains(service)) {
                lost.add(service + " has lost its protect threshold, metadata or selector");
            }
        }
        return List.copyOf(lost);
    }

    /** The ephemeral instances that have registered again without their edit, with it. */
    public List<InstanceRecord> toRestoreAt(Inventory node) {
        List<InstanceRecord> restored = new ArrayList<>();
        for (InstanceRecord one : node.registered()) {
            Routing edit = instances.get(one.key().toString());
            if (edit != null && !isEdited(one)) {
                restored.add(
                        new InstanceRecord(
                                one.key(),
                                edit.weight(),
                                edit.enabled(),
                                one.healthy(),
                                true,
                                one.metadata(),
                                "",
                                LegacyExtras.NONE));
            }
        }
        return restored;
    }
}
