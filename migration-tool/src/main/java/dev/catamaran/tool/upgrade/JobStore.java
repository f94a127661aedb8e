package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.plan.Baseline;
import java.io.IOException;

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
}
