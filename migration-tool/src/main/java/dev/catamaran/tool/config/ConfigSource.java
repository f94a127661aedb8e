package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** A live server or an export file, as a source of configs, namespaces and users. */
public interface ConfigSource extends Include.Limit, AutoCloseable {

    /**
     * Reads these parts, whole or not at all.
     *
     * @throws dev.catamaran.tool.live.RefusedException if it cannot be shown that nothing is
     *     missing
     */
    void read(Set<Part> parts, Snapshot into, Progress progress) throws IOException;

    /** What this source cannot show of these parts, as sentences for a report. */
    List<String> blindSpots(Set<Part> parts);

    @Override
    void close();
}
