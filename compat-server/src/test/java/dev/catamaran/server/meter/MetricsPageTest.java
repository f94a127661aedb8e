package dev.catamaran.server.meter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Documents and alerts speak of the metrics that there are. */
class MetricsPageTest {

    private static final Path ALERTS = Path.of("..", "docs", "ops", "alerts.yml");

    private static final Set<String> NAMES =
            Stream.of(Metric.values())
                    .map(Metric::id)
                    .collect(Collectors.toCollection(TreeSet::new));

    @ParameterizedTest
    @ValueSource(strings = {"metrics.md", "metrics.zh-CN.md"})
    void thePageTellsEveryMetricAndNoOther(String page) throws IOException {
        String text = Files.readString(Path.of("..", "docs", "members", page));

        assertThat(found("(?m)^\\| `(catamaran_\\w+)`", text)).isEqualTo(NAMES);
    }

    @Test
    void everyGrafanaPanelAsksForMetricsThatExist() {
        JsonNode panels =
                JsonMapper.shared().readTree(ALERTS.resolveSibling("grafana.json")).path("panels");

        assertThat(panels)
                .isNotEmpty()
                .allSatisfy(
                        panel ->
                                assertThat(
                                                found(
                                                        "(catamaran_\\w+)",
                                                        panel.path("targets").toString()))
                                        .as(panel.path("title").asString())
                                        .isNotEmpty()
                                        .map(name -> name.replaceFirst("_(bucket|sum|count)$", ""))
                                        .isSubsetOf(NAMES));
    }

    @Test
    void alertsAskForMetricsThatThereAre() throws IOException {
        Set<String> asked = new TreeSet<>();
        for (Map<?, ?> rule : rules()) {
            Set<String> names = found("(catamaran_\\w+)", String.valueOf(rule.get("expr")));
            assertThat(names).as(String.valueOf(rule.get("alert"))).isNotEmpty();
            asked.addAll(names);
        }

        assertThat(asked)
                .allSatisfy(
                        name ->
                                assertThat(NAMES)
                                        .contains(name.replaceFirst("_(bucket|sum|count)$", "")));
    }

    @Test
    void everyAlertSaysWhatIsWrongAndWhatToDo() throws IOException {
        List<String> told = new ArrayList<>();
        for (Map<?, ?> rule : rules()) {
            assertThat(rule.get("labels")).asInstanceOf(MAP).containsKey("severity");
            assertThat(rule.get("annotations"))
                    .asInstanceOf(MAP)
                    .containsKeys("summary", "description");
            told.add(String.valueOf(rule.get("alert")));
        }

        for (String page : List.of("metrics.md", "metrics.zh-CN.md")) {
            String text = Files.readString(Path.of("..", "docs", "members", page));
            assertThat(found("(?m)^\\| `(Catamaran\\w+)`", text))
                    .containsExactlyInAnyOrderElementsOf(told);
        }
    }

    private static List<Map<?, ?>> rules() throws IOException {
        Map<?, ?> file =
                new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(ALERTS));
        List<Map<?, ?>> rules = new ArrayList<>();
        for (Object group : (List<?>) file.get("groups")) {
            for (Object rule : (List<?>) ((Map<?, ?>) group).get("rules")) {
                rules.add((Map<?, ?>) rule);
            }
        }
        assertThat(rules).isNotEmpty();
        return rules;
    }

    private static Set<String> found(String pattern, String text) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }
}
