package dev.catamaran.registry.v1;

import static dev.catamaran.registry.v1.InstancesJson.HEAD;
import static dev.catamaran.registry.v1.InstancesJson.NEXT;
import static dev.catamaran.registry.v1.InstancesJson.TAIL;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * One version of a service's instance list, which knows where each instance stands in its text. 1.x
 * stores the whole list for each change (spec: legacy-raft 2.4); with this, only the instances that
 * changed are parsed and written. Results are always those of {@link InstancesJson}, which is given
 * every text that it would not have written letter by letter. Immutable.
 */
public final class InstanceListText {

    /** Before the first version. */
    public static final InstanceListText NONE = new InstanceListText("", List.of());

    private final String text;

    /** In the order of their keys. */
    private final List<Element> elements;

    private record Element(InstanceRecord instance, int start, int length) {}

    /**
     * What was read.
     *
     * @param instances by key, read-only
     * @param text from which the next version is read and written
     */
    public record Reading(
            SortedMap<InstanceKey, InstanceRecord> instances, InstanceListText text) {}

    private InstanceListText(String text, List<Element> elements) {
        this.text = text;
        this.elements = elements;
    }

    /** Reads another version of the same service's list, as {@link InstancesJson#decode} does. */
    public Decoded<Reading> decode(ServiceKey service, String json) {
        List<Element> found = elementsOf(service, json);
        if (found.isEmpty()) {
            return Decoded.of(
                    () -> new Reading(InstancesJson.decode(service, json).orThrow(), NONE));
        }
        SortedMap<InstanceKey, InstanceRecord> instances = new TreeMap<>();
        found.forEach(one -> instances.put(one.instance().key(), one.instance()));
        return new Decoded.Ok<>(
                new Reading(
                        Collections.unmodifiableSortedMap(instances),
                        new InstanceListText(json, found)));
    }

    /** None if the text has to be read whole. */
    private List<Element> elementsOf(ServiceKey service, String json) {
        if (!InstancesJson.looksOwn(json)) {
            return List.of();
        }
        List<Element> found = new ArrayList<>(elements.size() + 1);
        int end = json.length() - TAIL.length();
        int known = 0;
        for (int at = HEAD.length(); at < end; at++) {
            Element next;
            if (known < elements.size() && standsAt(elements.get(known), json, at)) {
                Element same = elements.get(known++);
                next = new Element(same.instance(), at, same.length());
            } else {
                Optional<Element> parsed =
                        parse(service, json, at).filter(one -> follows(one, found));
                if (parsed.isEmpty()) {
                    return List.of();
                }
                next = parsed.get();
                known = firstAfter(next.instance().key(), known);
            }
            found.add(next);
            at += next.length();
            if (at == end) {
                return found;
            }
            if (!json.startsWith(NEXT, at)) {
                break;
            }
        }
        return List.of();
    }

    private boolean standsAt(Element known, String json, int at) {
        // whole texts are compared many letters at a time, regions one by one
        return at + known.length() <= json.length()
                && json.substring(at, at + known.length()).equals(textOf(known));
    }

    private String textOf(Element known) {
        return text.substring(known.start(), known.start() + known.length());
    }

    private static boolean follows(Element next, List<Element> found) {
        return found.isEmpty()
                || found.get(found.size() - 1).instance().key().compareTo(next.instance().key())
                        < 0;
    }

    private int firstAfter(InstanceKey key, int from) {
        int index = from;
        while (index < elements.size()
                && elements.get(index).instance().key().compareTo(key) <= 0) {
            index++;
        }
        return index;
    }

    /** Where it ends is a guess, which holds if what stands there is written the same again. */
    private static Optional<Element> parse(ServiceKey service, String json, int at) {
        String one = InstancesJson.elementAt(json, at);
        return PlainInstance.read(service, one)
                .or(() -> parse(service, one))
                .map(instance -> new Element(instance, at, one.length()));
    }

    private static Optional<InstanceRecord> parse(ServiceKey service, String one) {
        if (one.contains("$ref")) {
            // what it means depends on the others
            return Optional.empty();
        }
        return InstancesJson.decode(service, HEAD + one + TAIL)
                .value()
                .flatMap(read -> read.values().stream().findFirst())
                .filter(instance -> InstancesJson.element(instance).equals(one));
    }

    /** Writes another version, as {@link InstancesJson#encode} does; quickly if it is in order. */
    public String encode(Collection<InstanceRecord> instances) {
        StringJoiner parts = new StringJoiner(",", HEAD, TAIL);
        int known = 0;
        for (InstanceRecord instance : instances) {
            known = firstAfter(instance.key(), known);
            Element before = known == 0 ? null : elements.get(known - 1);
            parts.add(
                    before != null && before.instance().equals(instance)
                            ? textOf(before)
                            : InstancesJson.element(instance));
        }
        return parts.toString();
    }
}
