package dev.catamaran.registry.v1;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The datum of an instance list, read without a JSON tree: nearly all letters of a home stand in
 * such files, and the proof of the way back reads them again and again. It holds what {@link
 * LegacyDatum#decode} and {@link InstancesJson#decode} make of the same text.
 *
 * @param datum with its value as it stands in the text
 * @param key whose list it is
 * @param instances by key
 */
public record OwnList(
        LegacyDatum datum,
        LegacyKey.Instances key,
        SortedMap<InstanceKey, InstanceRecord> instances) {

    private static final String VALUE = ",\"value\":";
    private static final String TIMESTAMP = ",\"timestamp\":";

    /**
     * Reads the text of a datum; refuses nothing.
     *
     * @return empty unless a member of ours writes it so, letter by letter, and all its instances
     *     are plain ones
     */
    public static Optional<OwnList> read(String json) {
        int from = json.indexOf(VALUE + InstancesJson.HEAD);
        int to = json.lastIndexOf(TIMESTAMP);
        if (from < 0 || to < from || json.length() > Json.MAX_TOKENS) {
            return Optional.empty();
        }
        String value = json.substring(from + VALUE.length(), to);
        // where the value stands is a guess, which holds if the whole is written the same again
        return LegacyDatum.decode(json.substring(0, from) + json.substring(to))
                .value()
                .filter(head -> !head.catamaran().isEmpty())
                .map(head -> new LegacyDatum(head.key(), head.timestamp(), value, head.catamaran()))
                .filter(datum -> datum.encode().equals(json))
                .flatMap(OwnList::of);
    }

    private static Optional<OwnList> of(LegacyDatum datum) {
        if (LegacyKey.parse(datum.key()).value().orElse(null) instanceof LegacyKey.Instances list
                && list.text().equals(datum.key())) {
            return InstancesJson.readPlain(list.key(), datum.value())
                    .map(instances -> new OwnList(datum, list, instances));
        }
        return Optional.empty();
    }
}
