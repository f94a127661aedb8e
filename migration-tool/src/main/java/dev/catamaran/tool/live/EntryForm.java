package dev.catamaran.tool.live;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers about a service, brought into the form of a 1.x datum and decoded by its codec: the
 * interfaces of all generations use the same names inside.
 */
public final class EntryForm {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private EntryForm() {}

    /** A service with its configured clusters from {@code {"service":…,"clusters":[…]}} of v1. */
    public static ServiceEntry ofCatalog(ServiceKey key, JsonNode detail) throws IOException {
        ObjectNode service = copy(detail.path("service"));
        ObjectNode clusters = service.putObject("clusterMap");
        for (JsonNode cluster : detail.path("clusters")) {
            String name = cluster.path("name").asString(cluster.path("clusterName").asString(""));
            clusters.set(name, cluster);
        }
        return decode(key, service);
    }

    /** A service with its clusters from the data of {@code GET /v3/admin/ns/service}. */
    public static ServiceEntry ofV3(ServiceKey key, JsonNode data) throws IOException {
        ObjectNode service = copy(data);
        ObjectNode clusters = service.putObject("clusterMap");
        data.path("clusterMap")
                .properties()
                .forEach(
                        named -> {
                            ObjectNode cluster = clusters.putObject(named.getKey());
                            JsonNode from = named.getValue();
                            cluster.set("healthChecker", from.path("healthChecker"));
                            cluster.set("metadata", from.path("metadata"));
                            cluster.set("defaultCheckPort", from.path("healthyCheckPort"));
                            cluster.set("useIPPort4Check", from.path("useInstancePortForCheck"));
                        });
        return withKind(decode(key, service), data);
    }

    private static ObjectNode copy(JsonNode node) {
        ObjectNode copy = JSON.createObjectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        return copy;
    }

    private static ServiceEntry decode(ServiceKey key, ObjectNode service) throws IOException {
        try {
            return ServiceJson.decode(key, service.toString()).orThrow();
        } catch (DecodeException e) {
            throw new IOException(
                    "the answer about service " + key + " is not understood: " + e.refusal(), e);
        }
    }

    /** The service that an entry of a list of services names. */
    static ServiceKey key(String namespace, JsonNode view) {
        return ServiceKey.of(
                namespace, view.path("groupName").asString(""), view.path("name").asString(""));
    }

    /** The service with the kind that the data of a v2 or v3 answer gives it. */
    static ServiceEntry withKind(ServiceEntry entry, JsonNode data) {
        return entry.withService(
                entry.service().withEphemeral(data.path("ephemeral").asBoolean(false)));
    }

    /** The service with these instances. Persistent ones that cannot be decoded become gaps. */
    static ServiceEntry withInstances(
            ServiceEntry service, Collection<JsonNode> answers, Gaps gaps) {
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>();
        for (JsonNode answer : answers) {
            try {
                for (InstanceRecord instance :
                        InstancesJson.decode(service.key(), "[" + answer + "]")
                                .orThrow()
                                .values()) {
                    // 1.x lists an address twice if it is registered in both kinds
                    instances.merge(instance.key(), instance, (a, b) -> a.ephemeral() ? b : a);
                }
            } catch (DecodeException e) {
                if (!answer.path("ephemeral").asBoolean(false)) {
                    gaps.missing(
                            "%s/%.300s:%s"
                                    .formatted(
                                            service.key().text(),
                                            answer.path("ip").asString(""),
                                            answer.path("port")),
                            e.refusal()
                                    + " (deregister it, and register it again with valid values)");
                }
            }
        }
        return new ServiceEntry(service.service(), service.clusters(), instances);
    }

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
    static ServiceEntry persistent(ServiceEntry entry) {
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
