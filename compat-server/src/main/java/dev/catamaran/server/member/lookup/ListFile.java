package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.server.member.ListSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * A {@code cluster.conf}. Its text is looked at, not events of the file system: those do not come
 * from every kind of disk, nor through the links that a mounted configuration consists of.
 *
 * @param file where the list is written
 * @param defaultPort port of addresses that name none
 */
public record ListFile(Path file, int defaultPort) implements ListSource {

    /** Type of this lookup. */
    static final String TYPE = "file";

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A list of many thousand members is none. */
    private static final int MAX_BYTES = 1 << 20;

    public ListFile {
        requireNonNull(file, "file is null");
    }

    @Override
    public String read() throws IOException {
        return SavedText.decode(bytes());
    }

    private byte[] bytes() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("longer than " + MAX_BYTES + " bytes");
            }
            return bytes;
        }
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    /** A file that is a link belongs to whoever mounts the configuration. */
    @Override
    public boolean isOurs() {
        return !Files.isSymbolicLink(file) && Files.isWritable(file);
    }

    /**
     * Writes into the file itself: one that is mounted alone into a container cannot be exchanged.
     * Who reads it in the middle takes nothing from it, as it has to say the same twice.
     */
    @Override
    public void edit(String member, boolean comes) throws IOException {
        byte[] before = bytes();
        ListEdit edit = new ListEdit(defaultPort);
        byte[] bytes =
                SavedText.rewrite(
                        before,
                        text -> comes ? edit.with(text, member) : edit.without(text, member));
        if (Arrays.equals(bytes, before)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            ByteBuffer left = ByteBuffer.wrap(bytes);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            channel.truncate(bytes.length);
            channel.force(true);
        }
    }

    @Override
    public void switchTo(String type, List<String> members) throws IOException {
        if (!type.equals(TYPE)) {
            throw ListSource.noOtherLookup();
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
