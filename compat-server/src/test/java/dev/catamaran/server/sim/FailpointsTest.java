package dev.catamaran.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.time.Failpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Members die at every place at which the mirror, the fence or the switch saves or sends something,
 * the first time somebody comes there and later ones, and nothing that was acknowledged is lost.
 */
class FailpointsTest {

    /** The seeds take turns to end a member at its 1st, 2nd, 4th ... 32nd crossing of a point. */
    private static final int CROSSINGS = 6;

    /** Deaths at each point. */
    private static final int DEATHS = Boolean.getBoolean("catamaran.full") ? CROSSINGS : 1;

    /** Enough to come so often to the rarest of them. */
    private static final int SEEDS = 60;

    @TempDir Path folder;

    @BeforeAll
    static void quiet() {
        Quiet.on();
    }

    @AfterAll
    static void loud() {
        Quiet.off();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aMemberThatDiesHereLosesNothing(Failpoint point) {
        int died = 0;
        for (long seed = 1; seed <= SEEDS && died < DEATHS; seed++) {
            int crossing = 1 << (seed - 1) % CROSSINGS;
            Path homes = folder.resolve(Long.toString(seed));
            Deaths deaths = Deaths.at(point, crossing, homes);
            Simulation.Plan plan =
                    new Simulation.Plan(seed, seed % 2 == 0, Planted.NOTHING, deaths);
            List<String> wrong = Simulation.run(plan, false).wrong();
            assertThat(wrong).as("seed %d, crossing %d of %s", seed, crossing, point).isEmpty();
            died += deaths.struck() ? 1 : 0;
        }
        assertThat(died).as("deaths at " + point).isEqualTo(DEATHS);
    }

    @Test
    void allAreDescribed() {
        assertThat(Failpoint.values())
                .hasSizeGreaterThanOrEqualTo(45)
                .allSatisfy(point -> assertThat(point.when()).isNotBlank());
    }
}
