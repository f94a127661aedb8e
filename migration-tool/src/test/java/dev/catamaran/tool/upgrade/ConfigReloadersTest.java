package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A paused roll to 3.x must not leave servers of Nacos 2.x with outdated configs. */
class ConfigReloadersTest {

    private static Simulation pausedAfterOneServer(String from, String to) {
        Simulation run = SwapTest.cluster(1, from, to);
        run.until = Optional.of("roll-1");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        run.until = Optional.empty();
        return run;
    }

    @ParameterizedTest
    @CsvSource({"2.2.3, 3.0.3, 2", "2.5.1, 3.0.3, 2", "2.2.3, 2.5.1, 0"})
    void onlyServersThatWouldMissChangesKeepAReloader(String from, String to, int reloaders) {
        assertThat(pausedAfterOneServer(from, to).cluster.settings.reloaders).hasSize(reloaders);
    }

    @Test
    void aRollbackStopsThem() {
        Simulation run = pausedAfterOneServer("2.2.3", "3.0.3");

        assertThat(run.rollback().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(run.cluster.settings.reloaders).isEmpty();
    }

    @Test
    void anUndoStopsThemOnlyIfNoServerOf3xRemains() {
        Simulation first = SwapTest.cluster(1, "2.2.3", "3.0.3");
        Simulation second = pausedAfterOneServer("2.2.3", "3.0.3");
        for (Simulation run : new Simulation[] {first, second}) {
            run.undoesHarm = true;
            run.cluster.swaps.hangingRelease = "3.0.3";
            assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UNDONE);
        }

        assertThat(first.cluster.settings.reloaders).isEmpty();
        assertThat(second.cluster.settings.reloaders).as("also the restarted server").hasSize(2);
    }
}
