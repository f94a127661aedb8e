package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The steps of every procedure, each with the commands that it runs on a simulated cluster, are
 * kept in text files. Run this test with {@code -Dplans.update=true} to write them.
 */
class ProcedureStepsTest {

    private static final Pattern RECORDED =
            Pattern.compile("\\[\\d+/\\d+] .*|  [a-z0-9-]+ [\\d.]+:\\d+");

    @ParameterizedTest
    @EnumSource
    void theStepsAreThoseOfTheFile(SimulatedJob job) throws IOException {
        Simulation run = job.prepare();
        run.output.clear();
        Driver.Result result = job.run(run);
        String steps =
                run.output.stream()
                        .filter(RECORDED.asMatchPredicate())
                        .collect(Collectors.joining("\n", "", "\n"));

        Path file = Path.of("src/test/resources/procedure-steps", job.key() + ".txt");
        if (Boolean.getBoolean("plans.update")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, steps);
        }
        assertThat(result.progress().current()).as(result.message()).isEmpty();
        assertThat(steps).isEqualTo(Files.readString(file));
    }
}
