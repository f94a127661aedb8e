package dev.catamaran.tool.upgrade.job;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What one job keeps across a kill of its driver. A save is durable when it returns. */
public interface JobStore {

    String id();

    /** Fails once another driver has taken the job. */
    void save(JobProgress progress) throws IOException;

    <T> void save(Saved<T> what, T value) throws IOException;

    /** Empty until it is saved, which a job of an earlier release may never have done. */
    <T> Optional<T> read(Saved<T> what) throws IOException;

    default Baseline baseline() throws IOException {
        return read(Saved.BASELINE).orElse(Baseline.EMPTY);
    }

    /** Keeps the persistent records from before the upgrade. */
    void saveExport(RegistryTable records, String source) throws IOException;

    /** Empty in a job that has taken over after the export. */
    Optional<RegistryTable> export() throws IOException;

    /** Keeps records that the current step is carrying from one store to another. */
    void saveCarried(RegistryTable records, String source) throws IOException;

    Optional<RegistryTable> carried() throws IOException;

    /**
     * Merges the raft groups that these stopped servers have packed, and returns the persistent
     * instances in the result.
     */
    Set<String> mergePacked(List<String> addresses, boolean withConfigs) throws IOException;

    /** The persistent services and instances in that result. */
    RegistryTable mergedRecords() throws IOException;

    /** Adds to the timeline, which need not survive a power cut. */
    void append(Event event) throws IOException;

    /** Adds a line to the log of actions and raw errors. A failure to do so stops nothing. */
    void log(String line);

    /** Keeps the configs and namespaces of a server whose database the driver cannot dump. */
    void saveConfigs(ContentClient client, String source) throws IOException;
}
