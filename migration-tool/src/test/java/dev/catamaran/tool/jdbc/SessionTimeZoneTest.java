package dev.catamaran.tool.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SessionTimeZoneTest {

    private static final String URL = "jdbc:mysql://db/nacos?";
    private static final Instant JULY = Instant.parse("2025-07-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "Asia/Shanghai, %2B08:00",
        "Asia%2FShanghai, %2B08:00",
        "GMT%2B8, %2B08:00",
        "CTT, %2B08:00",
        "UTC, %2B00:00",
        "America/New_York, -04:00"
    })
    void setsThePresentOffsetOfTheZoneOnce(String zone, String offset) {
        String url = URL + "serverTimezone=" + zone + "&useSSL=false";

        String aligned = SessionTimeZone.aligned(url, Optional.empty(), JULY);

        assertThat(aligned).isEqualTo(url + "&sessionVariables=time_zone='" + offset + "'");
        assertThat(SessionTimeZone.aligned(aligned, Optional.empty(), JULY)).isEqualTo(aligned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql_mode='A,B'", "sql_mode='A,B',time_zone='-01:00'"})
    void keepsOtherSessionVariables(String variables) {
        String url = URL + "sessionVariables=%s&serverTimezone=UTC";

        assertThat(SessionTimeZone.aligned(url.formatted(variables), Optional.empty(), JULY))
                .isEqualTo(url.formatted("sql_mode='A,B',time_zone='%2B00:00'"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://db/nacos",
                URL + "connectionTimeZone=UTC",
                URL + "serverTimezone=%",
                "jdbc:postgresql://db/nacos?serverTimezone=UTC"
            })
    void leavesAUrlWithoutAMysqlZoneAlone(String url) {
        assertThat(SessionTimeZone.aligned(url, Optional.empty(), JULY)).isEqualTo(url);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "\"\", ?sessionVariables=time_zone='%2B08:00'",
                "?useSSL=false, &sessionVariables=time_zone='%2B08:00'",
                "?connectionTimeZone=LOCAL, &sessionVariables=time_zone='%2B08:00'",
                "?connectionTimeZone=UTC, &sessionVariables=time_zone='%2B00:00'",
                "?serverTimezone=UTC, &sessionVariables=time_zone='%2B00:00'",
                "?connectionTimeZone=SERVER, \"\""
            })
    void aNewDriverTakesJavasZoneUnlessTheUrlNamesOne(String options, String added) {
        String url = "jdbc:mysql://db/nacos" + options;

        assertThat(SessionTimeZone.aligned(url, Optional.of(ZoneId.of("Asia/Shanghai")), JULY))
                .isEqualTo(url + added);
    }
}
