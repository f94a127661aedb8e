package dev.catamaran.tool.jraftdisk;

import java.nio.file.Path;

/** Creates a log in an empty folder and opens it. */
public interface StoreMaker {
    RocksDoor.Store create(Path log);

    /**
     * Opens a log, drops the entries before an index as JRaft does after a snapshot, and closes it.
     */
    void truncate(Path log, byte[] firstKept);

    /** Opens a log, compacts it as a server does sooner or later, and closes it. */
    void compact(Path log);
}
