package dev.catamaran.tool.upgrade.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTimerTest {
    private final List<String> lines = new ArrayList<>();

    private void pass(ProgressTimer timer, int seconds) {
        for (int i = 0; i < seconds; i++) {
            timer.tick(lines::add);
        }
    }

    @Test
    void noSilenceLastsFifteenSecondsUnlessTheOperatorIsAsked() {
        try (ProgressTimer timer = new ProgressTimer()) {
            pass(timer, 10);
            timer.reset();
            pass(timer, 10);
            ProgressTimer.asking();
            pass(timer, 100);
            ProgressTimer.answered();
            assertThat(lines).isEmpty();

            pass(timer, 20);
            assertThat(lines).containsExactly("  still working (14 s)", "  still working (28 s)");
        }
    }
}
