package dev.catamaran.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the support table of docs/compatibility.md. */
final class SupportTable {

    /** Where several scenarios share a cell, the earliest of these verdicts is shown. */
    private static final List<String> VERDICTS = List.of("**failed**", "passed", "simulated");

    private static final String HEADER =
            """
            | Set-up | Strategy | Upgrade | Undo | Rollback | Restart |
            |---|---|---|---|---|---|
            """;

    private SupportTable() {}

    /** Takes the lines of scenarios.csv, and those of the page with the section "Results". */
    static String render(List<String> scenarios, List<String> page) {
        Map<String, String> results = results(page);
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (String scenario : scenarios.subList(1, scenarios.size())) {
            String[] fields = scenario.split(",", -1);
            String id = fields[0];
            String label = "| `" + fields[1] + "` | " + fields[2] + " |";
            String direction = fields[3];
            String verdict = results.containsKey(id) ? results.remove(id) : "simulated";
            Map<String, String> cells = rows.computeIfAbsent(label, key -> new HashMap<>());
            cells.merge(direction, verdict, SupportTable::prevailing);
            // scenarios with an undo or a rollback end with a whole upgrade
            if (!direction.equals("restart")) {
                cells.merge("forward", verdict, SupportTable::prevailing);
            }
        }
        String unknown = String.join(", ", results.keySet());
        assertThat(results).as("scenarios.csv has no scenario %s", unknown).isEmpty();

        StringBuilder table = new StringBuilder(HEADER);
        for (var row : rows.entrySet()) {
            table.append(row.getKey());
            for (String direction : List.of("forward", "undo", "rollback", "restart")) {
                table.append(' ').append(row.getValue().getOrDefault(direction, "")).append(" |");
            }
            table.append('\n');
        }
        return table.toString();
    }

    private static Map<String, String> results(List<String> page) {
        Map<String, String> verdicts = new HashMap<>();
        boolean inResults = false;
        for (String line : page) {
            if (line.startsWith("#")) {
                inResults = line.equals("## Results");
            } else if (inResults && line.startsWith("| `")) {
                String[] cells = line.split("\\|", -1);
                String id = cells[1].replace("`", "").strip();
                String verdict = cells[3].strip();
                assertThat(verdict).as("the verdict of %s", id).isIn(VERDICTS);
                verdicts.merge(id, verdict, SupportTable::prevailing);
            }
        }
        return verdicts;
    }

    private static String prevailing(String one, String other) {
        return VERDICTS.indexOf(one) <= VERDICTS.indexOf(other) ? one : other;
    }
}
