package dev.catamaran.server.lease;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceRecord;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an operator changed on an ephemeral instance. A registration that repeats itself keeps the
 * change; a field that the client declares anew wins. An override is withdrawn by a later one that
 * changes nothing.
 *
 * @param base the instance as its client had declared it
 * @param edited the instance as the operator wants it
 * @param stamp orders overrides of one instance
 */
public record LeaseOverride(InstanceRecord base, InstanceRecord edited, Stamp stamp) {
    public LeaseOverride {
        requireNonNull(base, "base is null");
        requireNonNull(edited, "edited is null");
        requireNonNull(stamp, "stamp is null");
    }

    /** Whether two records agree in every field that an operator can set. */
    static boolean sameSettings(InstanceRecord one, InstanceRecord other) {
        return one.weight() == other.weight()
                && one.enabled() == other.enabled()
                && one.metadata().equals(other.metadata());
    }

    boolean changesNothing() {
        return sameSettings(base, edited);
    }

    /** The instance as consumers see it. */
    InstanceRecord over(InstanceRecord declared) {
        SortedMap<String, String> metadata = new TreeMap<>(declared.metadata());
        Set<String> names = new HashSet<>(base.metadata().keySet());
        names.addAll(edited.metadata().keySet());
        for (String name : names) {
            if (Objects.equals(declared.metadata().get(name), base.metadata().get(name))) {
                metadata.compute(name, (same, old) -> edited.metadata().get(name));
            }
        }
        return new InstanceRecord(
                declared.key(),
                declared.weight() == base.weight() ? edited.weight() : declared.weight(),
                declared.enabled() == base.enabled() ? edited.enabled() : declared.enabled(),
                declared.healthy(),
                true,
                metadata,
                declared.instanceId(),
                declared.extras());
    }
}
