package dev.catamaran.registry.replay;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The effect of one log entry on the one record that it addresses.
 *
 * @param key identifies the record within its group
 * @param effect maps the record before the entry to the record after it; empty means absent
 */
public record RecordUpdate<K, V>(K key, UnaryOperator<Optional<V>> effect) {

    static <K, V> RecordUpdate<K, V> put(K key, V value) {
        return new RecordUpdate<>(key, before -> Optional.of(value));
    }

    static <K, V> RecordUpdate<K, V> remove(K key) {
        return new RecordUpdate<>(key, before -> Optional.empty());
    }

    /** The record after the entry, given the record before it. */
    public Optional<V> after(Optional<V> before) {
        return effect.apply(before);
    }

    /** Applies the entry to a map of the group's records. */
    public void applyTo(Map<K, V> records) {
        after(Optional.ofNullable(records.get(key)))
                .ifPresentOrElse(value -> records.put(key, value), () -> records.remove(key));
    }
}
