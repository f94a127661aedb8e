package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.SwitchesJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchEntriesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    check | FALSE | HEALTH_CHECK_ENABLED | false
                    pushCacheMillis | 10000 | DEFAULT_PUSH_CACHE_MILLIS | 10000
                    distroThreshold | 0.50 | DISTRO_THRESHOLD | 0.5
                    pushVersion | go:1.2.3 | PUSH_GO_VERSION | 1.2.3
                    masters | a,b | MASTERS | ["a","b"]
                    limitedUrlMap | /b:503,/a:429 | LIMITED_URLS | {"/a":429,"/b":503}
                    limitedUrlMap | '' | LIMITED_URLS | {}
                    overriddenServerStatus | null | OVERRIDDEN_SERVER_STATUS | ''
                    batch | {"checkTimes":7} | CHECK_TIMES | 7
                    batch | {"doubleWriteEnabled":false} | DOUBLE_WRITE_ENABLED | true
                    """)
    void setsTheSwitchInAFormThatSurvivesStorage(
            String entry, String value, SwitchField field, String stored) {
        SwitchRecord set = SwitchEntries.set(SwitchRecord.DEFAULTS, entry, value);

        assertThat(set.text(field)).isEqualTo(stored);
        assertThat(SwitchesJson.decode(SwitchesJson.encode(set)).value().orElseThrow().sameAs(set))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    check | perhaps
                    healthCheckTimes | -1
                    healthCheckTimes | 3000000000
                    pushCacheMillis | 9999
                    defaultCacheMillis | 999
                    distroThreshold | 0
                    pushVersion | rust:1.0.0
                    pushVersion | java
                    limitedUrlMap | /a
                    limitedUrlMap | /a:0
                    overriddenServerStatus | ASLEEP
                    batch | [1]
                    batch | {"tcpHealthParams":{"min":1}}
                    """)
    void refusesAValueAndSaysWhatToGive(String entry, String value) {
        assertThatThrownBy(() -> SwitchEntries.set(SwitchRecord.DEFAULTS, entry, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("give ");
    }
}
