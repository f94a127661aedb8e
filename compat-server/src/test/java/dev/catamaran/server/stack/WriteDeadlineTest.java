package dev.catamaran.server.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteDeadlineTest {

    private long nanos;
    private final WriteDeadline sender = new WriteDeadline(Duration.ofSeconds(4), () -> nanos);

    /** Its clock is far from the sender's, and wraps round. */
    private final WriteDeadline.Check leader =
            new WriteDeadline.Check(() -> Long.MAX_VALUE + nanos);

    @Test
    void aWriteIsTakenUntilItsTimeIsOver() {
        sender.heard(leader.reading());
        pass(100);
        String deadline = sender.next();

        pass(3);
        assertThat(leader.isInTime(deadline)).isTrue();
        pass(1);
        assertThat(leader.isInTime(deadline)).isFalse();
    }

    @Test
    void aReadingThatWasHeldUpOnlyShortensIt() {
        String reading = leader.reading();
        pass(3);
        sender.heard(reading);
        String deadline = sender.next();

        pass(1);
        assertThat(leader.isInTime(deadline)).isFalse();
    }

    @Test
    void withoutAFreshReadingOfThisVeryClockNothingIsTaken() {
        assertThat(List.of(sender.next(), "", "a b")).noneMatch(leader::isInTime);

        sender.heard(new WriteDeadline.Check(() -> Long.MAX_VALUE + nanos).reading());
        assertThat(leader.isInTime(sender.next())).isFalse();

        sender.heard(leader.reading());
        pass(WriteDeadline.READING_LASTS.toSeconds());
        assertThat(leader.isInTime(sender.next())).isFalse();
    }

    private void pass(long seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
    }
}
