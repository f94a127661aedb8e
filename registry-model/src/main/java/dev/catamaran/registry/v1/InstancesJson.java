package dev.catamaran.registry.v1;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The 1.x form of a service's persistent instances (spec: legacy-raft 2.4). */
public final class InstancesJson {

    /** Most instances of one service that are taken. */
    static final int MAX_INSTANCES = 100_000;

    /** Longest address taken: a DNS name. */
    static final int MAX_IP_LENGTH = 255;

    static final List<String> EXTRAS = List.of("lastBeat", "marked", "app", "tenant");

    static final String HEAD = "{\"instanceList\":[";
    static final String TAIL = "]}";
    static final String NEXT = ",{\"instanceId\":";

    private static final String LIST = "instanceList";
    private static final double DEFAULT_WEIGHT = 1.0;

    private InstancesJson() {}

    /**
     * Reads the value of an instance-list datum; also the bare array of 0.8. A value without a list
     * is refused: every server writes one, and none at all would pass for a service whose instances
     * are gone.
     *
     * @param key the service, from the datum's key; names inside the value do not count
     * @return the instances by key, read-only
     */
    public static Decoded<SortedMap<InstanceKey, InstanceRecord>> decode(
            ServiceKey key, String json) {
        return Decoded.of(
                () ->
                        Collections.unmodifiableSortedMap(
                                readPlain(key, json).orElseGet(() -> read(key, json))));
    }

    /**
     * Whether a text begins and ends as ours do, and is too short to pass a bound of {@link Json}.
     */
    static boolean looksOwn(String json) {
        return json.length() <= Json.MAX_TOKENS && json.startsWith(HEAD) && json.endsWith(TAIL);
    }

    /** The instance that begins here in such a text; where it ends is a guess. */
    static String elementAt(String json, int at) {
        int next = json.indexOf(NEXT, at);
        return json.substring(at, next < 0 ? json.length() - TAIL.length() : next);
    }

    /** Empty unless all are plain instances, each listed once. */
    static Optional<SortedMap<InstanceKey, InstanceRecord>> readPlain(ServiceKey key, String json) {
        if (!looksOwn(json)) {
            return Optional.empty();
        }
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>();
        for (int at = HEAD.length(); at < json.length() - TAIL.length(); at++) {
            String element = elementAt(json, at);
            Optional<InstanceRecord> one = PlainInstance.read(key, element);
            if (one.isEmpty() || instances.put(one.get().key(), one.get()) != null) {
                return Optional.empty();
            }
            at += element.length();
        }
        return Optional.of(instances);
    }

    /** Any list, by way of its tree. */
    static SortedMap<InstanceKey, InstanceRecord> read(ServiceKey key, String json) {
        return read(
                key,
                json,
                (element, refusal) -> {
                    throw new DecodeException(refusal);
                });
    }

    private static SortedMap<InstanceKey, InstanceRecord> read(
            ServiceKey key, String json, BiConsumer<JsonNode, Refusal> unreadable) {
        JsonNode value = Json.readTyped(json, "value");
        FastjsonReferences.resolve(value);
        JsonNode list =
                value.isArray()
                        ? Json.embeddable(value, LIST)
                        : Json.object(value, "value").path(LIST);
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>();
        if (!list.isArray() || list.size() > MAX_INSTANCES) {
            throw new DecodeException("is no list of up to " + MAX_INSTANCES + " elements", LIST);
        }
        for (int i = 0; i < list.size(); i++) {
            try {
                InstanceRecord instance = instance(key, Json.object(list.get(i), ""));
                instances.merge(instance.key(), instance, InstancesJson::second);
            } catch (DecodeException e) {
                unreadable.accept(list.get(i), e.refusal().in(LIST + "[" + i + "]"));
            }
        }
        return instances;
    }

    /**
     * An element of a list that cannot be read as an instance.
     *
     * @param key its address and cluster, if those can be read
     * @param json the element, so that it can be written back
     */
    public record Unreadable(Optional<InstanceKey> key, Refusal refusal, String json) {}

    /** A list, split into the elements that can be read and those that cannot. */
    public record Salvaged(
            SortedMap<InstanceKey, InstanceRecord> instances, List<Unreadable> unreadable) {}

    /** Reads as {@link #decode} does, but refuses only a value that is no list at all. */
    public static Decoded<Salvaged> salvage(ServiceKey key, String json) {
        return Decoded.of(
                () -> {
                    List<Unreadable> unreadable = new ArrayList<>();
                    SortedMap<InstanceKey, InstanceRecord> instances =
                            read(
                                    key,
                                    json,
                                    (element, refusal) ->
                                            unreadable.add(
                                                    new Unreadable(
                                                            keyOf(key, element),
                                                            refusal,
                                                            escapeSurrogates(element.toString()))));
                    return new Salvaged(
                            Collections.unmodifiableSortedMap(instances), List.copyOf(unreadable));
                });
    }

    private static Optional<InstanceKey> keyOf(ServiceKey service, JsonNode element) {
        return Decoded.of(
                        () -> {
                            ObjectNode json = Json.object(element, "");
                            return new InstanceKey(
                                    service,
                                    Json.text(json, "ip", ""),
                                    Json.number32(json, "port", 0),
                                    Json.text(json, "clusterName", ""));
                        })
                .value()
                .filter(key -> !key.ip().isBlank());
    }

    /** Half a surrogate pair survives UTF-8 only as an escape. */
    private static String escapeSurrogates(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char letter = json.charAt(i);
            if (Character.isSurrogate(letter)) {
                escaped.append("\\u%04x".formatted((int) letter));
            } else {
                escaped.append(letter);
            }
        }
        return escaped.toString();
    }

    /**
     * The later of two that are one instance counts; that there was another is kept with it, also
     * when the later one is listed once more.
     */
    private static InstanceRecord second(InstanceRecord first, InstanceRecord second) {
        boolean alike = second.withExtras(first.extras()).equals(first);
        @Nullable String other =
                alike
                        ? first.extras().fields().get(LegacyExtras.DUPLICATE)
                        : instance(first).toString();
        return other == null
                ? second
                : second.withExtras(second.extras().with(LegacyExtras.DUPLICATE, other));
    }

    private static InstanceRecord instance(ServiceKey service, ObjectNode json) {
        String ip = Json.text(json, "ip", "");
        if (ip.isBlank() || ip.length() > MAX_IP_LENGTH) {
            throw new DecodeException("is blank or longer than " + MAX_IP_LENGTH, "ip");
        }
        String cluster = Json.text(json, "clusterName", ClusterKey.DEFAULT_CLUSTER);
        return new InstanceRecord(
                new InstanceKey(service, ip, Json.number32(json, "port", 0), cluster),
                Json.number(json, "weight", DEFAULT_WEIGHT),
                Json.flag(json, "enabled", true),
                // 0.8 has no other name for it, later ones write both or this one
                Json.flag(json, "healthy", Json.flag(json, "valid", true)),
                Json.flag(json, "ephemeral", false),
                Json.labels(json, "metadata"),
                Json.text(json, "instanceId", ""),
                Json.extras(json, EXTRAS));
    }

    /** The value of the service's instance-list datum, with every field that 1.4 writes. */
    public static String encode(Collection<InstanceRecord> instances) {
        return encode(instances, List.of());
    }

    /** The same, followed by elements that cannot be read and must not be lost. */
    public static String encode(Collection<InstanceRecord> instances, List<Unreadable> unreadable) {
        StringJoiner list = new StringJoiner(",", HEAD, TAIL);
        instances.forEach(instance -> list.add(element(instance)));
        unreadable.forEach(element -> list.add(element.json()));
        return list.toString();
    }

    /** One instance as it stands in the list. */
    static String element(InstanceRecord record) {
        return PlainInstance.write(record).orElseGet(() -> instance(record).toString());
    }

    /** Any instance, as a tree. */
    static ObjectNode instance(InstanceRecord record) {
        ObjectNode json = Json.newObject();
        json.put("instanceId", record.instanceId());
        json.put("ip", record.key().ip());
        json.put("port", record.key().port());
        json.put("weight", record.weight());
        json.put("healthy", record.healthy());
        json.put("enabled", record.enabled());
        json.put("ephemeral", record.ephemeral());
        json.put("clusterName", record.key().cluster());
        json.put("serviceName", record.service().grouped());
        json.set("metadata", Json.labels(record.metadata(), record.extras()));
        ServiceJson.put(json, record.extras(), "lastBeat", "0");
        ServiceJson.put(json, record.extras(), "marked", "false");
        ServiceJson.put(json, record.extras(), "app", "\"DEFAULT\"");
        ServiceJson.put(json, record.extras(), "tenant");
        json.put("instanceHeartBeatInterval", preserved(record, "heart.beat.interval", 5_000));
        json.put("instanceHeartBeatTimeOut", preserved(record, "heart.beat.timeout", 15_000));
        json.put("ipDeleteTimeout", preserved(record, "ip.delete.timeout", 30_000));
        return json;
    }

    /** A time in ms that 1.x derives from a label of the instance. */
    private static long preserved(InstanceRecord record, String label, long missing) {
        String text = record.metadata().get("preserved." + label);
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : missing;
    }
}
