package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.tool.live.VisibleRecords;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Separates what is stored of a service from what only a server's memory holds. */
public final class Entries {

    private Entries() {}

    /**
     * A stored service with what only the server's memory knows: whether its instances are
     * ephemeral, and health that was set by hand.
     *
     * @param shown the same service from the catalog
     */
    static ServiceEntry asShown(ServiceEntry stored, Optional<ServiceEntry> shown) {
        if (shown.isEmpty()) {
            return stored;
        }
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>(stored.instances());
        instances.replaceAll(
                (key, instance) ->
                        instance.withHealthy(
                                shown.get().instances().getOrDefault(key, instance).healthy()));
        boolean ephemeral = stored.service().ephemeral() || hasOnlyEphemeral(shown.get());
        return new ServiceEntry(
                stored.service().withEphemeral(ephemeral), stored.clusters(), instances);
    }

    /** The service without its ephemeral instances; its record keeps their kind. */
    public static ServiceEntry persistent(ServiceEntry entry) {
        SortedMap<InstanceKey, InstanceRecord> kept = new TreeMap<>(entry.instances());
        if (!kept.values().removeIf(InstanceRecord::ephemeral)) {
            return entry;
        }
        return new ServiceEntry(
                entry.service().withEphemeral(kept.isEmpty()), entry.clusters(), kept);
    }

    /**
     * Whether the service has only ephemeral instances and nothing that anybody configured: its
     * clients will bring it along themselves.
     */
    static boolean isImplied(ServiceEntry entry) {
        return hasOnlyEphemeral(entry) && isUntouched(entry);
    }

    private static boolean hasOnlyEphemeral(ServiceEntry entry) {
        return !entry.instances().isEmpty()
                && entry.instances().values().stream().allMatch(InstanceRecord::ephemeral);
    }

    /** Whether the service and its clusters have only default settings. */
    public static boolean isUntouched(ServiceEntry entry) {
        return entry.service().protectThreshold() == 0f
                && entry.service().metadata().isEmpty()
                && entry.service().selector() instanceof Selector.None
                && entry.clusters().values().stream().allMatch(VisibleRecords::isDefault);
    }
}
