package dev.catamaran.server.stack;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** The metadata groups of the JRaft stack, which apply to ephemeral instances as well. */
public interface MetadataStore {
    /** Whether a service has a stored record of its own, and is not merely implied. */
    boolean hasService(ServiceKey key);

    /** What operators set for single instances; the same object until something changes. */
    SortedMap<InstanceKey, OverrideRecord> overrides();

    /** Creates or replaces an override. */
    CompletableFuture<WriteResult> put(OverrideRecord override);
}
