package dev.catamaran.tool.derby;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.v2.LogEntries;
import dev.catamaran.tool.jraftdisk.LogEntry;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The last publish or delete of each config in the raft log of a cluster on embedded storage. Such
 * a server empties Derby at each start and refills it from that log once there is a leader, so its
 * Derby can lack acknowledged writes that the log holds.
 */
final class ConfigLog implements Consumer<LogEntry> {

    /** Beside its SQL, a write carries one such event, or a list of them, for the caches. */
    private static final String EVENT = "ConfigDumpEvent";

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build();

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Event(
            @Nullable String namespaceId,
            @Nullable String group,
            @Nullable String dataId,
            @Nullable String content,
            boolean remove,
            boolean beta,
            @Nullable String tag,
            @Nullable String grayName) {

        boolean isVariant() {
            return beta || !text(tag).isEmpty() || !text(grayName).isEmpty();
        }
    }

    /** The digest of the content by key; empty for a deleted config. */
    private final Map<String, Optional<RowDigest>> last = new HashMap<>();

    private long unreadable;

    @Override
    public void accept(LogEntry entry) {
        if (entry.type() != LogEntry.Type.DATA) {
            return;
        }
        try {
            if (LogEntries.decode(entry.data()).orThrow() instanceof LogEntries.Write write) {
                write.request().getExtendInfoMap().forEach(this::attachment);
            }
        } catch (DecodeException | JacksonException e) {
            unreadable++;
        }
    }

    void attachment(String name, String json) {
        if (!name.contains(EVENT)) {
            return;
        }
        for (Event event : JSON.readValue(json, Event[].class)) {
            if (!event.isVariant()) {
                last.put(
                        key(event.namespaceId(), event.group(), event.dataId()),
                        event.remove() ? Optional.empty() : digest(event.content()));
            }
        }
    }

    long unreadableEntries() {
        return unreadable;
    }

    /** The keys for which Derby does not hold the last write of the log, sorted. */
    List<String> notIn(Connection derby) throws SQLException {
        Map<String, Optional<RowDigest>> stored = new HashMap<>();
        try (Statement statement = derby.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT tenant_id, group_id, data_id, content FROM config_info")) {
            while (row.next()) {
                String key = key(row.getString(1), row.getString(2), row.getString(3));
                if (last.containsKey(key)) {
                    stored.put(key, digest(row.getString(4)));
                }
            }
        }
        return last.entrySet().stream()
                .filter(
                        write ->
                                !write.getValue()
                                        .equals(
                                                stored.getOrDefault(
                                                        write.getKey(), Optional.empty())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static Optional<RowDigest> digest(@Nullable String content) {
        return Optional.of(RowDigest.EMPTY.plus(Collections.singletonList(content)));
    }

    private static String key(
            @Nullable String tenant, @Nullable String group, @Nullable String id) {
        return (text(tenant).isEmpty() ? "" : tenant + "/") + group + "/" + id;
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
