package dev.catamaran.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {

    private static final long ALMOST = PauseDetector.HALT.toNanos() - 1;

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final PauseDetector watch = new PauseDetector(now::get);

    @Test
    void aShortPauseIsNoHalt() {
        watch.beat();
        for (int i = 0; i < 5; i++) {
            now.addAndGet(ALMOST);
            assertThat(watch.mayBeOld()).isFalse();
            watch.beat();
        }
    }

    /** It may be read before the next beat. */
    @Test
    void whatIsReadAfterAHaltMayBeOldForAWhile() {
        watch.beat();
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(watch.mayBeOld()).isTrue();

        watch.beat();
        now.addAndGet(PauseDetector.GRACE.toNanos() - 1);
        assertThat(watch.mayBeOld()).isTrue();
        now.addAndGet(1);
        assertThat(watch.mayBeOld()).isFalse();
    }

    @Test
    void theBeatFindsAHaltToo() {
        watch.beat();
        now.addAndGet(ALMOST + 2);
        watch.beat();

        assertThat(watch.mayBeOld()).isTrue();
    }

    @Test
    void nothingIsKnownBeforeTheFirstBeat() {
        now.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(watch.mayBeOld()).isFalse();
    }
}
