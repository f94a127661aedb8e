package dev.catamaran.server.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArrivalDeadlineTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @CsvSource({"0, 10000, false", "0, 1, true", "10000000, 1, true"})
    void onlyASenderThatStaysSlowMissesIt(long atOnce, long perSecond, boolean missed) {
        ArrivalDeadline deadline = ArrivalDeadline.start(0, Duration.ofSeconds(5)).after(atOnce, 0);

        for (int second = 1; second <= 6; second++) {
            deadline = deadline.after(perSecond, second * SECOND);
        }

        assertThat(deadline.leftNanos(6 * SECOND) < 0).isEqualTo(missed);
    }
}
