package dev.catamaran.tool.upgrade.platform;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Lists and removes what an upgrade has left. */
public interface Cleanup {
    /** The last three are the way back. */
    enum Kind {
        UNITS,
        PROGRAMS,
        SECRETS,
        BACKUPS,
        OLD_RELEASE,
        /** Holds both backups and what the old release needs. */
        WAY_BACK
    }

    /** A file or folder on a node. One that is in use is never removed. */
    record Leftover(String node, Kind kind, boolean inUse, long megabytes, String path) {
        public boolean isRemovable(Set<Kind> kinds) {
            return !inUse && kinds.contains(kind);
        }
    }

    List<Leftover> list() throws IOException, InterruptedException;

    void remove(List<Leftover> chosen, Consumer<String> log)
            throws IOException, InterruptedException;
}
