package dev.catamaran.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The scenarios, and the figures that their runs have written to {@code docs/results.csv}. */
record Results(Map<String, Map<String, String>> scenarios, Map<String, Map<String, String>> runs) {

    private static final String HEADER =
            """
            | Scenario | Releases | Commit | Verdict | Persistent writes lost | Instance-seconds missed | Failed calls | Slowest call | Writes failed for |
            |---|---|---|---|---|---|---|---|---|
            """;

    private static final List<String> HEADLINE =
            List.of(
                    "persistent writes lost",
                    "failed calls",
                    "wrong config reads",
                    "instance-seconds missed",
                    "slowest call",
                    "minutes");

    private static final List<String> HEADLINE_IN_CHINESE =
            List.of("丢失的持久化写入", "失败的调用", "错误的配置读取", "实例缺失总时长（秒）", "最慢的调用", "分钟数");

    /** Takes the lines of the two files. A control is a run without Catamaran. */
    static Results of(List<String> scenarios, List<String> runs) {
        Results results = new Results(byId(scenarios), byId(runs));
        results.runs.forEach(
                (id, run) -> {
                    assertThat(run.get("verdict"))
                            .as("the verdict of %s", id)
                            .isIn("passed", "failed", "control");
                    assertThat(
                                    run.get("verdict").equals("control")
                                            || results.scenarios.containsKey(id))
                            .as("scenarios.csv has no scenario %s", id)
                            .isTrue();
                });
        return results;
    }

    private static Map<String, Map<String, String>> byId(List<String> lines) {
        String[] names = lines.get(0).split(",", -1);
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",", -1);
            assertThat(cells).as("the cells of %s", line).hasSameSizeAs(names);
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < names.length; i++) {
                row.put(names[i], cells[i]);
            }
            // the newest run counts, and comes last
            rows.remove(cells[0]);
            rows.put(cells[0], row);
        }
        return rows;
    }

    /** As the tables show it. */
    String verdict(String id) {
        String verdict = runs.getOrDefault(id, Map.of()).getOrDefault("verdict", "simulated");
        return verdict.equals("failed") ? "**failed**" : verdict;
    }

    /** The newest pass of each strategy on each platform, and every failure. */
    String table() {
        Map<String, String> shown = new TreeMap<>();
        for (String id : runs.keySet().stream().filter(scenarios::containsKey).toList()) {
            String platform = scenarios.get(id).get("setup").replaceFirst("-.*", "");
            String failure = verdict(id).equals("passed") ? "" : id;
            shown.put(scenarios.get(id).get("way") + " " + platform + " " + failure, id);
        }
        StringBuilder table = new StringBuilder(HEADER);
        shown.values().forEach(id -> table.append(line(cells(id))));
        return table.toString();
    }

    private List<String> cells(String id) {
        Map<String, String> scenario = scenarios.get(id);
        Map<String, String> run = runs.get(id);

        String plain = run.get("plain_outage_s");
        return List.of(
                "`" + id + "`",
                run.get("releases") + ", " + scenario.get("way"),
                run.get("commit"),
                verdict(id),
                run.get("writes_lost") + " of " + run.get("writes"),
                run.get("missed_instance_seconds"),
                run.get("failed_calls"),
                seconds(run.get("slowest_call_s")),
                seconds(run.get("write_outage_s"))
                        + (plain.isEmpty()
                                ? ""
                                : "; %s in a plain stop and start".formatted(seconds(plain))));
    }

    /** A scenario beside its control. */
    String headline(String id, String control, boolean chinese) {
        List<String> labels = chinese ? HEADLINE_IN_CHINESE : HEADLINE;
        List<Function<Map<String, String>, String>> figures =
                List.of(
                        run ->
                                run.get("writes_lost")
                                        + (chinese ? " / " : " of ")
                                        + run.get("writes"),
                        run -> run.get("failed_calls"),
                        run ->
                                run.get("configs_wrong")
                                        + (chinese ? " / " : " of ")
                                        + run.get("config_reads"),
                        run -> run.get("missed_instance_seconds"),
                        run -> seconds(run.get("slowest_call_s")),
                        run -> run.get("minutes"));
        List<String> lines = new ArrayList<>();
        lines.add(line(List.of("", "Catamaran", chinese ? "普通滚动重启" : "Plain rolling restart")));
        lines.add("|---|---|---|\n");
        for (int i = 0; i < figures.size(); i++) {
            lines.add(
                    line(
                            List.of(
                                    labels.get(i),
                                    figures.get(i).apply(runs.get(id)),
                                    figures.get(i).apply(runs.get(control)))));
        }
        return String.join("", lines);
    }

    private static String seconds(String value) {
        return value.isEmpty() ? "" : value + " s";
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
