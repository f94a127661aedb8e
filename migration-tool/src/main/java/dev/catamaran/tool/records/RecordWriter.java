package dev.catamaran.tool.records;

import dev.catamaran.registry.json.RecordJson;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryRecord;
import dev.catamaran.registry.records.ServiceEntry;
import java.io.IOException;
import java.util.Iterator;

/**
 * Writes records as lines of JSON, in the form members answer to {@code GET /catamaran/v1/records}:
 * a service before its clusters, those before its instances, overrides last. All fields are there,
 * secrets of health checkers included, or the records could not be restored from the lines.
 */
public final class RecordWriter {

    private RecordWriter() {}

    /**
     * Writes one line for each record of the set.
     *
     * @throws IOException if {@code out} cannot be written
     */
    public static void write(RecordSet records, Appendable out) throws IOException {
        for (ServiceEntry entry : records.table().entries().values()) {
            for (Iterator<RegistryRecord> all = entry.records().iterator(); all.hasNext(); ) {
                out.append(RecordJson.line(all.next())).append('\n');
            }
        }
        for (OverrideRecord override : records.overrides().values()) {
            out.append(RecordJson.line(override)).append('\n');
        }
    }
}
