package dev.catamaran.legacyraft.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what 1.x servers have written in a home before a member of ours changes it: when it takes
 * the home over for the first time, and each time that a 1.x server has used it since.
 */
final class Takeover {

    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

    /**
     * No 1.x server starts so fast, and a member that is killed may not have left its last sign.
     */
    private static final long START_OF_1X_MS = 5_000;

    private final Home home;
    private final SafeFiles files;
    private final OwnFiles ownFiles;
    private final DatumFiles datumFiles;
    private String takenAhead = "";

    Takeover(Home home, SafeFiles files, OwnFiles ownFiles, DatumFiles datumFiles) {
        this.home = home;
        this.files = files;
        this.ownFiles = ownFiles;
        this.datumFiles = datumFiles;
    }

    boolean isDone() {
        return Files.exists(home.opened());
    }

    /** Backs up what a 1.x server has written since this member's last start, if it has. */
    void again() throws IOException {
        if (ownFiles.isTermOf1x() || datumFiles.isAnyWrittenAfter(lastSignOfOurs())) {
            finish(backUp());
        }
    }

    /** Whether somebody else than a member of ours was the last to write records. */
    boolean isLastUsedBy1x() throws IOException {
        return !isDone()
                || ownFiles.isTermOf1x()
                || datumFiles.isAnyWrittenAfter(
                        FileTime.fromMillis(lastSignOfOurs().toMillis() + START_OF_1X_MS));
    }

    /**
     * A member writes its own files after the datums. 1.4 leaves no other trace once it has left
     * the HTTP raft.
     */
    private FileTime lastSignOfOurs() throws IOException {
        FileTime last = FileTime.fromMillis(0);
        try (Stream<Path> own = Files.list(home.legacy())) {
            for (Path file : own.toList()) {
                FileTime written = Files.getLastModifiedTime(file);
                last = written.compareTo(last) > 0 ? written : last;
            }
        }
        return last;
    }

    /**
     * Takes the first backup before the member takes part: copying a large home during its first
     * vote would outlast the election.
     */
    void backUpAhead() {
        try {
            takenAhead = backUp();
        } catch (IOException e) {
            LOG.warn(
                    "home-not-backed-up because={} advice=free disk space; it is tried again before"
                            + " the first write",
                    e.toString());
        }
    }

    /** Gives back the copy's place in the home; empty if there is nothing to copy. */
    String backUp() throws IOException {
        if (!takenAhead.isEmpty() || !Files.isDirectory(home.naming())) {
            return takenAhead;
        }
        Path taken = Backup.take(home);
        LOG.info("home-backed-up folder={}", taken);
        return home.root().relativize(taken).toString();
    }

    /** From now on the home is written. */
    void finish(String backup) throws IOException {
        files.write(home.opened(), "{\"format\":1,\"backup\":\"" + backup + "\"}", true);
        takenAhead = "";
    }
}
