package dev.catamaran.server.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {

    /** The shortest rest, a hundredth of a core, a minute, a twentieth of a core. */
    @ParameterizedTest
    @CsvSource({"10, 15000", "500, 49500", "2000, 60000", "10000, 190000"})
    void aLongLookIsFollowedByALongRest(long tookMs, long restMs) {
        try (Rounds rounds = new Rounds("test", Duration.ofSeconds(15), () -> {})) {
            assertThat(rounds.restAfter(Duration.ofMillis(tookMs))).hasMillis(restMs);
        }
    }
}
