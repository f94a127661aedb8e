package dev.catamaran.style;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's figures and its support table follow from the scenarios and their results. */
class ResultsTest {

    private static final List<String> SCENARIOS =
            List.of(
                    "id,setup,way,direction,from,to,then",
                    "a,docker,rolling,forward,2.2.3,2.5.2,",
                    "b,docker,rolling,undo,2.2.3,2.5.2,",
                    "c,docker,rolling,rollback,2.2.3,2.5.2,3.2.2");

    private static final String COLUMNS =
            "id,verdict,commit,writes,writes_lost,missed_instance_seconds,failed_calls,slowest_call_s,write_outage_s,plain_outage_s,releases";

    @Test
    void theManualHasTheCurrentTables() throws IOException {
        Results results =
                Results.of(
                        Sources.lines(
                                Sources.root()
                                        .resolve(
                                                "testcontainers-it/src/test/resources/scenarios.csv")),
                        Sources.lines(Sources.root().resolve("docs/results.csv")));

        assertGenerated("docs/compatibility.md", "support", SupportTable.render(results));
        assertGenerated("docs/results.md", "results", results.table());
        assertGenerated(
                "README.md", "headline", results.headline("hosts-stock", "plain-stock", false));
        assertGenerated(
                "README.zh-CN.md",
                "headline",
                results.headline("hosts-stock", "plain-stock", true));
    }

    private static void assertGenerated(String file, String name, String table) throws IOException {
        Path page = Sources.root().resolve(file);
        String start = "<!-- generated: %s -->\n".formatted(name);
        String block = start + "\n" + table + "\n<!-- end -->";
        if (Boolean.getBoolean("manual.update")) {
            String text = Files.readString(page);
            Files.writeString(
                    page,
                    text.replaceFirst(
                            "(?s)" + start + ".*?<!-- end -->", Matcher.quoteReplacement(block)));
        }

        assertThat(Sources.text(page))
                .withFailMessage(
                        "%s has a stale table (%s). Run: mvn -B test -pl style-checks"
                                + " -Dmanual.update=true",
                        file, name)
                .contains(block);
    }

    @Test
    void aRollbackAlsoCountsAsAnUpgrade() {
        assertThat(SupportTable.render(results("c,passed")))
                .endsWith("| `docker` | rolling | passed | simulated | passed |  |\n");
    }

    @Test
    void aPassDoesNotHideAFailure() {
        Results results = results("a,failed", "b,passed");

        assertThat(SupportTable.render(results))
                .endsWith("| **failed** | passed | simulated |  |\n");
        assertThat(results.table()).contains("`a`", "`b`");
    }

    @Test
    void theNewestPassStandsForItsPlatformAndStrategy() {
        assertThat(results("a,passed", "c,passed").table())
                .doesNotContain("`a`")
                .endsWith(
                        "| `c` | 2.2.3 to 3.2.2, rolling | c0ffee | passed | 0 of 9 | 1.5 | 2 | 3.0"
                                + " s | 26.0 s; 18.2 s in a plain stop and start |\n");
    }

    @Test
    void refusesAnUnknownScenarioOrVerdict() {
        assertThatThrownBy(() -> results("d,passed")).hasMessageContaining("scenario d");
        assertThatThrownBy(() -> results("a,fine")).hasMessageContaining("\"fine\"");
    }

    private static Results results(String... runs) {
        return Results.of(
                SCENARIOS,
                Stream.concat(
                                Stream.of(COLUMNS),
                                Stream.of(runs)
                                        .map(
                                                run ->
                                                        run
                                                                + ",c0ffee,9,0,1.5,2,3.0,26.0,18.2,2.2.3"
                                                                + " to 3.2.2"))
                        .toList());
    }
}
