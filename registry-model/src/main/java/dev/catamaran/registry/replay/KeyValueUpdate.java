package dev.catamaran.registry.replay;

import dev.catamaran.registry.v1.BatchRequests.Logged;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.Map;

/**
 * The effect of one log entry of the key-value group. One of the two parts is empty.
 *
 * @param written the datums that the entry stores
 * @param deleted the keys that it removes
 */
public record KeyValueUpdate(Logged<LegacyDatum> written, Logged<LegacyKey> deleted) {

    /** Applies the entry to the datums by key, skipping services whose names are illegal. */
    public void applyTo(Map<String, LegacyDatum> datums) {
        written.legal().forEach(datum -> datums.put(datum.key(), datum));
        deleted.legal().forEach(key -> datums.remove(key.text()));
    }
}
