package dev.catamaran.tool.rebuild.disk;

import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Whether the disks have room for copies of homes; several homes may lie on one disk. */
final class Room {

    /** Room beyond a copy of the data: tables that the rewrite flushes, and the journal. */
    private static final long SPARE_BYTES = 64L << 20;

    private Room() {}

    /**
     * A copy that will be made.
     *
     * @param home where it will lie; it need not exist yet
     * @param bytes its size
     */
    record Copy(HomeLayout home, long bytes) {

        /**
         * The copy of a home's own groups.
         *
         * @throws IOException if their size cannot be read
         */
        static Copy ofItself(HomeLayout home) throws IOException {
            return new Copy(home, size(home.raft()));
        }

        private FileStore disk() throws IOException {
            Path at = home.data();
            while (!Files.exists(at) && at.getParent() != null) {
                at = at.getParent();
            }
            return Files.getFileStore(at);
        }
    }

    /**
     * Looks.
     *
     * @throws IOException if a disk cannot be asked
     */
    static List<Finding> check(List<Copy> copies) throws IOException {
        Map<FileStore, List<Copy>> byDisk = new LinkedHashMap<>();
        for (Copy copy : copies) {
            byDisk.computeIfAbsent(copy.disk(), it -> new ArrayList<>()).add(copy);
        }
        List<Finding> findings = new ArrayList<>();
        for (Map.Entry<FileStore, List<Copy>> disk : byDisk.entrySet()) {
            long needed =
                    disk.getValue().stream().mapToLong(copy -> copy.bytes() + SPARE_BYTES).sum();
            long free = disk.getKey().getUsableSpace();
            if (free < needed) {
                findings.add(noRoom(disk.getValue(), needed, free));
            }
        }
        return findings;
    }

    private static Finding noRoom(List<Copy> copies, long needed, long free) {
        return Finding.refuses(
                "no-room",
                (copies.size() == 1 ? "a copy of the groups needs " : "copies of the groups need ")
                        + megabytes(needed)
                        + ", free are "
                        + megabytes(free),
                String.join(", ", copies.stream().map(it -> it.home().data().toString()).toList()),
                "Make room on this disk.");
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + " MB";
    }

    /** Size of all files below a folder, in bytes; 0 if there is none. */
    static long size(Path tree) throws IOException {
        if (!Files.isDirectory(tree)) {
            return 0;
        }
        long[] sum = {0};
        Files.walkFileTree(
                tree,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes at) {
                        sum[0] += at.size();
                        return FileVisitResult.CONTINUE;
                    }
                });
        return sum[0];
    }
}
