package dev.catamaran.tool.live.nacos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MetricNamesTest {
    @Test
    void onlyTheValuesThatNameNacosMetricsAreKept() {
        String page =
                """
                # TYPE nacos_monitor gauge
                nacos_monitor{name="longPolling",module="config",} 0.0
                executor_active{name="pool 1",} 1.0E3
                executor_active{name="pool 2",} NaN
                process_uptime_seconds 12.5
                """;

        assertThat(MetricNames.of(page))
                .containsExactly(
                        "executor_active{name}",
                        "nacos_monitor{module=config,name=longPolling}",
                        "process_uptime_seconds{}");
    }

    @Test
    void aQueryStillFindsAMetricThatHasGainedALabel() {
        assertThat(MetricNames.selects("a{x}", "a{x,y}")).isTrue();
        assertThat(MetricNames.selects("a{}", "a{x}")).isTrue();
        assertThat(MetricNames.selects("a{x,y}", "a{x}")).isFalse();
        assertThat(MetricNames.selects("a{x}", "ab{x}")).isFalse();
    }

    @Test
    void nacosOwnMetricsComeFirstWithTheirNewSpelling() {
        assertThat(
                        MetricNames.describe(
                                List.of("a{}", "b{}", "c{}", "d{}", "nacos_monitor{name=oneTwo}"),
                                List.of("nacos_monitor{name=one_two}")))
                .isEqualTo("nacos_monitor{name=oneTwo} (now name=one_two), a, b, c and 1 more");
    }
}
