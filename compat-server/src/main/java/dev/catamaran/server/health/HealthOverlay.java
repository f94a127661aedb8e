package dev.catamaran.server.health;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The health of persistent instances, kept in memory as Nacos 1.x keeps it. A raft that is shared
 * with Nacos 1.x servers takes only whole instance lists, and a list written for a change of health
 * can undo a registration that another server has just acknowledged.
 */
public final class HealthOverlay {
    private final Map<ServiceKey, Map<InstanceKey, Boolean>> services = new ConcurrentHashMap<>();
    private final List<Consumer<ServiceKey>> listeners = new CopyOnWriteArrayList<>();

    /** The health that is known for a service's instances; the same object until it changes. */
    public Map<InstanceKey, Boolean> of(ServiceKey service) {
        return services.getOrDefault(service, Map.of());
    }

    public void onChange(Consumer<ServiceKey> listener) {
        listeners.add(listener);
    }

    void put(InstanceKey key, boolean healthy) {
        if (!Boolean.valueOf(healthy).equals(of(key.service()).get(key))) {
            change(key.service(), known -> known.put(key, healthy));
        }
    }

    void remove(InstanceKey key) {
        if (of(key.service()).containsKey(key)) {
            change(key.service(), known -> known.remove(key));
        }
    }

    private void change(ServiceKey service, Consumer<Map<InstanceKey, Boolean>> change) {
        services.compute(
                service,
                (same, before) -> {
                    Map<InstanceKey, Boolean> after =
                            new HashMap<>(before == null ? Map.of() : before);
                    change.accept(after);
                    return after.isEmpty() ? null : Collections.unmodifiableMap(after);
                });
        listeners.forEach(listener -> listener.accept(service));
    }

    /** Everything that is known. */
    Map<InstanceKey, Boolean> all() {
        Map<InstanceKey, Boolean> all = new HashMap<>();
        services.values().forEach(all::putAll);
        return all;
    }

    /** A service with the given health of its instances. */
    public static ServiceEntry over(ServiceEntry stored, Map<InstanceKey, Boolean> health) {
        ServiceEntry shown = stored;
        for (Map.Entry<InstanceKey, Boolean> known : health.entrySet()) {
            InstanceRecord instance = stored.instances().get(known.getKey());
            if (instance != null && instance.healthy() != known.getValue()) {
                shown = shown.withInstance(instance.withHealthy(known.getValue()));
            }
        }
        return shown;
    }

    /** The health of a stored instance. */
    boolean isHealthy(InstanceRecord stored) {
        return of(stored.service()).getOrDefault(stored.key(), stored.healthy());
    }
}
