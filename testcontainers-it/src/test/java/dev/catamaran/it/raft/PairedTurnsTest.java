package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class PairedTurnsTest {

    private final PairedTurns turns = new PairedTurns();

    @Test
    void whatSlowsBothOfAPairIsNoUncertainty() {
        turns.add(writes(100), writes(90));
        turns.add(writes(1_000), writes(900));

        assertThat(turns.change(WriteRate.Result::perSecond)).isEqualTo("-10 % (-10 to -10)");
    }

    @Test
    void pairsThatDisagreeAre() {
        turns.add(writes(100), writes(70));
        turns.add(writes(100), writes(110));

        assertThat(turns.change(WriteRate.Result::perSecond)).isEqualTo("-10 % (-30 to +10)");
    }

    private static WriteRate.Result writes(int count) {
        return new WriteRate.Result(Duration.ofSeconds(1), Collections.nCopies(count, 1L), 0);
    }
}
