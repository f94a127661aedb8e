package dev.catamaran.style;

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

    static String render(Results results) {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (Map<String, String> scenario : results.scenarios().values()) {
            String label = "| `" + scenario.get("setup") + "` | " + scenario.get("way") + " |";
            String direction = scenario.get("direction");
            String verdict = results.verdict(scenario.get("id"));
            Map<String, String> cells = rows.computeIfAbsent(label, key -> new HashMap<>());
            cells.merge(direction, verdict, SupportTable::prevailing);
            // scenarios with an undo or a rollback end with a whole upgrade
            if (!direction.equals("restart")) {
                cells.merge("forward", verdict, SupportTable::prevailing);
            }
        }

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

    private static String prevailing(String one, String other) {
        return VERDICTS.indexOf(one) <= VERDICTS.indexOf(other) ? one : other;
    }
}
