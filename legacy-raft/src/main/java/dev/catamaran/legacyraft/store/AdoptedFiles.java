package dev.catamaran.legacyraft.store;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.wire.DatumSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The positions of records whose files are still as Nacos wrote them. The first start gives every
 * record a position; in a large home one list of them takes the place of rewriting each file. An
 * entry counts only while the file has the value that it names.
 */
final class AdoptedFiles {
    /** A home with fewer files rewrites them within a second. */
    static final int MANY = 1_000;

    private final Path file;

    /**
     * Keys that were written since. If an old file is put back, it must not pass for the current
     * one.
     */
    private final Path replaced;

    private final SafeFiles files;

    /** What the files hold that have no position and were not written since they were read. */
    private final Map<String, Datum> untouched = new HashMap<>();

    private final Map<String, DatumSummary> listed = new HashMap<>();

    AdoptedFiles(Path file, SafeFiles files) {
        this.file = file;
        this.replaced = file.resolveSibling("adopted-replaced.log");
        this.files = files;
    }

    /** Reads the list; false if it is broken, so that positions are lost. */
    boolean read() throws IOException {
        untouched.clear();
        listed.clear();
        if (!Files.exists(file)) {
            return true;
        }
        Optional<Map<String, DatumSummary>> read =
                DatumSummary.decode(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                        .value();
        read.ifPresent(listed::putAll);
        if (Files.exists(replaced)) {
            new String(Files.readAllBytes(replaced), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(listed::remove);
        }
        return read.isPresent();
    }

    /**
     * A datum that was read from its file, with its position if the list has one.
     *
     * @param onlyFile whether its key has no other file, which a write would have to set aside
     */
    Datum found(Datum read, boolean onlyFile) {
        if (!read.position().equals(Position.NONE)) {
            return read;
        }
        if (onlyFile) {
            untouched.put(read.key(), read);
        }
        return Optional.ofNullable(listed.get(read.key()))
                .filter(one -> one.timestamp() == read.timestamp())
                .flatMap(one -> one.completedBy(read))
                .orElse(read);
    }

    /** Lists the datums that their files hold already; returns those that must be written. */
    List<Datum> adopt(List<Datum> puts) throws IOException {
        Map<Boolean, List<Datum>> held =
                puts.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        put ->
                                                !put.position().equals(Position.NONE)
                                                        && put.at(Position.NONE)
                                                                .equals(untouched.get(put.key()))));
        List<Datum> adopted = held.getOrDefault(true, List.of());
        if (adopted.size() < MANY) {
            return puts;
        }
        listed.keySet().retainAll(untouched.keySet());
        adopted.forEach(datum -> listed.put(datum.key(), DatumSummary.of(datum)));
        files.write(file, DatumSummary.encode(listed.values()), true);
        Files.deleteIfExists(replaced);
        return held.getOrDefault(false, List.of());
    }

    /** Notes that a key's file is written or removed; true if the list stood for it. */
    boolean replace(String key) throws IOException {
        untouched.remove(key);
        if (listed.remove(key) == null) {
            return false;
        }
        files.append(replaced, key, false);
        return true;
    }

    /** Drops the list, whose positions count no more. */
    void forget() throws IOException {
        listed.clear();
        Files.deleteIfExists(replaced);
        if (Files.deleteIfExists(file)) {
            SafeFiles.syncFolder(SafeFiles.parent(file));
        }
    }
}
