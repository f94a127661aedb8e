package dev.catamaran.tool.records;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.json.RecordJson;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads lines of JSON, one record each, as {@link RecordWriter} writes them and members answer them
 * to {@code GET /catamaran/v1/records}. A service comes before its clusters and instances.
 */
public final class RecordReader {

    /** Kind and names of a record come first. */
    private static final int MAX_SHOWN = 120;

    private final JsonMapper json = JsonMapper.builder().build();
    private final Map<ServiceKey, Draft> drafts = new LinkedHashMap<>();
    private final SortedMap<InstanceKey, OverrideRecord> overrides = new TreeMap<>();

    /** Grows in place: a service with many instances is not copied for each. */
    private record Draft(
            ServiceRecord service,
            SortedMap<String, ClusterRecord> clusters,
            SortedMap<InstanceKey, InstanceRecord> instances) {}

    /**
     * What these lines hold.
     *
     * @throws IOException if a line has another form
     */
    public static RecordSet read(String lines) throws IOException {
        RecordReader reader = new RecordReader();
        for (String line : lines.split("\n", -1)) {
            reader.add(line);
        }
        return reader.records();
    }

    /** What has been added so far. */
    public RecordSet records() {
        List<ServiceEntry> entries =
                drafts.values().stream()
                        .map(
                                draft ->
                                        new ServiceEntry(
                                                draft.service(),
                                                draft.clusters(),
                                                draft.instances()))
                        .toList();
        return new RecordSet(RegistryTable.of(entries), overrides);
    }

    /**
     * Adds the record of one line; a blank line is none.
     *
     * @throws IOException if the line has another form, its service has not been added, or the same
     *     record has been
     */
    public void add(String line) throws IOException {
        if (line.isBlank()) {
            return;
        }
        try {
            add(json.readTree(line), line);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new IOException("not a record: " + cut(line), e);
        }
    }

    private void add(JsonNode node, String line) throws IOException {
        RegistryRecord record =
                RecordJson.read(node)
                        .orElseThrow(() -> new IOException("no such kind of record: " + cut(line)));
        ServiceKey key = record.service();
        if (record instanceof ServiceRecord service) {
            once(drafts.put(key, new Draft(service, new TreeMap<>(), new TreeMap<>())), line);
        } else if (record instanceof ClusterRecord cluster) {
            once(draft(key, line).clusters().put(cluster.key().name(), cluster), line);
        } else if (record instanceof InstanceRecord instance) {
            once(draft(key, line).instances().put(instance.key(), instance), line);
        } else {
            OverrideRecord override = (OverrideRecord) record;
            once(overrides.put(override.key(), override), line);
        }
    }

    private Draft draft(ServiceKey key, String line) throws IOException {
        Draft draft = drafts.get(key);
        if (draft == null) {
            throw new IOException("a record before its service: " + cut(line));
        }
        return draft;
    }

    private static void once(@Nullable Object before, String line) throws IOException {
        if (before != null) {
            throw new IOException("the same record twice: " + cut(line));
        }
    }

    /** Enough to find the line; not more, as a line may hold a password near its end. */
    private static String cut(String line) {
        return line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
    }
}
