package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of comparing the configs, namespaces and users of two sources.
 *
 * @param notes what was not compared
 */
public record ConfigComparison(
        Side a, Side b, Findings<ItemDifference> differences, List<String> notes) {

    /** How many items of each kind a source has, and their checksum. */
    public record Side(Map<String, Integer> counts, String digest) {}

    /**
     * Reads both sources and compares them field by field.
     *
     * @param limit most differences to keep
     */
    public static ConfigComparison of(
            ConfigSource a, ConfigSource b, Include include, int limit, Progress progress)
            throws IOException {
        Include.Available available = include.availableAt(List.of(a, b));
        Set<Part> parts = available.parts();
        try (Snapshot left = Snapshot.create();
                Snapshot right = left.counterpart()) {
            a.read(parts, left, progress);
            b.read(parts, right, progress);
            Findings.Collector<ItemDifference> differences = new Findings.Collector<>(limit);
            List<String> declared = new ArrayList<>();
            for (Kind kind : Kind.of(parts)) {
                compare(kind, left, right, differences, declared);
            }
            return new ConfigComparison(
                    new Side(left.counts(parts), left.digest(parts)),
                    new Side(right.counts(parts), right.digest(parts)),
                    differences.result(),
                    Stream.of(available.notes(), a.blindSpots(parts), b.blindSpots(parts), declared)
                            .flatMap(List::stream)
                            .distinct()
                            .toList());
        }
    }

    private static void compare(
            Kind kind,
            Snapshot left,
            Snapshot right,
            Findings.Collector<ItemDifference> found,
            List<String> notes)
            throws IOException {
        for (String key : left.keys(kind)) {
            if (!right.has(kind, key)) {
                found.add(ItemDifference.onlyLeft(left.get(kind, key)));
            } else if (!left.isSameIn(right, kind, key)) {
                ItemDifference.between(left.get(kind, key), right.get(kind, key))
                        .forEach(found::add);
            }
        }
        for (String key : right.keys(kind)) {
            if (left.has(kind, key)) {
                continue;
            }
            Item added = right.get(kind, key);
            if (added instanceof Namespace namespace && namespace.hasOnlyItsId()) {
                // migrate declares a namespace in which the source has instances without declaring
                // it
                notes.add(
                        "only B declares " + namespace.label() + ", without a name or description");
            } else {
                found.add(ItemDifference.onlyRight(added));
            }
        }
    }

    public boolean areEqual() {
        return differences.count() == 0;
    }
}
