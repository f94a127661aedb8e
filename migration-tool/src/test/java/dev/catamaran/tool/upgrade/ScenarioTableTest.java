package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScenarioTableTest {

    @Test
    void hasEveryCombinationOfSetupWayAndDirection() throws IOException {
        Set<List<Object>> expected = new HashSet<>();
        for (Direction direction : List.of(Direction.FORWARD, Direction.UNDO, Direction.ROLLBACK)) {
            expected.add(List.of("commands", Strategy.STAGED, direction));
            for (String setup :
                    List.of(
                            "hosts-in-place",
                            "hosts-separate",
                            "docker",
                            "compose",
                            "kubernetes")) {
                Stream.of(Strategy.STAGED, Strategy.ROLLING, Strategy.SINGLE, Strategy.OFFLINE)
                        .forEach(way -> expected.add(List.of(setup, way, direction)));
                expected.add(List.of(setup, Strategy.ROLLING, Direction.RESTART));
            }
        }

        assertThat(
                        Scenario.all().stream()
                                .map(
                                        row ->
                                                List.<Object>of(
                                                        row.setup(), row.way(), row.direction()))
                                .distinct())
                .hasSize(68)
                .hasSameElementsAs(expected);
    }
}
