package dev.catamaran.tool.upgrade.home;

import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.LogCopier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Rebuilds the raft logs of a data folder; {@link LogCopier} says why. It does not matter which
 * release opened a log last, since the log may still hold tables of an earlier one.
 */
final class RaftLogs {
    private static final String INCOMING = "log-incoming";
    private static final String VERIFIED = "log-verified";

    private RaftLogs() {}

    /** The log of each group. */
    static List<Path> in(Path data) throws IOException {
        return groups(data).stream().map(GroupFolder::log).filter(LogCopier::isDatabase).toList();
    }

    /** Follows links, as the server does. */
    private static List<GroupFolder> groups(Path data) throws IOException {
        return StoppedHome.children(data.resolve(GroupFolder.RAFT)).stream()
                .filter(Files::isDirectory)
                .map(GroupFolder::new)
                .toList();
    }

    /** Rebuilds each log at its target, with temporary files in {@code data}. */
    static void copy(List<Path> logs, UnaryOperator<Path> target, Path data) throws IOException {
        if (logs.isEmpty()) {
            return;
        }
        Path scratch = Files.createDirectories(data.resolve("catamaran-scratch"));
        try {
            LogCopier copier = LogCopier.load(scratch);
            for (Path log : logs) {
                HomeCopy.remove(target.apply(log));
                copier.copy(log, target.apply(log));
            }
        } finally {
            HomeCopy.remove(scratch);
        }
    }

    /** Replaces each log with a rebuilt one, and keeps the old one beside it. */
    static void rebuildInPlace(Path data) throws IOException {
        recover(data);
        List<Path> logs = in(data);
        copy(logs, log -> log.resolveSibling(INCOMING), data);
        for (Path log : logs) {
            Path group = log.resolveSibling(".");
            DurableFiles.syncTree(group.resolve(INCOMING));
            rename(group.resolve(INCOMING), group.resolve(VERIFIED));
            rename(log, StoppedHome.unused(group, "log-before-"));
            rename(group.resolve(VERIFIED), log);
        }
    }

    /** Gives each group a log again after a killed {@link #rebuildInPlace}. */
    static void recover(Path data) throws IOException {
        for (GroupFolder group : groups(data)) {
            Path verified = group.path().resolve(VERIFIED);
            if (Files.isDirectory(verified) && Files.notExists(group.log())) {
                rename(verified, group.log());
            }
            // a member may have written to its log since this copy was made
            HomeCopy.remove(verified);
        }
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(to.resolveSibling("."));
    }
}
