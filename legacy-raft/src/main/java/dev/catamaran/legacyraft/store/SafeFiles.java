package dev.catamaran.legacyraft.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Writes that are whole or not there. Unfinished files lie in a folder of their own, never beside
 * the datums: a 1.x node up to 1.3.0 reads every file it finds there.
 */
final class SafeFiles {

    /** Files that are written at once; threads that have nothing to do end. */
    private static final int AT_ONCE = 16;

    private static final ExecutorService DISK = disk();

    private final Path unfinished;
    private long count;

    SafeFiles(Path unfinished) {
        this.unfinished = unfinished;
    }

    private static ExecutorService disk() {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        AT_ONCE,
                        AT_ONCE,
                        10,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        task -> {
                            Thread made = new Thread(task, "legacy-disk");
                            made.setDaemon(true);
                            return made;
                        });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Removes what a crash left unfinished. */
    void clean() throws IOException {
        if (Files.isDirectory(unfinished)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(unfinished)) {
                for (Path file : files) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Replaces a file; durable when it returns, if {@code durable}. */
    void write(Path file, String text, boolean durable) throws IOException {
        writeUnsynced(file, text, durable);
        if (durable) {
            syncFolder(parent(file));
        }
    }

    /** As {@link #write}, but the caller syncs the folder. */
    void writeUnsynced(Path file, String text, boolean durable) throws IOException {
        Path whole = unfinished.resolve("w" + count++);
        try {
            replace(file, whole, text, durable);
        } catch (NoSuchFileException noFolder) {
            createFolder(unfinished);
            createFolder(parent(file));
            replace(file, whole, text, durable);
        }
    }

    /**
     * Makes sure that the disk has these files and what their folders list. It is asked for all at
     * once: it writes them together, which takes hardly longer than one.
     */
    static void syncAll(Set<Path> written) throws IOException {
        List<Future<?>> asked = new ArrayList<>();
        Set<Path> folders = new LinkedHashSet<>();
        for (Path file : written) {
            folders.add(parent(file));
            if (Files.exists(file)) {
                asked.add(DISK.submit(() -> sync(file)));
            }
        }
        for (Future<?> one : asked) {
            await(one);
        }
        for (Path folder : folders) {
            if (Files.exists(folder)) {
                syncFolder(folder);
            }
        }
    }

    private static Path sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        return file;
    }

    private static void await(Future<?> asked) throws IOException {
        try {
            asked.get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while files were written");
        }
    }

    private static void replace(Path file, Path whole, String text, boolean durable)
            throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        whole,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            if (durable) {
                channel.force(true);
            }
        }
        Files.move(
                whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Appends a line; durable when it returns, if {@code durable}. */
    void append(Path file, String line, boolean durable) throws IOException {
        boolean created = !Files.exists(file);
        createFolder(parent(file));
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            if (durable) {
                channel.force(true);
            }
        }
        if (created && durable) {
            syncFolder(parent(file));
        }
    }

    /** Moves a file into a folder under a name that is free there. */
    static Path setAside(Path file, Path folder) throws IOException {
        Path free = free(file, folder);
        Files.move(file, free, StandardCopyOption.ATOMIC_MOVE);
        syncFolder(folder);
        return free;
    }

    /** Copies a file into a folder under a name that is free there. */
    static Path copyAside(Path file, Path folder) throws IOException {
        Path free = free(file, folder);
        Files.copy(file, free);
        syncFolder(folder);
        return free;
    }

    private static Path free(Path file, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (int n = 1; ; n++) {
            Path free = folder.resolve(n + "-" + file.getFileName());
            if (!Files.exists(free, LinkOption.NOFOLLOW_LINKS)) {
                return free;
            }
        }
    }

    static void syncFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
            syncFolder(parent(folder));
        }
    }

    static Path parent(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null) {
            throw new IllegalArgumentException("has no folder: " + path);
        }
        return parent;
    }
}
