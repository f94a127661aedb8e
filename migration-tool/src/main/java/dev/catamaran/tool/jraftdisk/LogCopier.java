package dev.catamaran.tool.jraftdisk;

import dev.catamaran.tool.jraftdisk.RocksDoor.Cursor;
import dev.catamaran.tool.jraftdisk.RocksDoor.Put;
import dev.catamaran.tool.jraftdisk.RocksDoor.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Copies the keys of a raft log into a new database.
 *
 * <p>RocksDB 8.8 miscounts the range deletes in tables of 5.18 when it compacts them, and then
 * refuses every write. A new database has no such tables. RocksDB 7.7 and later can read it.
 */
public final class LogCopier {
    private static final int BATCH_BYTES = 4 << 20;
    private static final byte[] FIRST_KEY = {};

    private final LoadedRocks rocks;
    private final Path scratch;

    LogCopier(LoadedRocks rocks, Path scratch) {
        this.rocks = rocks;
        this.scratch = scratch;
    }

    /**
     * Loads the bundled RocksDB.
     *
     * @param scratch an existing folder for temporary files, which the caller removes
     */
    public static LogCopier load(Path scratch) throws IOException {
        return new LogCopier(
                RocksLibraries.ofThisMachine().bundled().load(List.of(scratch)), scratch);
    }

    /** False only if the folder certainly holds no database. */
    public static boolean isDatabase(Path log) {
        return !Files.notExists(log.resolve("CURRENT"));
    }

    /** Copies a log, which is only read, to a new folder. Then reopens the copy and compares it. */
    public void copy(Path log, Path target) throws IOException {
        String writer = StoreReader.writer(log);
        if (RocksVersion.parse(writer)
                .filter(one -> one.isLaterThan(rocks.version()))
                .isPresent()) {
            throw new IOException(
                    "the raft log %s was written by RocksDB %s, and Catamaran has %s. Use a later Catamaran."
                            .formatted(log, writer, rocks.version()));
        }
        Files.createDirectory(target);
        // a killed server may leave half a record, which it never acknowledged
        try (Store source = rocks.door().openToRead(log, WalMode.TORN_TAIL, scratch)) {
            try (Store copy = rocks.door().create(target, scratch)) {
                for (Family family : Family.values()) {
                    copyKeys(family, source, copy);
                }
                copy.flush();
            }
            try (Store copy = rocks.door().openToRead(target, WalMode.ABSOLUTE, scratch)) {
                verify(source, copy);
            }
        } catch (IOException e) {
            throw new IOException(
                    ("cannot copy the raft log %s to %s: %s. The log is unchanged. Check the free"
                                    + " space, and the home with catamaran inspect.")
                            .formatted(log, target, e.getMessage()),
                    e);
        }
    }

    private static void copyKeys(Family family, Store source, Store copy) throws RocksFailure {
        try (Cursor cursor = source.from(family, FIRST_KEY)) {
            while (cursor.isValid()) {
                List<Put> batch = new ArrayList<>();
                for (long bytes = 0; bytes < BATCH_BYTES && cursor.isValid(); cursor.next()) {
                    Put put = new Put(family, cursor.key(), cursor.value());
                    batch.add(put);
                    bytes += put.key().length + put.value().length;
                }
                copy.write(batch);
            }
        }
    }

    /** Fails unless both have the same keys and values. */
    static void verify(Store source, Store copy) throws IOException {
        for (Family family : Family.values()) {
            try (Cursor expected = source.from(family, FIRST_KEY);
                    Cursor actual = copy.from(family, FIRST_KEY)) {
                while (expected.isValid()
                        && actual.isValid()
                        && Arrays.equals(expected.key(), actual.key())
                        && Arrays.equals(expected.value(), actual.value())) {
                    expected.next();
                    actual.next();
                }
                if (expected.isValid() || actual.isValid()) {
                    byte[] key = expected.isValid() ? expected.key() : actual.key();
                    throw new IOException(
                            "the copy differs at key %s of column family %s"
                                    .formatted(HexFormat.of().formatHex(key), family.storedName()));
                }
            }
        }
    }
}
