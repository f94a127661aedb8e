package dev.catamaran.legacyraft.store;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.registry.decode.DecodeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Changes whose files the disk may not have yet. One write here makes many changes durable; their
 * files are written at once, too, so that a 1.x server finds them there, but nobody waits until the
 * disk has them. After a power cut they are written again from here.
 *
 * <p>After a kill the files are as they were left, or as a 1.x server has made them since. So a
 * mark after each write of files says which changes have theirs, for as long as the machine runs.
 */
final class Journal implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final JsonMapper MAPPER = JsonMapper.shared();
    private static final char PUT = '+';
    private static final char DELETE = '-';
    private static final char WRITTEN = '=';

    /** Another one after each start of the machine; Linux alone has it. */
    private static final Path MACHINE_START = Path.of("/proc/sys/kernel/random/boot_id");

    /** Longer ones are ended: reading one takes as long as writing it. */
    static final long MAX_BYTES = 32L * 1024 * 1024;

    private final Path file;
    private @Nullable FileChannel open;
    private @Nullable String knownMark;

    Journal(Path file) {
        this.file = file;
    }

    /**
     * What it holds.
     *
     * @param written the last change of each key whose file was written since the machine started
     * @param open later ones, whose files may lack
     * @param at when it was last written
     */
    record Changes(List<Change> written, List<Change> open, FileTime at) {
        static final Changes NONE = new Changes(List.of(), List.of(), FileTime.fromMillis(0));

        Changes {
            written = List.copyOf(written);
            open = List.copyOf(open);
        }
    }

    /** What it holds, in order; a torn last line was never acknowledged. */
    Changes read() throws IOException {
        if (!Files.exists(file)) {
            return Changes.NONE;
        }
        String mark = mark();
        Map<String, Change> written = new LinkedHashMap<>();
        List<Change> changes = new ArrayList<>();
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        for (String line : text.lines().toList()) {
            if (!mark.isEmpty() && line.equals(mark)) {
                changes.forEach(change -> written.put(change.key(), change));
                changes.clear();
                continue;
            }
            if (line.startsWith(String.valueOf(WRITTEN))) {
                // before the machine started: the disk may not have them
                continue;
            }
            try {
                changes.add(change(line));
            } catch (JacksonException | IllegalArgumentException | DecodeException e) {
                LOG.warn(
                        "journal-torn file={} after={} because={}",
                        file,
                        changes.size(),
                        e.getMessage());
                break;
            }
        }
        return new Changes(List.copyOf(written.values()), changes, Files.getLastModifiedTime(file));
    }

    /** The files of all changes so far were written. */
    void written() throws IOException {
        String mark = mark();
        if (!mark.isEmpty()) {
            write(mark + "\n");
        }
    }

    private String mark() throws IOException {
        if (knownMark == null) {
            knownMark =
                    Files.exists(MACHINE_START)
                            ? WRITTEN + Files.readString(MACHINE_START).trim()
                            : "";
        }
        return knownMark;
    }

    private static Change change(String line) {
        if (line.isEmpty()) {
            throw new IllegalArgumentException("an empty line");
        }
        if (line.charAt(0) == PUT) {
            return new Change.Put(DatumForm.decode(line.substring(1)).orThrow());
        }
        JsonNode json = MAPPER.readTree(line.substring(1));
        return new Change.Delete(
                new Tombstone(
                        json.path("key").asString(""),
                        json.path("timestamp").asLong(0),
                        new Position(json.path("ballot").asLong(0), json.path("index").asLong(0))));
    }

    /** Adds changes, durable when it returns; gives back how long it is now. */
    long append(List<Change> changes) throws IOException {
        StringJoiner lines = new StringJoiner("\n", "", "\n");
        changes.forEach(change -> lines.add(line(change)));
        FileChannel channel = write(lines.toString());
        channel.force(false);
        return channel.position();
    }

    private FileChannel write(String lines) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(lines.getBytes(StandardCharsets.UTF_8));
        FileChannel channel = channel();
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
        return channel;
    }

    private FileChannel channel() throws IOException {
        FileChannel channel = open;
        if (channel == null) {
            boolean made = !Files.exists(file);
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            open = channel;
            if (made) {
                SafeFiles.syncFolder(SafeFiles.parent(file));
            }
        }
        return channel;
    }

    private static String line(Change change) {
        if (change instanceof Change.Put put) {
            Datum datum = put.datum();
            return PUT + DatumForm.encode(datum);
        }
        Tombstone gone = ((Change.Delete) change).tombstone();
        return DELETE
                + MAPPER.createObjectNode()
                        .put("key", gone.key())
                        .put("timestamp", gone.timestamp())
                        .put("ballot", gone.position().ballot())
                        .put("index", gone.position().index())
                        .toString();
    }

    /** Forgets all; the disk has their files. */
    void clear() throws IOException {
        if (open != null || Files.exists(file)) {
            FileChannel channel = channel();
            if (channel.size() > 0) {
                channel.truncate(0);
                channel.force(true);
            }
        }
    }

    @Override
    public void close() throws IOException {
        FileChannel channel = open;
        open = null;
        if (channel != null) {
            channel.close();
        }
    }
}
