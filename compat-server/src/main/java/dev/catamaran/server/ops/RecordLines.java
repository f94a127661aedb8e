package dev.catamaran.server.ops;

import dev.catamaran.registry.json.RecordJson;
import dev.catamaran.registry.records.RegistryRecord;

/**
 * Canonical records as one line of JSON each: the same for both stacks, all fields that count in
 * the digest and no others.
 */
public final class RecordLines {

    private RecordLines() {}

    public static String line(RegistryRecord record) {
        return RecordJson.redactedLine(record);
    }
}
