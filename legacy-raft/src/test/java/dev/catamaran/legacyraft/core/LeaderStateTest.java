package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which changes a leader keeps for its followers. */
class LeaderStateTest {

    private final LeaderState leadership = new LeaderState(1, List.of("quick", "slow"), 0);
    private long index;

    @Test
    void thoseThatTheSlowestLacks() {
        remember(5_000, "{}");
        leadership.followers.forEach(
                (name, one) -> one.acked = new Position(1, name.equals("slow") ? 10 : 5_000));
        remember(1, "{}");

        assertThat(leadership.after(new Position(1, 10)).get(0).position().index()).isEqualTo(11);
        assertThat(leadership.after(new Position(1, 9))).isEmpty();
    }

    @Test
    void withinBoundsWhileOneIsAway() {
        remember(LeaderState.RING + 1, "{}");
        assertThat(leadership.ring).hasSize(LeaderState.RING);

        remember(40, "x".repeat((int) (LeaderState.RING_LENGTH / 32)));
        assertThat(leadership.ring).hasSize(32);
    }

    private void remember(int changes, String value) {
        for (int i = 0; i < changes; i++) {
            leadership.remember(
                    new Change.Put(new Datum("key", value, 1, new Position(1, ++index))));
        }
    }
}
