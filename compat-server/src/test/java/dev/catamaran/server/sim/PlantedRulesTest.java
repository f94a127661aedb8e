package dev.catamaran.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules that are broken on purpose are found: a simulation that finds nothing proves nothing. */
@Tag("full")
class PlantedRulesTest {

    /** Enough for the best hidden of them, several times over. */
    private static final int SEEDS = 600;

    @BeforeAll
    static void quiet() {
        Quiet.on();
    }

    @AfterAll
    static void loud() {
        Quiet.off();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void isFoundByASeed(Planted planted) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            List<String> wrong =
                    Simulation.run(new Simulation.Plan(seed, true, planted), false).wrong();
            if (!wrong.isEmpty()) {
                assertThat(wrong.get(0)).isNotBlank();
                return;
            }
        }
        throw new AssertionError(SEEDS + " seeds did not find " + planted);
    }
}
