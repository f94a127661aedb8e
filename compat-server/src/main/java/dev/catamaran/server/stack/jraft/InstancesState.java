package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.replay.GroupUpdates;
import dev.catamaran.registry.replay.RecordUpdate;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.InstanceAddress;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import dev.catamaran.server.stack.WriteOrigin;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The group of persistent instances (spec: jraft-groups 3.2). */
final class InstancesState implements RegistryGroupState {

    private final JRaftRegistry registry;
    private final InstanceWatches watches;

    InstancesState(JRaftRegistry registry) {
        this.registry = requireNonNull(registry, "registry is null");
        this.watches = registry.watches();
    }

    /** Why the group takes no such instance; empty when it does. */
    static Optional<String> complaint(InstanceRecord record, WriteOrigin.Kind sender) {
        if (record.ephemeral()) {
            return Optional.of("the jraft stack holds persistent instances only: " + record.key());
        }
        if (!NameRules.isPort(record.key().port())) {
            return Optional.of(
                    "2.x servers take no instance whose port is beyond 0 to "
                            + NameRules.MAX_PORT
                            + ": "
                            + record.key());
        }
        List<String> reserved =
                GroupPayloads.RESERVED_LABELS.stream()
                        .filter(label -> record.metadata().containsKey(label))
                        .toList();
        return reserved.isEmpty() || sender != WriteOrigin.Kind.CLIENT
                ? Optional.empty()
                : Optional.of(
                        "2.x servers keep fields of their own under the metadata "
                                + reserved
                                + "; register without it: "
                                + record.key());
    }

    /** ADD of an instance. */
    static WriteRequest add(InstanceRecord instance, long nowMs) {
        return Payloads.request(
                Groups.INSTANCES, GroupPayloads.ADD, GroupPayloads.encodeInstance(instance, nowMs));
    }

    /** DELETE that a leader of ours turns into nothing unless the cluster there is the key's. */
    static WriteRequest delete(InstanceRecord instance, long nowMs) {
        return WriteMetadata.putCondition(
                Payloads.request(
                        Groups.INSTANCES,
                        GroupPayloads.DELETE,
                        GroupPayloads.encodeInstanceRemoval(instance, nowMs)),
                instance.key().cluster());
    }

    /**
     * Change of an instance's health. A leader of ours changes nothing else, in the record as it
     * has it when the turn comes, and nothing at all unless the cluster there is the key's; a real
     * leader takes the record as it is given.
     *
     * @param change whether all servers that will read it know CHANGE; up to 2.1.0 they pass over
     *     it and would show the old health for good
     */
    static WriteRequest health(InstanceRecord instance, long nowMs, boolean change) {
        return WriteMetadata.putCondition(
                Payloads.request(
                        Groups.INSTANCES,
                        change ? GroupPayloads.CHANGE : GroupPayloads.ADD,
                        GroupPayloads.encodeInstance(instance, nowMs)),
                instance.key().cluster());
    }

    static InstanceAddress address(InstanceKey key) {
        return InstanceAddress.of(key);
    }

    @Override
    public String apply(WriteRequest request, long index) throws UnreadableEntryException {
        RecordUpdate<InstanceAddress, InstanceRecord> update =
                Payloads.read(GroupUpdates.instance(request));
        InstanceAddress address = update.key();
        update.after(registry.instanceAt(address))
                .ifPresentOrElse(registry::putInstance, () -> registry.deleteInstance(address));
        watches.applied(address, Payloads.data(request), update.effect());
        return "";
    }

    @Override
    public InstanceAddress check(WriteRequest request) throws UnreadableEntryException {
        return Payloads.read(GroupUpdates.instance(request)).key();
    }

    /**
     * A real node up to 2.1.1 stops at a DELETE of an unknown client, so each DELETE looks first;
     * so does a change of an instance's health.
     */
    @Override
    public boolean dependsOnState(WriteRequest request) {
        return request.getOperation().equals(GroupPayloads.DELETE)
                || !WriteMetadata.condition(request).isEmpty();
    }

    @Override
    public List<WriteRequest> plan(WriteRequest request) throws UnreadableEntryException {
        if (!dependsOnState(request)) {
            return List.of(request);
        }
        String cluster = WriteMetadata.condition(request);
        Optional<InstanceRecord> there =
                registry.instanceAt(check(request))
                        .filter(
                                known ->
                                        cluster.isEmpty() || known.key().cluster().equals(cluster));
        if (there.isEmpty()) {
            return List.of();
        }
        return request.getOperation().equals(GroupPayloads.DELETE)
                ? List.of(request)
                : healthOnly(there.get(), request);
    }

    private List<WriteRequest> healthOnly(InstanceRecord there, WriteRequest request)
            throws UnreadableEntryException {
        boolean healthy =
                Payloads.read(GroupPayloads.decodeInstance(Payloads.data(request))).healthy();
        return there.healthy() == healthy
                ? List.of()
                : List.of(
                        health(
                                there.withHealthy(healthy),
                                System.currentTimeMillis(),
                                registry.allKnowChange()));
    }

    @Override
    public Callable<SnapshotFile> capture() {
        RegistryTable captured = registry.table();
        ServerVersion oldest = registry.oldestPeer();
        return () -> {
            List<InstanceRecord> instances =
                    captured.entries().values().stream()
                            .flatMap(entry -> entry.instances().values().stream())
                            .toList();
            return Payloads.pack(
                    SnapshotArchive.INSTANCES, SnapshotBodies.encodeInstances(instances, oldest));
        };
    }

    @Override
    public String snapshotFileName() {
        return SnapshotArchive.INSTANCES.fileName();
    }

    @Override
    public void load(SnapshotFile file) throws IOException {
        byte[] body = Payloads.unpack(file);
        registry.loadInstances(Payloads.loaded(SnapshotBodies.decodeInstances(body)));
        watches.loaded();
    }
}
