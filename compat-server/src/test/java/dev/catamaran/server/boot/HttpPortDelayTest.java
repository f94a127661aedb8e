package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.boot.HttpPortDelay.Progress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class HttpPortDelayTest {

    @Test
    void opensAtOnceWithoutAGroupOfNacos14() {
        assertThat(delay(second -> Progress.NOTHING_TO_WAIT_FOR)).isZero();
    }

    @Test
    void staysClosedUntilTheMemberHasJoined() {
        Duration delay =
                delay(
                        second -> {
                            if (second < 2) {
                                return Progress.ASKING;
                            }
                            return second < 14 ? Progress.JOINING : Progress.NOTHING_TO_WAIT_FOR;
                        });

        assertThat(delay).hasSeconds(14);
    }

    @Test
    void opensDespiteADeadHostOrAGroupWithoutALeader() {
        assertThat(delay(second -> Progress.ASKING)).hasSeconds(3);
        assertThat(delay(second -> Progress.JOINING)).hasSeconds(30);
    }

    private static Duration delay(LongFunction<Progress> atSecond) {
        AtomicLong nanos = new AtomicLong();
        HttpPortDelay.await(
                () -> atSecond.apply(Duration.ofNanos(nanos.get()).toSeconds()),
                nanos::get,
                time -> nanos.addAndGet(time.toNanos()));
        return Duration.ofNanos(nanos.get());
    }
}
