package dev.catamaran.legacyraft.store;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.StoredDatums;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of the datums, in every layout 1.x ever had (spec: legacy-raft 5). */
final class DatumFiles {

    private static final Logger LOG = LoggerFactory.getLogger(DatumFiles.class);

    /** Larger files are no datums: the largest lists of real clusters have some MB. */
    private static final long MAX_BYTES = 32L * 1024 * 1024;

    /** A file and what stands in it. */
    private record Found(Path file, Datum datum) {}

    /**
     * What a reading came to.
     *
     * @param datums by key
     * @param broken files that hold no datum that can be
     * @param illegal whole datums of services with names that no server takes now
     */
    record Reading(
            Map<String, Datum> datums, List<Path> broken, List<StoredDatums.Illegal> illegal) {}

    private final Home home;
    private final SafeFiles files;
    private final Set<Defence> defences;

    /** Further files of a key: older names, and the twins of 1.3.1 and 1.3.2. */
    private final Map<String, List<Path>> twins = new HashMap<>();

    /**
     * Only the first write of a key may come from the journal, and find its file as it should be.
     */
    private final Set<String> written = new HashSet<>();

    DatumFiles(Home home, SafeFiles files, Set<Defence> defences) {
        this.defences = defences;
        this.home = home;
        this.files = files;
    }

    /** Reads all; where a key has several files the newest counts. */
    Reading read() throws IOException {
        twins.clear();
        Map<String, List<Found>> found = new HashMap<>();
        List<Path> broken = new ArrayList<>();
        List<StoredDatums.Illegal> illegal = new ArrayList<>();
        for (Path file : list()) {
            boolean large = Files.size(file) > MAX_BYTES;
            String text = large ? "" : readText(file);
            Decoded<Datum> datum =
                    large
                            ? Decoded.refused("larger than " + MAX_BYTES + " bytes", "file")
                            : DatumForm.decodeStored(text);
            if (datum.value().isPresent()) {
                String key = datum.value().get().key();
                found.computeIfAbsent(key, any -> new ArrayList<>())
                        .add(new Found(file, datum.value().get()));
                continue;
            }
            Optional<StoredDatums.Illegal> badName = illegal(file, text);
            if (badName.isPresent()) {
                illegal.add(badName.get());
            } else {
                if (!defences.contains(Defence.BROKEN_FILE_ASIDE)) {
                    throw new IOException(file + ": " + refusal(datum));
                }
                LOG.warn("datum-broken file={} because={}", file, refusal(datum));
                broken.add(file);
            }
        }
        Map<String, Datum> datums = new HashMap<>();
        found.forEach((key, versions) -> datums.put(key, newest(key, versions)));
        return new Reading(datums, broken, illegal);
    }

    private Optional<StoredDatums.Illegal> illegal(Path file, String text) {
        return LegacyDatum.decode(text)
                .value()
                .filter(datum -> !LegacyKey.nameComplaint(datum.key()).isEmpty())
                .map(
                        datum ->
                                new StoredDatums.Illegal(
                                        datum.key(),
                                        home.root().relativize(file).toString(),
                                        LegacyKey.nameComplaint(datum.key())));
    }

    private static String refusal(Decoded<Datum> datum) {
        return datum.refused().map(Object::toString).orElse("");
    }

    private Datum newest(String key, List<Found> versions) {
        Path own = path(key);
        if (defences.contains(Defence.NEWER_FILE)) {
            versions.sort(
                    Comparator.comparing(Found::datum, Datum.BY_AGE)
                            .thenComparing(one -> one.file().equals(own)));
        }
        List<Path> others =
                versions.stream().map(Found::file).filter(file -> !file.equals(own)).toList();
        if (!others.isEmpty()) {
            twins.put(key, others);
        }
        return versions.get(versions.size() - 1).datum();
    }

    /** Writes a datum; gives back its file, which the disk may not have yet. */
    Path write(Datum datum) throws IOException {
        Path file = path(datum.key());
        String text = DatumForm.encode(datum);
        if (!written.add(datum.key()) || !holds(file, text)) {
            files.writeUnsynced(file, text, false);
        }
        setTwinsAside(datum.key());
        return file;
    }

    private static boolean holds(Path file, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        // most changes change the length, and a list may be long
        return Files.exists(file)
                && Files.size(file) == bytes.length
                && Arrays.equals(Files.readAllBytes(file), bytes);
    }

    /**
     * Removes a key's files; what Nacos wrote is archived, unless it was adopted and so is in the
     * backup.
     */
    void remove(String key, boolean adopted) throws IOException {
        written.remove(key);
        Path file = path(key);
        setTwinsAside(key);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            boolean foreign =
                    !adopted
                            && DatumForm.decodeStored(readText(file))
                                    .value()
                                    .map(datum -> datum.position().equals(Position.NONE))
                                    .orElse(true);
            if (foreign) {
                Path kept = SafeFiles.setAside(file, home.archive().resolve("removed"));
                LOG.info("foreign-datum-archived key={} file={}", key, kept);
            } else {
                Files.delete(file);
            }
        }
    }

    boolean hasTwins(String key) {
        return twins.containsKey(key);
    }

    private void setTwinsAside(String key) throws IOException {
        List<Path> others = twins.remove(key);
        if (others != null) {
            for (Path other : others) {
                if (Files.exists(other)) {
                    SafeFiles.setAside(other, home.archive().resolve("removed"));
                }
            }
        }
    }

    /** Whether somebody else has written a key's file after ours had this change. */
    boolean isOverwritten(Change change, FileTime since) throws IOException {
        Path file = path(change.key());
        if (!Files.exists(file) || Files.getLastModifiedTime(file).compareTo(since) <= 0) {
            return false;
        }
        String text = readText(file);
        boolean ours =
                change instanceof Change.Put put && text.equals(DatumForm.encode(put.datum()));
        return !ours && DatumForm.decodeStored(text).value().isPresent();
    }

    /** Whether a key's file is there and holds no datum. */
    boolean isTorn(String key) throws IOException {
        Path file = path(key);
        return Files.exists(file) && DatumForm.decodeStored(readText(file)).value().isEmpty();
    }

    /** Whether any file of a datum is younger than that. */
    boolean isAnyWrittenAfter(FileTime since) throws IOException {
        for (Path file : list()) {
            if (Files.getLastModifiedTime(file).compareTo(since) > 0) {
                return true;
            }
        }
        return false;
    }

    /** When a key's file was written, as its file system says. */
    FileTime written(String key) throws IOException {
        FileTime youngest = FileTime.fromMillis(0);
        List<Path> all = new ArrayList<>(twins.getOrDefault(key, List.of()));
        all.add(path(key));
        for (Path file : all) {
            if (Files.exists(file) && Files.getLastModifiedTime(file).compareTo(youngest) > 0) {
                youngest = Files.getLastModifiedTime(file);
            }
        }
        return youngest;
    }

    /** Where a key's file lies; refuses keys that could lie elsewhere. */
    Path path(String key) {
        LegacyKey legal = LegacyKey.parse(key).orThrow();
        Path file = home.datums().resolve(legal.namespace()).resolve(legal.fileName()).normalize();
        if (!file.startsWith(home.datums())) {
            throw new IllegalArgumentException("leads out of the home: " + key);
        }
        return file;
    }

    private List<Path> list() throws IOException {
        if (!Files.isDirectory(home.datums())) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(home.datums(), 2)) {
            return paths.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
                    .filter(path -> path.getFileName().toString().startsWith(LegacyKey.PREFIX))
                    .sorted()
                    .toList();
        }
    }

    private static String readText(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
