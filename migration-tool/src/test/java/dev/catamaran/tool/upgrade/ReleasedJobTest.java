package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs that release 0.4.0 was killed in, and which therefore lack the later marks and files. */
class ReleasedJobTest {

    private static final Set<String> RELEASED_MARKS =
            Set.of(
                    "began",
                    "exposures",
                    "baseline",
                    "ordered",
                    "soaking since",
                    "undoing",
                    "node",
                    "from",
                    "answered",
                    "failed",
                    "stopped at",
                    "outage",
                    "carrying",
                    "lost content",
                    "undo carries",
                    "source",
                    "all stopped");

    @Test
    void theReleasedMarksKeepTheirKeys() {
        assertThat(Stream.of(Mark.values()).map(Mark::key)).containsAll(RELEASED_MARKS);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 5"})
    void aJobIsFinishedFromAnyChange(int servers, int stride) throws IOException {
        for (int change = 0; ; change += stride) {
            Simulation run = new Simulation(new SimulatedCluster(change, servers), "anna");
            run.cluster.swaps.begin("2.2.3", "2.5.1");
            if (!run.isKilledAt(change, run::upgrade)) {
                assertThat(change).isGreaterThan(20);
                return;
            }
            run.files.keySet().retainAll(Set.of(Saved.BASELINE, Saved.FINGERPRINT, Saved.CONTENT));
            // the other released marks are those of commands, which end with an address
            run.save(
                    run.progress()
                            .withMarks(
                                    marks ->
                                            marks.keySet()
                                                    .removeIf(
                                                            key ->
                                                                    !RELEASED_MARKS.contains(key)
                                                                            && !key.endsWith(
                                                                                    ":8848"))));

            assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "change " + change);
        }
    }
}
