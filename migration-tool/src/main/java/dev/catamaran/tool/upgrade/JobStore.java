package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.util.Optional;

/** What one job keeps across a kill of its driver. A save is durable when it returns. */
public interface JobStore {

    String id();

    /** Fails once another driver has taken the job. */
    void save(JobProgress progress) throws IOException;

    void saveBaseline(Baseline baseline) throws IOException;

    /** The last one saved; empty before the first. */
    Baseline baseline() throws IOException;

    /** Keeps the persistent records from before the upgrade. */
    void saveExport(RegistryTable records, String source) throws IOException;

    RegistryTable export() throws IOException;

    void saveFingerprint(Fingerprint fingerprint) throws IOException;

    /** The one from before the first step; without probes if the job has none. */
    Fingerprint fingerprint() throws IOException;

    /** Adds to the timeline, which need not survive a power cut. */
    void append(Event event) throws IOException;

    /** Keeps records that the current step is carrying from one store to another. */
    void saveCarried(RegistryTable records, String source) throws IOException;

    RegistryTable carried() throws IOException;

    void saveContent(Content content) throws IOException;

    /** The last one saved; none before the first gate, and in jobs of earlier releases. */
    Optional<Content> content() throws IOException;

    /** Adds a line to the log of raw errors. A failure to do so stops nothing. */
    void log(String line);
}
