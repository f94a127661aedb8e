package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioContract;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios of one layout on {@link SimulatedHosts}. */
abstract class HostsScenarios extends ScenarioContract {

    private final Properties systemProperties = (Properties) System.getProperties().clone();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

    @BeforeEach
    void installCatamaran(@TempDir Path folder) throws IOException {
        StandInReleases.unpackCatamaran(folder).forEach(System::setProperty);
    }

    @AfterEach
    void restore() {
        threads.shutdownNow();
        System.setProperties(systemProperties);
    }

    @Override
    protected Setup create(ScenarioRun run) throws IOException {
        return new SimulatedHosts(run);
    }

    @Override
    protected int sampleSize(Scenario scenario) {
        return scenario.nodes() == 1
                        || (scenario.way() == Strategy.ROLLING
                                && scenario.direction() == Scenario.Direction.ROLLBACK)
                ? 1
                : 0;
    }

    @Override
    protected boolean onlyReads(String call) {
        return call.startsWith("check")
                || call.contains("log-if-ended")
                || call.contains("secret-file")
                || call.contains("copied-java");
    }

    /** Later rows repeat a combination with other releases, which the scripts treat alike. */
    @Override
    protected List<Scenario> rows() throws IOException {
        Set<List<Object>> combinations = new HashSet<>();
        return super.rows().stream()
                .filter(
                        row ->
                                combinations.add(List.of(row.way(), row.direction()))
                                        || !row.options().isEmpty())
                .toList();
    }

    /** A run starts thousands of processes and takes seconds, so the rows run side by side. */
    @Override
    @TestFactory
    protected Stream<DynamicTest> scenarios() throws IOException {
        Set<String> combinations = new HashSet<>();
        return super.scenarios()
                .filter(row -> combinations.add(row.getDisplayName().replaceFirst("-\\d.*", "")))
                .filter(
                        row ->
                                !isQuickRun()
                                        || row.getDisplayName()
                                                .matches(".*-(" + quickRows() + ")-\\d.*"))
                .map(this::start)
                .toList()
                .stream();
    }

    /** A pattern of the strategies and directions of a quick run. The layouts share them out. */
    protected abstract String quickRows();

    private DynamicTest start(DynamicTest row) {
        Future<?> result = threads.submit(() -> Assertions.assertDoesNotThrow(row.getExecutable()));
        return DynamicTest.dynamicTest(row.getDisplayName(), result::get);
    }
}
