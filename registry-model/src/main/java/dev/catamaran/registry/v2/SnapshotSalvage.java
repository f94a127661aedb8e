package dev.catamaran.registry.v2;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.PlainText;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads a snapshot's body as {@link SnapshotBodies} does, but a record that cannot be read is
 * reported and does not hide the others. A body that is refused is split into bodies of one record
 * each, so the rules for a record stay in one place.
 */
public final class SnapshotSalvage {

    private static final List<String> PARALLEL_LISTS =
            List.of("namespaces", "groupNames", "serviceNames", "instancePublishInfos");

    /** One record, as the key and value of a body's map. */
    private record Part(String name, Object key, Object value) {}

    private SnapshotSalvage() {}

    public static Decoded<List<InstanceRecord>> instances(byte[] body, Consumer<Refusal> bad) {
        return read(body, SnapshotBodies::decodeInstances, SnapshotSalvage::byService, bad);
    }

    public static Decoded<List<ServiceEntry>> services(byte[] body, Consumer<Refusal> bad) {
        return read(body, SnapshotBodies::decodeServices, SnapshotSalvage::whole, bad);
    }

    public static Decoded<List<OverrideRecord>> overrides(byte[] body, Consumer<Refusal> bad) {
        return read(body, SnapshotBodies::decodeOverrides, SnapshotSalvage::byInstance, bad);
    }

    private static <T> Decoded<List<T>> read(
            byte[] body,
            Function<byte[], Decoded<List<T>>> decode,
            BiFunction<Object, Object, List<Part>> split,
            Consumer<Refusal> bad) {
        Decoded<List<T>> all = decode.apply(body);
        if (all.value().isPresent()) {
            return all;
        }
        return Decoded.of(
                () -> {
                    if (!(Hessian.read(body, Hessian.Limits.SNAPSHOT, "")
                            instanceof Map<?, ?> map)) {
                        return all.orThrow();
                    }
                    List<T> records = new ArrayList<>();
                    for (Map.Entry<?, ?> entry : map.entrySet()) {
                        for (Part part : split.apply(entry.getKey(), entry.getValue())) {
                            Decoded<List<T>> one =
                                    decode.apply(Hessian.write(single(part.key, part.value)));
                            if (one instanceof Decoded.Refused<List<T>> refused) {
                                bad.accept(refused.refusal().in(part.name));
                            }
                            one.value().ifPresent(records::addAll);
                        }
                    }
                    return records;
                });
    }

    private static List<Part> whole(Object key, Object value) {
        return List.of(new Part(name(key), key, value));
    }

    private static List<Part> byInstance(Object service, Object value) {
        if (!(value instanceof Map<?, ?> tagged)) {
            return whole(service, value);
        }
        List<Part> parts = new ArrayList<>();
        tagged.forEach(
                (tag, override) ->
                        parts.add(
                                new Part(
                                        name(service) + " " + name(tag),
                                        service,
                                        single(tag, override))));
        return parts;
    }

    /** One client is one address, with an instance in each of its services. */
    private static List<Part> byService(Object id, Object value) {
        if (!(value instanceof WireObject client && client.type() == WireType.CLIENT)) {
            return whole(id, value);
        }
        List<List<?>> lists = new ArrayList<>();
        PARALLEL_LISTS.forEach(field -> lists.add(new ArrayList<>(client.elements(field))));
        if (lists.stream().map(Collection::size).distinct().count() > 1) {
            return whole(id, value);
        }
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < lists.get(0).size(); i++) {
            WireObject one =
                    new WireObject(WireType.CLIENT).set("clientId", client.text("clientId"));
            for (int field = 0; field < lists.size(); field++) {
                one.set(
                        PARALLEL_LISTS.get(field),
                        new ArrayList<>(Collections.singleton(lists.get(field).get(i))));
            }
            String service =
                    lists.get(0).get(i) + "##" + lists.get(1).get(i) + "@@" + lists.get(2).get(i);
            parts.add(new Part(name(service) + " " + name(id), id, one));
        }
        return parts;
    }

    private static Map<Object, Object> single(Object key, Object value) {
        return new HashMap<>(Collections.singletonMap(key, value));
    }

    private static String name(Object key) {
        return PlainText.of(
                key instanceof WireObject service && service.type() == WireType.SERVICE
                        ? "%s##%s@@%s"
                                .formatted(
                                        service.text("namespace", ""),
                                        service.text("group", ""),
                                        service.text("name", ""))
                        : String.valueOf(key));
    }
}
