package dev.catamaran.server.health;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How 1.x servers tell each other the health of instances (spec: legacy-raft 7.5). */
final class StatusForm {

    private static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(16)
                                                    .maxDocumentLength(10_000_000)
                                                    .maxTokenCount(1_000_000)
                                                    .build())
                                    .build())
                    .build();

    private StatusForm() {}

    /**
     * That the health of some services is known here.
     *
     * @param sender member address
     * @param checksums a text for each service that changes when the health of an instance does
     */
    record News(String sender, SortedMap<ServiceKey, String> checksums) {}

    /** One body for each namespace, as 1.x sends them. */
    static List<byte[]> encode(News news) {
        SortedMap<String, ObjectNode> namespaces = new TreeMap<>();
        news.checksums()
                .forEach(
                        (service, checksum) ->
                                namespaces
                                        .computeIfAbsent(
                                                service.namespace(), any -> JSON.createObjectNode())
                                        .put(service.grouped(), checksum));
        List<byte[]> bodies = new ArrayList<>();
        namespaces.forEach(
                (namespace, checksums) -> {
                    ObjectNode statuses = JSON.createObjectNode().put("namespaceId", namespace);
                    statuses.set("serviceName2Checksum", checksums);
                    ObjectNode body = JSON.createObjectNode().put("clientIP", news.sender());
                    body.put("statuses", statuses.toString());
                    bodies.add(body.toString().getBytes(StandardCharsets.UTF_8));
                });
        return bodies;
    }

    /** Reads what {@link #encode} or a 1.x server wrote; empty when it is something else. */
    static Optional<News> decode(byte[] body) {
        try {
            JsonNode json = JSON.readTree(body);
            JsonNode statuses = JSON.readTree(json.path("statuses").asString(""));
            String namespace = statuses.path("namespaceId").asString("");
            SortedMap<ServiceKey, String> checksums = new TreeMap<>();
            for (Map.Entry<String, JsonNode> one :
                    statuses.path("serviceName2Checksum").properties()) {
                checksums.put(
                        ServiceKey.of(namespace, "", one.getKey()), one.getValue().asString(""));
            }
            String sender = json.path("clientIP").asString("");
            return sender.isEmpty() ? Optional.empty() : Optional.of(new News(sender, checksums));
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
    }

    /** {@code {"ips":["10.0.0.1:80_true"]}}; who asks takes a missing instance for an ill one. */
    static String statuses(Optional<ServiceEntry> entry) {
        ObjectNode json = JSON.createObjectNode();
        ArrayNode ips = json.putArray("ips");
        entry.ifPresent(
                known ->
                        known.instances()
                                .values()
                                .forEach(
                                        one -> ips.add(one.key().address() + "_" + one.healthy())));
        return json.toString();
    }

    /** Health by {@code ip:port}; empty when it is something else. */
    static Map<String, Boolean> readStatuses(byte[] body) {
        Map<String, Boolean> healthy = new TreeMap<>();
        try {
            for (JsonNode one : JSON.readTree(body).path("ips")) {
                String text = one.asString("");
                int at = text.lastIndexOf('_');
                if (at > 0) {
                    healthy.put(text.substring(0, at), text.substring(at + 1).equals("true"));
                }
            }
            return healthy;
        } catch (JacksonException notJson) {
            return Map.of();
        }
    }
}
