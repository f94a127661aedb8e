package dev.catamaran.server.stack.jraft;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDB;

/** What the files of a raft log tell before RocksDB opens them; nothing is changed. */
final class LogFiles {

    private static final Pattern VERSION =
            Pattern.compile("rocksdb_version=((\\d{1,4})\\.(\\d{1,4})\\S*)");

    /** A write-ahead log is made of blocks, and no record crosses their borders. */
    private static final int BLOCK_BYTES = 32 * 1024;

    /** A record begins with its masked checksum (4 bytes), its length (2) and its type (1). */
    private static final int HEADER_BYTES = 7;

    private static final int MASK_ROTATION = 15;
    private static final int MASK_DELTA = 0xa282ead8;

    /** Types of the records that end a write. */
    private static final byte FULL = 1;

    private static final byte LAST = 4;

    private LogFiles() {}

    /**
     * Refuses a log that a later RocksDB has written: to an earlier one it may look empty (spec:
     * jraft-disk 0 and 6).
     */
    static void refuseLaterVersion(Path log) throws IOException {
        RocksDB.Version ours = RocksDB.rocksdbVersion();
        for (Path options : files(log, "OPTIONS-*")) {
            Matcher theirs =
                    VERSION.matcher(Files.readString(options, StandardCharsets.ISO_8859_1));
            if (!theirs.find()) {
                continue;
            }
            int major = Integer.parseInt(theirs.group(2));
            int minor = Integer.parseInt(theirs.group(3));
            if (major > ours.getMajor() || (major == ours.getMajor() && minor > ours.getMinor())) {
                throw new IOException(
                        log
                                + " was written by RocksDB "
                                + theirs.group(1)
                                + ", and this member has "
                                + ours
                                + ", which may take it for empty. Keep the server that wrote it;"
                                + " or, if a majority of the other members runs, start this one on"
                                + " an empty data folder");
            }
        }
    }

    /**
     * Refuses a log of which parts are gone: RocksDB would open a shorter or a new one, and say
     * nothing.
     */
    static void refuseIncomplete(Path log) throws IOException {
        if (Files.exists(log.resolve("CURRENT"))) {
            if (files(log, "*.log").isEmpty()) {
                throw gone("no *.log file in " + log + ", where RocksDB keeps the newest");
            }
        } else if (!files(log, "*.{log,sst}").isEmpty()) {
            throw gone("no file CURRENT in " + log + ", by which RocksDB finds them");
        } else if (!Files.exists(log) && Files.exists(log.resolveSibling("meta-data/raft_meta"))) {
            throw gone("no folder " + log + ", though the group has run here");
        }
    }

    private static IOException gone(String what) {
        return new IOException(
                "entries of a raft log are gone: there is "
                        + what
                        + ". Something that cleans up or copies may have left files out: put them"
                        + " back. Otherwise, if a majority of the other members runs, start this"
                        + " one on an empty data folder");
    }

    /**
     * Whether a write-ahead log ends within a write. RocksDB says so of a broken length in the last
     * block too, and drops the whole writes behind it.
     */
    static boolean endsWithinWrite(Path log) throws IOException {
        for (Path path : files(log, "*.log")) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
                byte[] tail = new byte[(int) Math.min(BLOCK_BYTES, file.length())];
                file.seek(file.length() - tail.length);
                file.readFully(tail);
                if (tail.length > 0 && !endsWithWholeWrite(tail)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean endsWithWholeWrite(byte[] tail) {
        ByteBuffer bytes = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = tail.length - HEADER_BYTES; at >= 0; at--) {
            int typeAt = at + HEADER_BYTES - 1;
            int length = Short.toUnsignedInt(bytes.getShort(at + Integer.BYTES));
            if (at + HEADER_BYTES + length == tail.length
                    && (tail[typeAt] == FULL || tail[typeAt] == LAST)) {
                CRC32C checksum = new CRC32C();
                checksum.update(tail, typeAt, length + 1);
                int masked =
                        Integer.rotateRight((int) checksum.getValue(), MASK_ROTATION) + MASK_DELTA;
                if (masked == bytes.getInt(at)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Path> files(Path log, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(log)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(log, glob)) {
                files.forEach(found::add);
            }
        }
        return found;
    }
}
