package dev.catamaran.it.roll;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plans from seeds, played on live servers. {@code -Dcatamaran.it.seed=17} plays that one on each
 * route, in place of those that stand here.
 */
@Tag("full")
class StagedRollIT {

    @TempDir private Path folder;

    @ParameterizedTest
    @MethodSource("from1x")
    @InSuite(Suite.STAGED_ROLL)
    void realServersOf1xBecomeOursAndThenRealOnesOf2x(long seed) throws Exception {
        play(Route.UP_FROM_1X, seed);
    }

    @ParameterizedTest
    @MethodSource("from14")
    @InSuite(Suite.STAGED_ROLL)
    void aRunningClusterOf14BecomesOursAndThenOneOf2x(long seed) throws Exception {
        play(Route.UP_FROM_14, seed);
    }

    @ParameterizedTest
    @MethodSource("through2x")
    @InSuite(value = Suite.STAGED_ROLL, containers = true)
    void oursJoinRealServersAndLaterOnesTakeAllSeats(long seed) throws Exception {
        play(Route.THROUGH_2X, seed);
    }

    @ParameterizedTest
    @MethodSource("upAndBack")
    @InSuite(Suite.EMERGENCY_DOWNGRADE)
    void afterTheWayBackTheOldServersHaveEverything(long seed) throws Exception {
        play(Route.UP_AND_BACK, seed);
    }

    /** Seed 36 keeps all homes. */
    static LongStream from1x() {
        return seeds(36);
    }

    /** All homes are kept. */
    static LongStream from14() {
        return seeds(49);
    }

    /** By seed 5, members replace all Nacos servers. */
    static LongStream through2x() {
        return seeds(5);
    }

    static LongStream upAndBack() {
        return seeds(1);
    }

    private static LongStream seeds(long... usual) {
        String given = System.getProperty("catamaran.it.seed");
        return given == null ? LongStream.of(usual) : LongStream.of(Long.parseLong(given));
    }

    private void play(Route route, long seed) throws Exception {

        RollRun.play(RollPlanner.draw(route, seed), folder);
    }
}
