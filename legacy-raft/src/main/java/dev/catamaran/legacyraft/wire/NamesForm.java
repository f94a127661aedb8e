package dev.catamaran.legacyraft.wire;

import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answer to {@code GET /v1/ns/service/names} (spec: legacy-raft 8.4), from which a leader of
 * ours learns what a voter has; ours tell in their own field which keys were deleted.
 */
public final class NamesForm {

    private static final String SERVICES = "services";
    private static final String DELETED = "deleted";
    private static final String WHOLE = "whole";
    private static final String GROUP_SEPARATOR = "@@";

    private NamesForm() {}

    /**
     * What a member has.
     *
     * @param deleted last timestamps of deleted keys
     * @param whole whether it can read all it has stored
     * @param ungrouped services of which it does not say the group, as real servers do not; with
     *     the usual one
     */
    public record Names(
            List<ServiceKey> services,
            Map<String, Long> deleted,
            boolean whole,
            List<ServiceKey> ungrouped) {
        public Names {
            services = List.copyOf(services);
            deleted = Map.copyOf(deleted);
            ungrouped = List.copyOf(ungrouped);
        }

        /** The same with services whose groups were found out. */
        public Names with(List<ServiceKey> found) {
            List<ServiceKey> all = new ArrayList<>(services);
            all.addAll(found);
            return new Names(all, deleted, whole, ungrouped);
        }

        /** As the event of a member that was asked. */
        public Event.ServicesTold toldBy(String member) {
            return new Event.ServicesTold(member, services, deleted, whole, ungrouped);
        }
    }

    /** The answer of a member of ours. */
    public static String encode(Held held) {
        TreeMap<String, TreeSet<String>> names = new TreeMap<>();
        held.datums()
                .forEach(
                        (key, datum) -> {
                            Optional<ServiceKey> service = LegacyKey.parse(key).orThrow().service();
                            service.ifPresent(
                                    one ->
                                            names.computeIfAbsent(
                                                            one.namespace(), any -> new TreeSet<>())
                                                    .add(one.grouped()));
                        });
        ObjectNode json = Text.MAPPER.createObjectNode();
        ObjectNode services = json.putObject(SERVICES);
        names.forEach((namespace, list) -> list.forEach(services.withArray(namespace)::add));
        json.put("count", names.size());
        ObjectNode own = json.putObject(PeerForm.EXTENSION).put(WHOLE, !held.damaged());
        ObjectNode deleted = own.putObject(DELETED);
        held.tombstones().values().forEach(gone -> deleted.put(gone.key(), gone.timestamp()));
        return json.toString();
    }

    /** Reads the answer of any member; names that cannot be keys are left out. */
    public static Decoded<Names> decode(byte[] body) {
        return Decoded.of(
                () -> {
                    JsonNode json = Text.parse(Text.plain(body), "names");
                    if (!json.path(SERVICES).isObject()) {
                        throw new DecodeException("has no services", "names");
                    }
                    if (json.path(SERVICES).valueStream().mapToLong(JsonNode::size).sum()
                            > WireLimits.MAX_KEYS) {
                        // a part of them would pass for all, and the rest for deleted
                        throw new DecodeException(
                                "names more than " + WireLimits.MAX_KEYS + " services", "names");
                    }
                    List<ServiceKey> services = new ArrayList<>();
                    List<ServiceKey> ungrouped = new ArrayList<>();
                    json.path(SERVICES)
                            .forEachEntry(
                                    (namespace, names) ->
                                            names.forEach(
                                                    name ->
                                                            add(
                                                                    services, ungrouped, namespace,
                                                                    name)));
                    Map<String, Long> deleted = new TreeMap<>();
                    json.path(PeerForm.EXTENSION)
                            .path(DELETED)
                            .forEachEntry(
                                    (key, timestamp) -> {
                                        if (LegacyKey.parse(key).value().isPresent()) {
                                            deleted.put(
                                                    key, WireLimits.timestamp(timestamp.asLong(0)));
                                        }
                                    });
                    JsonNode own = json.path(PeerForm.EXTENSION);
                    return new Names(services, deleted, own.path(WHOLE).asBoolean(true), ungrouped);
                });
    }

    /** Reads a real server's catalog of a namespace; names that cannot be keys are left out. */
    public static Decoded<List<ServiceKey>> decodeCatalog(String namespace, byte[] body) {
        return Decoded.of(
                () -> {
                    List<ServiceKey> services = new ArrayList<>();
                    for (JsonNode one :
                            Text.parse(Text.plain(body), "catalog").path("serviceList")) {
                        String grouped =
                                one.path("groupName").asString("")
                                        + GROUP_SEPARATOR
                                        + one.path("name").asString("");
                        LegacyKey.parseListed(namespace, grouped).value().ifPresent(services::add);
                    }
                    return services;
                });
    }

    private static void add(
            List<ServiceKey> services,
            List<ServiceKey> ungrouped,
            String namespace,
            JsonNode name) {
        String text = name.asString("");
        boolean grouped = text.contains(GROUP_SEPARATOR);
        String whole = grouped ? text : ServiceKey.DEFAULT_GROUP + GROUP_SEPARATOR + text;
        LegacyKey.parseListed(namespace, whole)
                .value()
                .ifPresent(grouped ? services::add : ungrouped::add);
    }
}
