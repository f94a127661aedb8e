package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.replay.GroupUpdates;
import dev.catamaran.registry.replay.RecordUpdate;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import java.io.IOException;
import java.util.concurrent.Callable;

/** The group of what operators set for single instances (spec: jraft-groups 3.4). */
final class OverridesState implements RegistryGroupState {

    private final JRaftRegistry registry;

    OverridesState(JRaftRegistry registry) {
        this.registry = requireNonNull(registry, "registry is null");
    }

    /** CHANGE: creates or replaces what is set for an instance. */
    static WriteRequest put(OverrideRecord record) {
        return Payloads.request(
                Groups.OVERRIDES, GroupPayloads.CHANGE, GroupPayloads.encodeOverride(record));
    }

    /** DELETE: forgets what is set for an instance. */
    static WriteRequest delete(InstanceKey key) {
        return Payloads.request(
                Groups.OVERRIDES, GroupPayloads.DELETE, GroupPayloads.encodeOverrideRemoval(key));
    }

    @Override
    public String apply(WriteRequest request, long index) throws UnreadableEntryException {
        RecordUpdate<InstanceKey, OverrideRecord> update =
                Payloads.read(GroupUpdates.override(request));
        InstanceKey key = update.key();
        update.after(registry.overrides().override(key))
                .ifPresentOrElse(registry::putOverride, () -> registry.deleteOverride(key));
        return "";
    }

    @Override
    public InstanceKey check(WriteRequest request) throws UnreadableEntryException {
        return Payloads.read(GroupUpdates.override(request)).key();
    }

    @Override
    public Callable<SnapshotFile> capture() {
        OverrideTable captured = registry.overrides();
        long nowMs = System.currentTimeMillis();
        return () ->
                Payloads.pack(
                        SnapshotArchive.INSTANCE_METADATA,
                        SnapshotBodies.encodeOverrides(captured.records().values(), nowMs));
    }

    @Override
    public String snapshotFileName() {
        return SnapshotArchive.INSTANCE_METADATA.fileName();
    }

    @Override
    public void load(SnapshotFile file) throws IOException {
        byte[] body = Payloads.unpack(file);
        registry.loadOverrides(Payloads.loaded(SnapshotBodies.decodeOverrides(body)));
    }
}
