package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers about a service, brought into the form of a 1.x datum and decoded by its codec: the
 * interfaces of all generations use the same names inside.
 */
final class EntryForm {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private EntryForm() {}

    /** A service with its configured clusters from {@code {"service":…,"clusters":[…]}} of v1. */
    static ServiceEntry ofCatalog(ServiceKey key, JsonNode detail) {
        ObjectNode service = copy(detail.path("service"));
        ObjectNode clusters = service.putObject("clusterMap");
        for (JsonNode cluster : detail.path("clusters")) {
            String name = cluster.path("name").asString(cluster.path("clusterName").asString(""));
            clusters.set(name, cluster);
        }
        return ServiceJson.decode(key, service.toString()).orThrow();
    }

    /** A service with its clusters from the data of {@code GET /v3/admin/ns/service}. */
    static ServiceEntry ofV3(ServiceKey key, JsonNode data) {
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
        return withKind(ServiceJson.decode(key, service.toString()).orThrow(), data);
    }

    private static ObjectNode copy(JsonNode node) {
        ObjectNode copy = JSON.createObjectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        return copy;
    }

    /** The service with the kind that the data of a v2 or v3 answer gives it. */
    static ServiceEntry withKind(ServiceEntry entry, JsonNode data) {
        return entry.withService(
                entry.service().withEphemeral(data.path("ephemeral").asBoolean(false)));
    }

    /** The service with these instances. Persistent ones that cannot be decoded are reported. */
    static ServiceEntry withInstances(
            ServiceEntry service,
            Collection<JsonNode> answers,
            BiConsumer<String, String> undecodable) {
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
                    undecodable.accept(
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
}
