package dev.catamaran.tool.config;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.records.ExportFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The configuration section of an export file: a header line, then one line for each item. */
public final class ConfigExport implements ConfigSource {

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .changeDefaultNullHandling(
                            nulls -> JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL))
                    .build();

    private static final String DAMAGED = "the line was cut off or edited. Export it again";

    /**
     * The first line of the section. It says what must follow, so that a file that was cut off or
     * edited is refused.
     *
     * @param include the parts that were read
     * @param notes what the source could not show
     */
    @JsonPropertyOrder("kind")
    public record Header(
            String kind,
            List<String> include,
            Map<String, Integer> counts,
            String digest,
            List<String> notes) {

        /** The header for these parts of a snapshot. */
        public static Header of(Snapshot snapshot, Set<Part> parts, List<String> notes) {
            return new Header(
                    ExportFile.CONFIGURATION,
                    parts.stream().sorted().map(Part::toString).toList(),
                    snapshot.counts(parts),
                    snapshot.digest(parts),
                    notes);
        }

        Set<Part> parts() {
            Set<Part> parts = EnumSet.allOf(Part.class);
            parts.removeIf(part -> !include.contains(part.toString()));
            return parts;
        }
    }

    private final Path file;
    private final Header header;

    private ConfigExport(Path file, Header header) {
        this.file = file;
        this.header = header;
    }

    /** Reads the file as far as the section's header. A file of format 1 holds no part. */
    public static ConfigExport open(Path file) throws IOException {
        List<Header> found = new ArrayList<>();
        ExportFile.readConfiguration(
                file,
                line -> {
                    found.add(parse(line, Header.class));
                    return false;
                });
        return new ConfigExport(
                file,
                found.isEmpty()
                        ? new Header("", List.of(), Map.of(), "", List.of())
                        : found.get(0));
    }

    /** Writes the section. */
    public static void write(Header header, Snapshot snapshot, Appendable out) throws IOException {
        out.append(JSON.writeValueAsString(header)).append('\n');
        for (Kind kind : Kind.of(header.parts())) {
            for (String key : snapshot.keys(kind)) {
                out.append(snapshot.line(kind, key)).append('\n');
            }
        }
    }

    /** A sentence on each thing that the snapshot names but does not hold. */
    public static List<String> unsupported(Snapshot snapshot) throws IOException {
        List<String> labels = new ArrayList<>();
        for (String key : snapshot.keys(Kind.UNSUPPORTED)) {
            labels.add(
                    snapshot.get(Kind.UNSUPPORTED, key).label() + " is named without its content");
        }
        return labels;
    }

    @Override
    public Optional<String> whyNot(Part part) {
        return header.parts().contains(part)
                ? Optional.empty()
                : Optional.of(
                        "%1$s holds no %2$s. Export it again with --include %2$s, or include only what it holds"
                                .formatted(file, part));
    }

    /** Reads the whole section whatever the parts, since its digest covers all of it. */
    @Override
    public void read(Set<Part> parts, Snapshot into, Progress progress) throws IOException {
        if (header.include().isEmpty()) {
            return;
        }
        progress.begins(
                "reading " + file.getFileName(),
                header.counts().values().stream().mapToLong(count -> count).sum());
        try {
            ExportFile.readConfiguration(
                    file,
                    line -> {
                        if (!ExportFile.startsConfiguration(line)) {
                            add(parse(line, Item.class), into);
                            progress.advanced(1);
                        }
                        return true;
                    });
        } finally {
            progress.ended();
        }
        Header found = Header.of(into, header.parts(), header.notes());
        if (!found.equals(header)) {
            throw new IOException(
                    ("%s should hold %s with digest %s, and holds %s with digest %s. It was cut off"
                                    + " or edited: export it again")
                            .formatted(
                                    file,
                                    header.counts(),
                                    header.digest(),
                                    found.counts(),
                                    found.digest()));
        }
        for (Kind kind : Kind.values()) {
            if (!parts.contains(kind.part())) {
                into.clear(kind);
            }
        }
    }

    private static void add(Item item, Snapshot into) throws IOException {
        if (into.has(item.kind(), item.indexKey())) {
            throw new IOException(item.label() + " stands twice. Export it again");
        }
        into.add(item);
    }

    /** The message quotes nothing of the line, which may hold secrets. */
    private static <T> T parse(String line, Class<T> type) throws IOException {
        try {
            return Optional.ofNullable(JSON.readValue(line, type))
                    .orElseThrow(() -> new IOException(DAMAGED));
        } catch (JacksonException e) {
            throw new IOException(DAMAGED, e);
        }
    }

    @Override
    public List<String> blindSpots(Set<Part> parts) {
        return parts.contains(Part.CONFIGS) ? header.notes() : List.of();
    }

    @Override
    public void close() {}
}
