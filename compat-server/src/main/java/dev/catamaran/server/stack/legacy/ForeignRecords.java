package dev.catamaran.server.stack.legacy;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.StoredDatums;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records in a home that no member of ours has written. Ours say in which change they were made
 * (ADR 0001); a 1.x server does not, and leaves it out when it writes a record of ours. So what is
 * foreign now and was not before was written by a 1.x server since, unless ours play by the rules
 * of 1.x: then they write as it does.
 */
public final class ForeignRecords {

    /** Files by what stands in them. */
    private final SortedMap<String, String> files = new TreeMap<>();

    private boolean anyOwn;

    /** The next file, with its name below the folder of the datums; one that is broken is none. */
    public void add(String file, String text) {
        Decoded<StoredDatums> read = StoredDatums.read(Map.of(file, text));
        read.value()
                .ifPresent(
                        stored ->
                                stored.datums()
                                        .values()
                                        .forEach(
                                                datum ->
                                                        add(
                                                                file,
                                                                datum,
                                                                datum.value().hashCode())));
    }

    void add(String file, LegacyDatum datum, int valueHash) {
        if (datum.catamaran().isEmpty()) {
            files.put(stamp(datum, valueHash), file);
        } else {
            anyOwn = true;
        }
    }

    /** Whether no record says in which change it was made, as under the rules of 1.x. */
    public boolean areAll() {
        return !anyOwn;
    }

    /** Tells one content of a record from another; nobody forges it to harm himself. */
    private static String stamp(LegacyDatum datum, int valueHash) {
        return "%08x%08x-%d".formatted(datum.key().hashCode(), valueHash, datum.timestamp());
    }

    /** What they are told by, to be noted. */
    public Set<String> stamps() {
        return Collections.unmodifiableSet(files.keySet());
    }

    /** A file whose record is not among those that were noted. */
    public Optional<String> since(Set<String> noted) {
        return files.entrySet().stream()
                .filter(file -> !noted.contains(file.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
