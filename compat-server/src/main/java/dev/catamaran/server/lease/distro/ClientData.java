package dev.catamaran.server.lease.distro;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.ClientIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one client in Distro over gRPC, as Nacos 2.x names the fields. The four lists
 * run in parallel, one element for each service.
 */
record ClientData(
        @Nullable String clientId,
        @Nullable Attributes attributes,
        @Nullable List<String> namespaces,
        @Nullable List<String> groupNames,
        @Nullable List<String> serviceNames,
        @Nullable List<Published> instancePublishInfos,
        @Nullable Batches batchInstanceData) {
    private static final String REVISION = "revision";
    private static final String ID = "customInstanceId";
    private static final String WEIGHT = "publishInstanceWeight";
    private static final String ENABLED = "publishInstanceEnable";

    record Attributes(@Nullable Map<String, Object> clientAttributes) {}

    /** An instance. Its weight, id and enabled flag travel among its metadata. */
    record Published(
            @Nullable String ip,
            @Nullable Integer port,
            @Nullable Boolean healthy,
            @Nullable String cluster,
            @Nullable Map<String, Object> extendDatum) {}

    record Batches(
            @Nullable List<String> namespaces,
            @Nullable List<String> groupNames,
            @Nullable List<String> serviceNames,
            @Nullable List<Batch> batchInstancePublishInfos) {}

    record Batch(@Nullable List<Published> instancePublishInfos) {}

    /**
     * A holder's instances as clients of Nacos. A client has one instance per service unless it is
     * a batch, which Nacos before 2.3.1 lacks or mishandles. So the second instance of a service
     * goes to a client {@code ID-1}, the third to {@code ID-2}. An address has one client only.
     */
    static List<ClientData> of(String client, List<InstanceRecord> instances) {
        List<List<InstanceRecord>> parts = new ArrayList<>();
        Map<ServiceKey, Integer> counts = new HashMap<>();
        for (InstanceRecord instance :
                instances.stream().sorted(Comparator.comparing(InstanceRecord::key)).toList()) {
            int part = counts.merge(instance.service(), 1, Integer::sum) - 1;
            if (part == parts.size()) {
                parts.add(new ArrayList<>());
            }
            parts.get(part).add(instance);
        }
        return IntStream.range(
                        0, ClientIds.isBeating(client) ? Math.min(1, parts.size()) : parts.size())
                .mapToObj(part -> single(partId(client, part), parts.get(part)))
                .toList();
    }

    /** The part that has the client's own id, empty if there are no instances. */
    static ClientData first(String client, List<InstanceRecord> instances) {
        return instances.isEmpty() ? single(client, instances) : of(client, instances).get(0);
    }

    static String partId(String client, int part) {
        return part == 0 ? client : client + "-" + part;
    }

    /** A client with at most one instance per service. Its revision follows its content. */
    static ClientData single(String id, List<InstanceRecord> instances) {
        int hash = instances.hashCode();
        return new ClientData(
                id,
                new Attributes(Map.of(REVISION, hash == 0 ? 1 : hash)),
                instances.stream().map(one -> one.service().namespace()).toList(),
                instances.stream().map(one -> one.service().group()).toList(),
                instances.stream().map(one -> one.service().name()).toList(),
                instances.stream().map(ClientData::published).toList(),
                null);
    }

    private static Published published(InstanceRecord instance) {
        Map<String, Object> datum = new TreeMap<>(instance.metadata());
        datum.remove(WEIGHT);
        datum.remove(ENABLED);
        datum.put(ID, instance.instanceId());
        if (instance.weight() != 1) {
            datum.put(WEIGHT, instance.weight());
        }
        if (!instance.enabled()) {
            datum.put(ENABLED, false);
        }
        InstanceKey key = instance.key();
        return new Published(key.ip(), key.port(), instance.healthy(), key.cluster(), datum);
    }

    String id() {
        return required(clientId, "clientId");
    }

    /** Zero from Nacos before 2.1.2. */
    long revision() {
        return attributes != null
                        && attributes.clientAttributes() != null
                        && attributes.clientAttributes().get(REVISION) instanceof Number number
                ? number.longValue()
                : 0;
    }

    /**
     * All instances, those of batches too.
     *
     * @throws DecodeException naming a field that is missing or wrong
     */
    List<InstanceRecord> instances() {
        List<InstanceRecord> instances = new ArrayList<>();
        List<Published> singles = required(instancePublishInfos, "instancePublishInfos");
        for (int i = 0; i < singles.size(); i++) {
            instances.add(
                    instance(
                            service(namespaces, groupNames, serviceNames, i),
                            at(singles, i, "instancePublishInfos")));
        }
        Batches batches = batchInstanceData;
        if (batches != null && batches.batchInstancePublishInfos() != null) {
            for (int i = 0; i < batches.batchInstancePublishInfos().size(); i++) {
                ServiceKey service =
                        service(
                                batches.namespaces(),
                                batches.groupNames(),
                                batches.serviceNames(),
                                i);
                Batch batch =
                        at(batches.batchInstancePublishInfos(), i, "batchInstancePublishInfos");
                for (Published one :
                        required(
                                batch.instancePublishInfos(),
                                "batchInstancePublishInfos.instancePublishInfos")) {
                    instances.add(
                            instance(
                                    service,
                                    required(
                                            one,
                                            "batchInstancePublishInfos.instancePublishInfos")));
                }
            }
        }
        return instances;
    }

    private static ServiceKey service(
            @Nullable List<String> namespaces,
            @Nullable List<String> groups,
            @Nullable List<String> names,
            int i) {
        return ServiceKey.of(
                at(namespaces, i, "namespaces"),
                at(groups, i, "groupNames"),
                at(names, i, "serviceNames"));
    }

    private static InstanceRecord instance(ServiceKey service, Published published) {
        Map<String, Object> datum = requireNonNullElse(published.extendDatum(), Map.of());
        SortedMap<String, String> metadata = new TreeMap<>();
        datum.forEach(
                (name, value) -> {
                    if (value != null
                            && !name.equals(ID)
                            && !name.equals(WEIGHT)
                            && !name.equals(ENABLED)) {
                        metadata.put(name, value.toString());
                    }
                });
        return new InstanceRecord(
                new InstanceKey(
                        service,
                        required(published.ip(), "ip"),
                        required(published.port(), "port"),
                        requireNonNullElse(published.cluster(), "")),
                datum.get(WEIGHT) instanceof Number weight ? weight.doubleValue() : 1,
                !(datum.get(ENABLED) instanceof Boolean enabled) || enabled,
                requireNonNullElse(published.healthy(), true),
                true,
                metadata,
                datum.get(ID) instanceof String id ? id : "",
                LegacyExtras.NONE);
    }

    private static <T> T at(@Nullable List<T> list, int i, String field) {
        return required(
                list != null && i < list.size() ? list.get(i) : null, field + "[" + i + "]");
    }

    static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw new DecodeException("is missing", field);
        }
        return value;
    }
}
