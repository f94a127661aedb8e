package dev.catamaran.server.disk;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.time.Failpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces small files so that a crash leaves the old or the new content, never a mixture. */
public final class DurableFile {

    private DurableFile() {}

    /**
     * Writes text to a temporary file beside {@code file}, forces it to disk, renames it over, and
     * forces the directory.
     *
     * @throws IOException if any of it failed; the old content is then still there
     */
    public static void write(Path file, String text) throws IOException {
        write(file, text, Clockwork.MACHINE);
    }

    /** The same in a time of its own. */
    public static void write(Path file, String text, Clockwork clockwork) throws IOException {
        Path directory = requireNonNull(file.toAbsolutePath().getParent(), "file has no directory");
        Files.createDirectories(directory);
        Path temporary = directory.resolve(file.getFileName() + ".tmp");
        try (FileChannel channel =
                FileChannel.open(
                        temporary,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            clockwork.reach(Failpoint.FILE_OPENED);
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            clockwork.reach(Failpoint.FILE_WRITTEN);
            channel.force(true);
        }
        clockwork.reach(Failpoint.FILE_FORCED);
        Files.move(
                temporary,
                file,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        clockwork.reach(Failpoint.FILE_RENAMED);
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
        clockwork.reach(Failpoint.FILE_KEPT);
    }
}
