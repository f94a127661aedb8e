package dev.catamaran.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters by seed. Run more with {@code -Dcatamaran.sim.seeds=20000}, from another one with {@code
 * -Dcatamaran.sim.from=SEED}. A run that fails leaves its story in {@code target/sim}.
 */
@Tag("slow")
class SimulatedServerTest {

    /** The full profile plays each range of seeds whole, other builds its first tenth. */
    private static final int DIVISOR = Boolean.getBoolean("catamaran.full") ? 1 : 10;

    @BeforeAll
    static void quiet() {
        Quiet.on();
    }

    @AfterAll
    static void loud() {
        Quiet.off();
    }

    @Test
    void switchesUpAndDownWhileClientsWrite() throws Exception {
        playAll(200, false);
    }

    @Test
    void losesNothingWhateverGoesWrong() throws Exception {
        playAll(2_000, true);
    }

    private static void playAll(int range, boolean troubled) throws Exception {
        long from = Long.getLong("catamaran.sim.from", 1);
        long seeds = Long.getLong("catamaran.sim.seeds", range / DIVISOR);
        long acknowledged = 0;
        long switches = 0;
        // a run is one thread's, and the machine has several
        ExecutorService cores =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            List<Future<Simulation.Result>> runs =
                    LongStream.range(from, from + seeds)
                            .mapToObj(seed -> cores.submit(() -> play(seed, troubled)))
                            .toList();
            for (Future<Simulation.Result> run : runs) {
                acknowledged += run.get().acknowledged();
                switches += run.get().switches();
            }
        } finally {
            cores.shutdownNow();
        }
        assertThat(acknowledged).as("acknowledged writes").isGreaterThan(20 * seeds);
        assertThat(switches).as("switches").isGreaterThanOrEqualTo(seeds);
    }

    private static Simulation.Result play(long seed, boolean troubled) throws IOException {
        Simulation.Plan plan = new Simulation.Plan(seed, troubled, Planted.NOTHING);
        Simulation.Result result = Simulation.run(plan, false);
        if (!result.wrong().isEmpty()) {
            throw new AssertionError(story(plan));
        }
        return result;
    }

    /** Plays it again and writes down what happened. */
    private static String story(Simulation.Plan plan) throws IOException {
        Simulation.Result again = Simulation.run(plan, true);
        Path file =
                Files.createDirectories(Path.of("target/sim"))
                        .resolve("server-" + plan.seed() + "-" + plan.planted() + ".txt");
        Files.write(file, again.trace());
        return plan
                + " went wrong; what happened stands in "
                + file.toAbsolutePath()
                + "\n"
                + String.join("\n", again.wrong());
    }
}
