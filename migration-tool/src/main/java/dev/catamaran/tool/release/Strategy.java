package dev.catamaran.tool.release;

import java.util.Locale;

/** How a job replaces the servers. An upgrade file names it as {@code way}. */
public enum Strategy {
    /** A cluster of 1.x: Catamaran members stand in between 1.x and 2.x. */
    STAGED,
    /** A cluster of 2.x or 3.x: one server after the other is replaced by the target. */
    ROLLING,
    /** A standalone server is stopped, and the target starts on a converted copy of its data. */
    SINGLE,
    /**
     * Any cluster, by the operator's choice: all servers stop, and the target starts everywhere.
     */
    OFFLINE;

    /** The strategy for this many servers of a release, which may be unknown. */
    public static Strategy of(int servers, String release, boolean offline) {
        return servers == 1 ? SINGLE : ofCluster(release, offline);
    }

    public static Strategy ofCluster(String release, boolean offline) {
        if (offline) {
            return OFFLINE;
        }
        return Trait.SERVES_GRPC.test(release) ? ROLLING : STAGED;
    }

    /** The strategy of the jobs that follow a job of this one on a route. */
    public Strategy next() {
        return this == STAGED ? ROLLING : this;
    }

    /**
     * The strategy of a restart, which stops one server at a time even after an offline upgrade.
     */
    public Strategy ofRestart() {
        return this == SINGLE ? SINGLE : ROLLING;
    }

    /** Whether no server answers for a while. */
    public boolean hasOutage() {
        return this == SINGLE || this == OFFLINE;
    }

    /** Whether Catamaran members stand in between two releases. */
    public boolean hasMembers() {
        return this == STAGED;
    }

    /** Its name in files and messages. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
