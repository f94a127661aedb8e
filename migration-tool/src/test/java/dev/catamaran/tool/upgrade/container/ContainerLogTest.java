package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerLogTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Value for option '--set' should be in KEY=VALUE format",
                "12:00 ERROR Application run failed",
                "Caused by: no route"
            })
    void anExcerptShowsAnErrorFarFromTheEnd(String error) {
        String rest =
                IntStream.range(0, 99).mapToObj(n -> "\nline " + n).collect(Collectors.joining());
        assertThat(ContainerLog.tail(error + " password=hidden" + rest, Map.of()))
                .contains(error, "line 98")
                .doesNotContain("line 50", "hidden");
    }
}
