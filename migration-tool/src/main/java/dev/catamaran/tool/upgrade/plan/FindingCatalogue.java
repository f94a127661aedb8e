package dev.catamaran.tool.upgrade.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.release.BehaviorChange;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Lists every finding with its meaning. The tables of docs/tool/findings.md are made from it. */
final class FindingCatalogue {
    /** One row of the manual. Several IDs share a row if they have the same remedy. */
    record Entry(String section, List<String> ids, String meaning, String remedy) {}

    static final List<Entry> ENTRIES = load();

    private FindingCatalogue() {}

    /** Changed behaviors have a catalogue of their own. */
    static boolean contains(String id) {
        return ENTRIES.stream().anyMatch(entry -> entry.ids().contains(id))
                || BehaviorChange.ALL.stream().anyMatch(change -> change.name().equals(id));
    }

    private static List<Entry> load() {
        List<Entry> entries = new ArrayList<>();
        try (InputStream in =
                requireNonNull(FindingCatalogue.class.getResourceAsStream("findings.txt"))) {
            String section = "";
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("# ")) {
                    section = line.substring(2);
                } else if (!line.isBlank()) {
                    String[] cells = line.split(" \\| ", 3);
                    entries.add(
                            new Entry(
                                    section, List.of(cells[0].split(" ", -1)), cells[1], cells[2]));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(entries);
    }
}
