package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunResultTest {
    @Test
    void aLineHasTheColumnsOfTheDataFile() throws IOException {
        RunResult result = new RunResult();
        result.measured(0, 90_000);
        result.plainOutage(18.24);
        String header = Files.readAllLines(Supplies.root().resolve("docs/results.csv")).get(0);

        assertThat(
                        result.line(
                                        Scenario.parse(
                                                "a,docker,rolling,forward,2.2.3,2.5.5,3.2.4,"),
                                        "c0ffee",
                                        "passed",
                                        true,
                                        new Figures(List.of()))
                                .split(",", -1))
                .hasSameSizeAs(header.split(",", -1))
                .startsWith("a", "c0ffee", "passed", "c1")
                .endsWith("18.2", "1.5", "2.2.3 to 3.2.4", "0.0", "0.0");
    }

    @Test
    void aRunErasesNoEarlierRun(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("results.csv"), List.of("id,x", "a,1", "ab,2"));

        RunResult.save(file, "a,3");

        assertThat(Files.readAllLines(file)).containsExactly("id,x", "a,1", "ab,2", "a,3");
    }
}
