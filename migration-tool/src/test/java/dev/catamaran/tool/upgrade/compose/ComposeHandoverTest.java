package dev.catamaran.tool.upgrade.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeHandoverTest {

    @ParameterizedTest
    @CsvSource({
        "2.3.3, true",
        "v2.22.0, true",
        "2.29.2-desktop.2, true",
        "2.29.3, false",
        "2.29.20, false",
        "2.40.3+ds1, false",
        "5.0.1, false"
    })
    void composeCountsDependenciesBefore2293(String version, boolean counts) {
        assertThat(ComposeHandover.hashesDependencies(version).isPresent()).isEqualTo(counts);
    }
}
