package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    @Test
    void theTableHasEveryCombinationAndNoIdTwice() {
        assertThat(Scenario.all()).extracting(Scenario::id).doesNotHaveDuplicates();
        assertThat(
                        Scenario.all().stream()
                                .filter(row -> !row.way().equals("offline"))
                                .map(row -> List.of(row.setup(), row.way(), row.direction()))
                                .distinct())
                .hasSize(53);
    }

    @Test
    void theOfflineStrategyHasARowOnEveryPlatform() {
        assertThat(Scenario.all())
                .filteredOn(row -> row.way().equals("offline"))
                .extracting(Scenario::setup)
                .contains("hosts-in-place", "hosts-separate", "docker", "compose", "kubernetes");
    }

    @Test
    void aMisspeltIdOrAnOptionOfAnotherPlatformIsAnError() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Scenario.select("docker-restart,doker"))
                .withMessageContaining("'doker'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Scenario.parse("a,docker,rolling,forward,2.2.3,2.5.2,,aged"))
                .withMessageContaining("a: aged");
    }

    @Test
    void theReleaseCheckHasEachStrategyAndPlatformAndOneJobOfTheLastRelease() throws IOException {
        Matcher list =
                Pattern.compile("SCENARIOS=\\(([^)]+)\\)")
                        .matcher(Files.readString(Supplies.root().resolve("release/check")));
        assertThat(list.find()).isTrue();
        List<Scenario> rows = Scenario.select(list.group(1).strip().replaceAll("\\s+", ","));

        assertThat(rows)
                .extracting(Scenario::way)
                .contains("staged", "rolling", "single", "offline");
        assertThat(rows)
                .extracting(Scenario::setup)
                .contains("hosts-in-place", "docker", "compose", "kubernetes");
        assertThat(rows)
                .extracting(row -> row.last().substring(0, 3))
                .contains("2.5", "3.2", "3.3");
        assertThat(rows).filteredOn(Scenario::isBegunByRelease).hasSize(1);
    }
}
