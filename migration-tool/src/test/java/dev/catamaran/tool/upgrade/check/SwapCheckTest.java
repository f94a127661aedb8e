package dev.catamaran.tool.upgrade.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.HealthChecker;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwapCheckTest {

    @ParameterizedTest
    @CsvSource({
        "/actuator/health, Host:shop|X-Probe:nacos, true",
        "/health?deep=1, '', true",
        "'', '', true",
        "//elsewhere/health, '', false",
        "http://elsewhere/health, '', false",
        "/health#top, '', false",
        "/a b, '', false",
        "/health, content-length:0, false"
    })
    void onlyAnUnusualHttpCheckIsNamed(String path, String headers, boolean isPlain) {
        assertThat(SwapCheck.isPlain(new HealthChecker.Http(path, headers, 200)))
                .isEqualTo(isPlain);
    }
}
