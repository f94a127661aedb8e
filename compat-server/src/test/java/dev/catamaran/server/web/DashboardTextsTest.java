package dev.catamaran.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DashboardTextsTest {

    private final JsonNode texts =
            JsonMapper.shared().readTree(Path.of("src/main/resources/dashboard/texts.json"));

    @Test
    void everyRuleAndPreflightCheckHasALevelAndBothLanguages() throws IOException {
        String preflight = Files.readString(Path.of("../docs/members/preflight.md"));
        Stream<String> checks =
                Pattern.compile("(?m)^(?:###|\\|) `([a-z-]+)`")
                        .matcher(preflight)
                        .results()
                        .map(found -> found.group(1));

        assertThat(Stream.concat(Stream.of(Rule.values()).map(Rule::id), checks))
                .allSatisfy(
                        id -> {
                            JsonNode rule = texts.path("rules").path(id);
                            assertThat(rule.path("level").asString(""))
                                    .as(id)
                                    .isIn("info", "warn", "bad");
                            assertBothLanguages(rule);
                            assertThat(rule.path("adviceZh").asString(""))
                                    .containsPattern("\\p{IsHan}");
                        });
    }

    @Test
    void everyLabelHasBothLanguages() {
        assertThat(texts.path("labels"))
                .isNotEmpty()
                .allSatisfy(DashboardTextsTest::assertBothLanguages);
    }

    private static void assertBothLanguages(JsonNode text) {
        assertThat(text.path("en").asString("")).as(text.toString()).isNotBlank();
        assertThat(text.path("zh").asString("")).as(text.toString()).containsPattern("\\p{IsHan}");
    }
}
