package dev.catamaran.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the logs of all servers of a test until its result is known. A test has removed its homes
 * by the time it fails, so their logs are set aside at removal. The state is static, as that of
 * {@link dev.catamaran.it.report.Witness} is: tests of one JVM run one after the other.
 */
public final class KeptLogs {

    private static final Set<Path> WATCHED = new LinkedHashSet<>();
    private static @Nullable Path setAside;

    private KeptLogs() {}

    /** Tells that homes of servers may come to lie below this folder. */
    public static synchronized void watch(Path folder) {
        WATCHED.add(folder);
    }

    /** Sets aside the logs below a folder that is about to be removed. */
    static synchronized void beforeRemoval(Path folder) throws IOException {
        if (WATCHED.remove(folder)) {
            if (setAside == null) {
                setAside = Workspace.open().folder();
            }
            copyLogs(folder, setAside.resolve(folder.getFileName()), true);
        }
    }

    /** Drops what earlier tests left. */
    public static synchronized void discard() throws IOException {
        WATCHED.removeIf(folder -> !Files.exists(folder));
        if (setAside != null) {
            Workspace.remove(setAside);
            setAside = null;
        }
    }

    /**
     * Copies the logs of all servers since {@link #discard} into a folder, and adds {@code
     * leaders.txt}.
     *
     * @return whether there were any
     */
    public static synchronized boolean saveTo(Path target) throws IOException {
        Workspace.remove(target);
        if (setAside != null) {
            copyLogs(setAside, target, false);
        }
        for (Path folder : WATCHED) {
            copyLogs(folder, target.resolve(folder.getFileName()), false);
        }
        if (!Files.exists(target)) {
            return false;
        }
        Files.write(target.resolve("leaders.txt"), LeaderHistory.of(target));
        return true;
    }

    /** Copies or moves the files in folders named {@code logs}, keeping their relative paths. */
    private static void copyLogs(Path from, Path to, boolean move) {
        try {
            Files.walkFileTree(
                    from,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes kind)
                                throws IOException {
                            if (kind.isRegularFile() && file.getParent().endsWith("logs")) {
                                Path copy = to.resolve(from.relativize(file));
                                Files.createDirectories(copy.getParent());
                                if (move) {
                                    Files.move(file, copy, StandardCopyOption.REPLACE_EXISTING);
                                } else {
                                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                                }
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException gone) {
                            // a running server removes files of its own
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException | UncheckedIOException e) {
            // the test's own result matters more than its logs
            System.err.println("not all logs of " + from + " are kept: " + e);
        }
    }
}
