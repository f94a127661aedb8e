package dev.catamaran.registry.replay;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.BatchRequests.Logged;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.InstanceAddress;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Decodes the writes of each naming group into their effect, by the rules of Nacos's state machines
 * (spec: jraft-groups 3.2 to 3.5). A write that cannot be decoded is refused whole.
 */
public final class GroupUpdates {

    private GroupUpdates() {}

    /** A write of the persistent instances. A service has one per address, whatever its cluster. */
    public static Decoded<RecordUpdate<InstanceAddress, InstanceRecord>> instance(
            WriteRequest request) {
        byte[] data = request.getData().toByteArray();
        return switch (request.getOperation()) {
            case GroupPayloads.ADD ->
                    GroupPayloads.decodeInstance(data)
                            .map(sent -> RecordUpdate.put(InstanceAddress.of(sent.key()), sent));
            case GroupPayloads.CHANGE ->
                    GroupPayloads.decodeInstance(data).map(GroupUpdates::replaceIfPresent);
            case GroupPayloads.DELETE ->
                    GroupPayloads.decodeInstanceRemoval(data).map(RecordUpdate::remove);
            default -> unknownOperation(request);
        };
    }

    private static RecordUpdate<InstanceAddress, InstanceRecord> replaceIfPresent(
            InstanceRecord sent) {
        return new RecordUpdate<>(
                InstanceAddress.of(sent.key()), before -> before.map(known -> sent));
    }

    /**
     * A write of the service metadata: a service's record and its clusters. A service that is only
     * implied by its instances counts as absent here, and no write changes instances.
     */
    public static Decoded<RecordUpdate<ServiceKey, ServiceEntry>> service(WriteRequest request) {
        byte[] data = request.getData().toByteArray();
        return switch (request.getOperation()) {
            case GroupPayloads.CHANGE ->
                    GroupPayloads.decodeService(data)
                            .map(sent -> merge(sent, GroupUpdates::withSettings));
            case GroupPayloads.ADD ->
                    GroupPayloads.decodeService(data)
                            .map(sent -> merge(sent, GroupUpdates::withClusters));
            case GroupPayloads.DELETE ->
                    GroupPayloads.decodeServiceRemoval(data).map(key -> deleteService(key, data));
            default -> unknownOperation(request);
        };
    }

    /** Merges into a known service; an absent one is stored as it was sent. */
    private static RecordUpdate<ServiceKey, ServiceEntry> merge(
            ServiceEntry sent, BinaryOperator<ServiceEntry> merge) {
        return new RecordUpdate<>(
                sent.key(),
                before -> Optional.of(before.map(known -> merge.apply(known, sent)).orElse(sent)));
    }

    /** A known service keeps its kind (ephemeral or persistent) and its clusters. */
    private static ServiceEntry withSettings(ServiceEntry known, ServiceEntry sent) {
        return known.withService(sent.service().withEphemeral(known.service().ephemeral()));
    }

    private static ServiceEntry withClusters(ServiceEntry known, ServiceEntry sent) {
        SortedMap<String, ClusterRecord> clusters = new TreeMap<>(known.clusters());
        clusters.putAll(sent.clusters());
        return new ServiceEntry(known.service(), clusters, known.instances());
    }

    /**
     * Only a DELETE followed by a CHANGE can change a service's kind. A Catamaran leader puts the
     * new record into that DELETE too, so the service survives a log that ends between the two.
     * Nacos ignores a record in a DELETE and never writes one.
     */
    private static RecordUpdate<ServiceKey, ServiceEntry> deleteService(
            ServiceKey key, byte[] data) {
        Optional<ServiceEntry> carried = GroupPayloads.decodeService(data).value();
        return new RecordUpdate<>(key, before -> carried);
    }

    /** A write of the instance metadata: what operators set for single instances. */
    public static Decoded<RecordUpdate<InstanceKey, OverrideRecord>> override(
            WriteRequest request) {
        byte[] data = request.getData().toByteArray();
        return switch (request.getOperation()) {
            case GroupPayloads.ADD, GroupPayloads.CHANGE ->
                    GroupPayloads.decodeOverride(data)
                            .map(sent -> RecordUpdate.put(sent.key(), sent));
            case GroupPayloads.DELETE ->
                    GroupPayloads.decodeOverrideRemoval(data).map(RecordUpdate::remove);
            default -> unknownOperation(request);
        };
    }

    /** A committed write of the key-value group, which may hold names that are illegal today. */
    public static Decoded<KeyValueUpdate> keyValues(WriteRequest request) {
        byte[] data = request.getData().toByteArray();
        return switch (request.getOperation()) {
            case BatchRequests.WRITE ->
                    BatchRequests.decodeLoggedWrite(data)
                            .map(written -> new KeyValueUpdate(written, none()));
            case BatchRequests.DELETE ->
                    BatchRequests.decodeLoggedDelete(data)
                            .map(deleted -> new KeyValueUpdate(none(), deleted));
            default -> unknownOperation(request);
        };
    }

    private static <T> Logged<T> none() {
        return new Logged<>(List.of(), List.of());
    }

    private static <T> Decoded<T> unknownOperation(WriteRequest request) {
        return Decoded.refused(
                "group " + request.getGroup() + " has no operation " + request.getOperation(), "");
    }
}
