package dev.catamaran.tool.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.model.config.Release;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * What was read from one source, sorted by key. It lies in two temporary files, so the heap does
 * not grow with the number of configs. Both are unlinked when they are opened: they hold secrets,
 * and a killed process must leave none behind. May be filled by several threads.
 */
public final class Snapshot implements AutoCloseable {

    private static final ObjectWriter WRITER = JsonMapper.shared().writerFor(Item.class);
    private static final ObjectReader READER = JsonMapper.shared().readerFor(Item.class);

    private static final int CACHE_MB = 2;
    private static final int UNSAVED_KB = 2048;

    // the positions in an index entry
    private static final int OFFSET = 0;
    private static final int LENGTH = 1;
    private static final int HASH_HIGH = 2;
    private static final int HASH_LOW = 3;

    /** The offset of an item whose line only the base has. */
    private static final long IN_BASE = -1;

    private final FileChannel lines;
    private final MVStore store;
    private final @Nullable Snapshot base;
    private final Map<Kind, Map<String, long[]>> index = new EnumMap<>(Kind.class);
    private final AtomicLong end = new AtomicLong();
    private final AtomicInteger tables = new AtomicInteger();

    private Snapshot(FileChannel lines, MVStore store, @Nullable Snapshot base) {
        this.base = base;
        this.lines = lines;
        this.store = store;
        for (Kind kind : Kind.values()) {
            index.put(kind, store.openMap(kind.name()));
        }
    }

    /** An empty snapshot in the folder of {@code java.io.tmpdir}. */
    public static Snapshot create() throws IOException {
        return open(null);
    }

    /**
     * An empty snapshot that stores no second copy of the items that this one has. Close it first.
     */
    Snapshot counterpart() throws IOException {
        return open(this);
    }

    private static Snapshot open(@Nullable Snapshot base) throws IOException {
        try {
            Path indexFile = Files.createTempFile("catamaran-index", null);
            MVStore store =
                    new MVStore.Builder()
                            .fileName(indexFile.toString())
                            .cacheSize(CACHE_MB)
                            .autoCommitDisabled()
                            .autoCommitBufferSize(UNSAVED_KB)
                            .open();
            // an iteration may outlast the time after which the store would reuse its pages
            store.setReuseSpace(false);
            if (!indexFile.toFile().delete()) {
                indexFile.toFile().deleteOnExit();
            }
            Path linesFile = Files.createTempFile("catamaran-configs", null);
            return new Snapshot(
                    FileChannel.open(linesFile, READ, WRITE, DELETE_ON_CLOSE), store, base);
        } catch (IOException | MVStoreException e) {
            throw noRoom(e);
        }
    }

    private static IOException noRoom(Exception cause) {
        return new IOException(
                ("cannot write a temporary file in %s (%s). Make room there, or put"
                                + " -Djava.io.tmpdir=FOLDER into CATAMARAN_JAVA_OPTS")
                        .formatted(System.getProperty("java.io.tmpdir"), cause.getMessage()),
                cause);
    }

    /** Adds an item, in place of one of its kind with the same key. */
    void add(Item item) throws IOException {
        String hash = hash(item);
        long[] entry = {
            IN_BASE,
            0,
            HexFormat.fromHexDigitsToLong(hash, 0, 16),
            HexFormat.fromHexDigitsToLong(hash, 16, 32)
        };
        try {
            if (base == null || !haveSameHash(entry, base.of(item.kind()).get(item.indexKey()))) {
                ByteBuffer line = ByteBuffer.wrap(WRITER.writeValueAsBytes(item));
                entry[OFFSET] = end.getAndAdd(line.capacity());
                entry[LENGTH] = line.capacity();
                while (line.hasRemaining()) {
                    lines.write(line, entry[OFFSET] + line.position());
                }
            }
            of(item.kind()).put(item.indexKey(), entry);
        } catch (IOException | MVStoreException e) {
            throw noRoom(e);
        }
    }

    /** Empty fields are left out, so that a source that does not show them has the same hash. */
    private static String hash(Item item) {
        StringBuilder text = new StringBuilder(item.kind().name()).append(item.indexKey());
        new TreeMap<>(item.fields())
                .forEach(
                        (name, value) -> {
                            if (!value.isEmpty()) {
                                text.append('\n').append(name).append(value.length());
                                text.append('=').append(value);
                            }
                        });
        return Release.md5Of(text.toString());
    }

    void clear(Kind kind) {
        of(kind).clear();
    }

    void remove(Kind kind, String key) {
        of(kind).remove(key);
    }

    /** The index keys of a kind, sorted. */
    Set<String> keys(Kind kind) {
        return of(kind).keySet();
    }

    boolean has(Kind kind, String key) {
        return of(kind).containsKey(key);
    }

    Optional<Item> find(Kind kind, String key) throws IOException {
        return has(kind, key) ? Optional.of(get(kind, key)) : Optional.empty();
    }

    Item get(Kind kind, String key) throws IOException {
        return READER.readValue(bytes(kind, key));
    }

    /** The item as a line of an export file. */
    String line(Kind kind, String key) throws IOException {
        return new String(bytes(kind, key), UTF_8);
    }

    /** The length of the item's line in bytes. */
    int size(Kind kind, String key) {
        return (int) entry(kind, key)[LENGTH];
    }

    /** Whether both hold the item with the same fields; reads neither line. */
    boolean isSameIn(Snapshot other, Kind kind, String key) {
        return haveSameHash(entry(kind, key), other.of(kind).get(key));
    }

    private static boolean haveSameHash(long[] here, long @Nullable [] there) {
        return there != null
                && here[HASH_HIGH] == there[HASH_HIGH]
                && here[HASH_LOW] == there[HASH_LOW];
    }

    /** The number of items of each kind in these parts, by the kind's plural. */
    public Map<String, Integer> counts(Set<Part> parts) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        Kind.of(parts).forEach(kind -> counts.put(kind.plural(), of(kind).size()));
        return counts;
    }

    /** A checksum of the keys and fields of these parts. */
    public String digest(Set<Part> parts) {
        long high = 0;
        long low = 0;
        for (Kind kind : Kind.of(parts)) {
            for (long[] entry : of(kind).values()) {
                high += entry[HASH_HIGH];
                low += entry[HASH_LOW];
            }
        }
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    /** An empty sorted table in the same temporary file, for notes on as many keys as it has. */
    <V> Map<String, V> newTable() {
        return store.openMap("table" + tables.incrementAndGet());
    }

    private Map<String, long[]> of(Kind kind) {
        return requireNonNull(index.get(kind));
    }

    private long[] entry(Kind kind, String key) {
        return requireNonNull(of(kind).get(key), "no such item");
    }

    private byte[] bytes(Kind kind, String key) throws IOException {
        long[] entry = entry(kind, key);
        if (entry[OFFSET] == IN_BASE) {
            return requireNonNull(base).bytes(kind, key);
        }
        ByteBuffer line = ByteBuffer.allocate((int) entry[LENGTH]);
        while (line.hasRemaining()) {
            if (lines.read(line, entry[OFFSET] + line.position()) < 0) {
                throw new EOFException("a temporary file of configs was cut short");
            }
        }
        return line.array();
    }

    @Override
    public void close() throws IOException {
        store.closeImmediately();
        lines.close();
    }
}
