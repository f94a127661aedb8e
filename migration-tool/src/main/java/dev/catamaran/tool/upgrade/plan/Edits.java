package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.VisibleRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What operators may have set: weights, offline flags and service settings that differ from the
 * defaults. Nacos does not tell an operator's value from one that an application registered.
 *
 * @param instances by the text of their keys
 * @param services those with a protect threshold, metadata or a selector
 * @param settings the values of those services
 * @param health that of each persistent instance whose cluster has no health checker
 * @param reported the instances and services that a stop has named as lost
 */
public record Edits(
        Map<String, Edits.Routing> instances,
        Set<String> services,
        Map<String, Edits.ServiceSettings> settings,
        Map<String, Boolean> health,
        Set<String> reported) {

    public static final Edits NONE = new Edits(Map.of(), Set.of(), Map.of(), Map.of(), Set.of());

    /** The key by which the operator accepts that edits return to their defaults. */
    public static final String CHANGED = "edits-changed";

    /** Begins an entry of {@link #reported} that stands for an instance's health. */
    private static final String HEALTH_OF = "health of ";

    /** Jobs of earlier versions lack the last three. */
    public Edits {
        settings = Objects.requireNonNullElse(settings, Map.of());
        health = Objects.requireNonNullElse(health, Map.of());
        reported = Objects.requireNonNullElse(reported, Set.of());
    }

    /** A service's settings, as the journal can store them. */
    public record ServiceSettings(
            float protectThreshold,
            Map<String, String> metadata,
            Selector.@Nullable Label selector,
            boolean ephemeral) {
        static ServiceSettings of(ServiceRecord service) {
            return new ServiceSettings(
                    service.protectThreshold(),
                    service.metadata(),
                    service.selector() instanceof Selector.Label label ? label : null,
                    service.ephemeral());
        }

        ServiceRecord toRecord(ServiceKey key) {
            return new ServiceRecord(
                    key,
                    protectThreshold,
                    new TreeMap<>(metadata),
                    selector == null ? new Selector.None() : selector,
                    ephemeral,
                    LegacyExtras.NONE);
        }
    }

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
        Map<String, ServiceSettings> services = new TreeMap<>();
        for (Inventory node : nodes) {
            node.instances()
                    .filter(Edits::isEdited)
                    .forEach(one -> instances.put(one.key().toString(), Routing.of(one)));
            node.records().entries().values().stream()
                    .map(ServiceEntry::service)
                    .filter(Edits::hasSettings)
                    .forEach(one -> services.put(one.key().text(), ServiceSettings.of(one)));
        }
        return new Edits(instances, services.keySet(), services, healthAt(nodes), Set.of());
    }

    private static Map<String, Boolean> healthAt(Collection<Inventory> nodes) {
        Map<String, Boolean> health = new TreeMap<>();
        for (Inventory node : nodes) {
            for (ServiceEntry entry : node.records().entries().values()) {
                entry.instances().values().stream()
                        .filter(one -> VisibleRecords.hasManualHealth(entry, one.key()))
                        .forEach(one -> health.put(one.key().toString(), one.healthy()));
            }
        }
        return health;
    }

    /** These edits with the health of a later reading. */
    public Edits withHealthAt(Inventory node) {
        return new Edits(instances, services, settings, healthAt(List.of(node)), reported);
    }

    /** The services whose instances have a saved health. */
    public Set<ServiceKey> servicesWithHealth() {
        return health.keySet().stream().map(Inventory::serviceOf).collect(Collectors.toSet());
    }

    /** The instances whose health is no longer the saved one, each with the saved health. */
    public List<InstanceRecord> healthToRestoreAt(Inventory node) {
        return node.instances()
                .filter(this::hasOtherHealth)
                .map(one -> one.withHealthy(!one.healthy()))
                .toList();
    }

    private boolean hasOtherHealth(InstanceRecord instance) {
        return !instance.ephemeral()
                && health.getOrDefault(instance.key().toString(), instance.healthy())
                        != instance.healthy();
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
        return List.copyOf(losses(nodes).values());
    }

    /** These edits, with those marked as reported that the nodes have lost. */
    public Edits withLossReported(Collection<Inventory> nodes) {
        return new Edits(instances, services, settings, health, losses(nodes).keySet());
    }

    /** The reported edits whose values are known. */
    public Edits onlyReported() {
        Map<String, Routing> ofInstances = new TreeMap<>(instances);
        Map<String, ServiceSettings> ofServices = new TreeMap<>(settings);
        Map<String, Boolean> ofHealth = new TreeMap<>(health);
        ofHealth.keySet().removeIf(key -> !reported.contains(HEALTH_OF + key));
        ofInstances.keySet().retainAll(reported);
        ofServices.keySet().retainAll(reported);
        return new Edits(ofInstances, ofServices.keySet(), ofServices, ofHealth, reported);
    }

    private Map<String, String> losses(Collection<Inventory> nodes) {
        Edits now = of(nodes);
        Map<String, String> lost = new TreeMap<>();
        for (InstanceRecord instance : nodes.stream().flatMap(Inventory::instances).toList()) {
            String key = instance.key().toString();
            if (instances.containsKey(key) && !now.instances.containsKey(key)) {
                Routing before = instances.get(key);
                lost.put(key, "%s was %s, and is now %s".formatted(key, before, Routing.DEFAULT));
            }
            if (hasOtherHealth(instance)) {
                String change =
                        instance.healthy()
                                ? " was unhealthy, and is now healthy"
                                : " was healthy, and is now unhealthy";
                lost.put(HEALTH_OF + key, key + change);
            }
            String service = instance.service().text();
            if (services.contains(service) && !now.services.contains(service)) {
                lost.put(
                        service, service + " has lost its protect threshold, metadata or selector");
            }
        }
        return lost;
    }

    /** The services that have lost their settings, with them. */
    public List<ServiceRecord> servicesToRestoreAt(Inventory node) {
        Set<String> lost = losses(List.of(node)).keySet();
        return settings.entrySet().stream()
                .filter(one -> lost.contains(one.getKey()))
                .map(one -> one.getValue().toRecord(ServiceKey.parse(one.getKey())))
                .toList();
    }

    /** The ephemeral instances that have registered again without their edit, with it. */
    public List<InstanceRecord> toRestoreAt(Inventory node) {
        return toRestoreAmong(node.registered().stream());
    }

    /** The same for instances of either kind. */
    public List<InstanceRecord> toRestoreAmong(Stream<InstanceRecord> current) {
        List<InstanceRecord> restored = new ArrayList<>();
        for (InstanceRecord one : current.toList()) {
            Routing edit = instances.get(one.key().toString());
            if (edit != null && !isEdited(one)) {
                restored.add(
                        new InstanceRecord(
                                one.key(),
                                edit.weight(),
                                edit.enabled(),
                                one.healthy(),
                                one.ephemeral(),
                                one.metadata(),
                                "",
                                LegacyExtras.NONE));
            }
        }
        return restored;
    }
}
