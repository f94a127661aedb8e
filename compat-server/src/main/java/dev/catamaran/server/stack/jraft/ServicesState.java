package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.replay.GroupUpdates;
import dev.catamaran.registry.replay.RecordUpdate;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.ServerVersion;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** The group of service and cluster metadata (spec: jraft-groups 3.3). */
final class ServicesState implements RegistryGroupState {

    /**
     * What no entry of a real node says: take one cluster away. A leader of ours writes a DELETE of
     * the service's metadata and, right behind it, a CHANGE with the clusters that remain;
     * instances are of another group and stay. A real leader does not know the word and changes
     * nothing.
     */
    private static final String REMOVE_CLUSTER = "CATAMARAN_REMOVE_CLUSTER";

    /**
     * Another word of Catamaran's: give a service the kind in the condition. Nacos changes a kind
     * only by a DELETE and a CHANGE. The DELETE carries the new record, which Nacos ignores and
     * members apply, so the record is never gone here, even if the leader dies between the two.
     */
    private static final String SET_KIND = "CATAMARAN_SET_KIND";

    private static final String IF_ABSENT = "absent";
    private static final String IF_BARE = "bare";

    private final JRaftRegistry registry;

    /** Services for which the DELETE of {@link #SET_KIND} was applied, but not yet its CHANGE. */
    private final Set<ServiceKey> halfRewritten = ConcurrentHashMap.newKeySet();

    ServicesState(JRaftRegistry registry) {
        this.registry = requireNonNull(registry, "registry is null");
    }

    /** CHANGE: creates or updates a service. */
    static WriteRequest put(ServiceRecord record) {
        return Payloads.request(
                Groups.SERVICES,
                GroupPayloads.CHANGE,
                GroupPayloads.encodeService(record, List.of()));
    }

    /** CHANGE that a leader of ours turns into nothing when the service has metadata. */
    static WriteRequest putDefaultsIfAbsent(ServiceKey key) {
        return WriteMetadata.putCondition(put(ServiceRecord.ofDefaults(key)), IF_ABSENT);
    }

    /** ADD: adds or replaces a cluster. */
    static WriteRequest putCluster(ServiceRecord service, ClusterRecord cluster) {
        return Payloads.request(
                Groups.SERVICES, GroupPayloads.ADD, GroupPayloads.encodeCluster(service, cluster));
    }

    static WriteRequest removeCluster(ClusterKey key) {
        return WriteMetadata.putCondition(
                Payloads.request(
                        Groups.SERVICES,
                        REMOVE_CLUSTER,
                        GroupPayloads.encodeServiceRemoval(key.service())),
                key.name());
    }

    static WriteRequest setKind(ServiceKey key, boolean ephemeral) {
        return WriteMetadata.putCondition(
                Payloads.request(
                        Groups.SERVICES, SET_KIND, GroupPayloads.encodeServiceRemoval(key)),
                Boolean.toString(ephemeral));
    }

    /** Whether a Nacos server that reads this log would lack the service's record. */
    boolean isHalfRewritten(ServiceKey key) {
        return halfRewritten.contains(key);
    }

    /** DELETE of a service's metadata. */
    static WriteRequest remove(ServiceKey key) {
        return Payloads.request(
                Groups.SERVICES, GroupPayloads.DELETE, GroupPayloads.encodeServiceRemoval(key));
    }

    /** DELETE that a leader of ours turns into nothing unless the service holds but its name. */
    static WriteRequest removeIfBare(ServiceKey key) {
        return WriteMetadata.putCondition(remove(key), IF_BARE);
    }

    @Override
    public String apply(WriteRequest request, long index) throws UnreadableEntryException {
        if (request.getOperation().equals(REMOVE_CLUSTER)
                || request.getOperation().equals(SET_KIND)) {
            // only a Nacos leader appends these, and it applies nothing: no record is missing
            return "";
        }
        RecordUpdate<ServiceKey, ServiceEntry> update =
                Payloads.read(GroupUpdates.service(request));
        ServiceKey key = update.key();
        Optional<ServiceEntry> after = update.after(registry.explicitEntry(key));
        // only the DELETE of SET_KIND leaves a record behind
        boolean rewriting =
                request.getOperation().equals(GroupPayloads.DELETE) && after.isPresent();
        if (rewriting) {
            halfRewritten.add(key);
        }
        after.ifPresentOrElse(registry::replaceService, () -> registry.deleteService(key));
        if (!rewriting && !request.getOperation().equals(GroupPayloads.ADD)) {
            halfRewritten.remove(key);
        }
        return "";
    }

    @Override
    public ServiceKey check(WriteRequest request) throws UnreadableEntryException {
        return switch (request.getOperation()) {
            case REMOVE_CLUSTER, SET_KIND ->
                    Payloads.read(GroupPayloads.decodeServiceRemoval(Payloads.data(request)));
            default -> Payloads.read(GroupUpdates.service(request)).key();
        };
    }

    @Override
    public boolean dependsOnState(WriteRequest request) {
        return request.getOperation().equals(REMOVE_CLUSTER)
                || !WriteMetadata.condition(request).isEmpty();
    }

    @Override
    public List<WriteRequest> plan(WriteRequest request) throws UnreadableEntryException {
        if (!dependsOnState(request)) {
            return List.of(request);
        }
        ServiceKey service = check(request);
        Optional<ServiceEntry> now = registry.explicitEntry(service);
        if (request.getOperation().equals(REMOVE_CLUSTER)) {
            return now.map(entry -> without(entry, WriteMetadata.condition(request)))
                    .orElse(List.of());
        }
        if (request.getOperation().equals(SET_KIND)) {
            boolean ephemeral = Boolean.parseBoolean(WriteMetadata.condition(request));
            return now.map(entry -> ofKind(entry, ephemeral)).orElse(List.of());
        }
        boolean wanted =
                WriteMetadata.condition(request).equals(IF_BARE)
                        ? now.filter(Cleaning::isBare).isPresent()
                        : now.isEmpty();
        return wanted ? List.of(request) : List.of();
    }

    private List<WriteRequest> ofKind(ServiceEntry entry, boolean ephemeral) {
        if (entry.service().ephemeral() == ephemeral && !isHalfRewritten(entry.key())) {
            return List.of();
        }
        byte[] data =
                GroupPayloads.encodeService(
                        entry.service().withEphemeral(ephemeral), entry.clusters().values());
        return List.of(
                Payloads.request(Groups.SERVICES, GroupPayloads.DELETE, data),
                Payloads.request(Groups.SERVICES, GroupPayloads.CHANGE, data));
    }

    private static List<WriteRequest> without(ServiceEntry entry, String cluster) {
        if (!entry.clusters().containsKey(cluster)) {
            return List.of();
        }
        Collection<ClusterRecord> rest = entry.withoutCluster(cluster).clusters().values();
        byte[] change = GroupPayloads.encodeService(entry.service(), rest);
        return List.of(
                remove(entry.key()),
                Payloads.request(Groups.SERVICES, GroupPayloads.CHANGE, change));
    }

    @Override
    public Callable<SnapshotFile> capture() {
        Collection<ServiceEntry> captured = registry.explicitEntries();
        long nowMs = System.currentTimeMillis();
        ServerVersion oldest = registry.oldestPeer();
        return () ->
                Payloads.pack(
                        SnapshotArchive.SERVICE_METADATA,
                        SnapshotBodies.encodeServices(captured, nowMs, oldest));
    }

    @Override
    public String snapshotFileName() {
        return SnapshotArchive.SERVICE_METADATA.fileName();
    }

    @Override
    public void load(SnapshotFile file) throws IOException {
        byte[] body = Payloads.unpack(file);
        registry.loadServices(Payloads.loaded(SnapshotBodies.decodeServices(body)));
    }
}
