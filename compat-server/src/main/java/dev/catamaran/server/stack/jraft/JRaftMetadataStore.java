package dev.catamaran.server.stack.jraft;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.MetadataStore;
import dev.catamaran.server.stack.WriteResult;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The {@link MetadataStore} over this member's copy of the groups. */
record JRaftMetadataStore(
        JRaftRegistry registry, Function<WriteRequest, CompletableFuture<WriteResult>> write)
        implements MetadataStore {
    @Override
    public boolean hasService(ServiceKey key) {
        return registry.isExplicit(key);
    }

    @Override
    public SortedMap<InstanceKey, OverrideRecord> overrides() {
        return registry.overrides().records();
    }

    @Override
    public CompletableFuture<WriteResult> put(OverrideRecord override) {
        return write.apply(OverridesState.put(override));
    }
}
