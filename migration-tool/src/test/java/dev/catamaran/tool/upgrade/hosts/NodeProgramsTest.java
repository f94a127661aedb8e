package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A run without a check finds the programs on the nodes as an earlier command has left them. */
@Tag("full")
@ResourceLock("HostNames")
class NodeProgramsTest {

    private final Properties systemProperties = (Properties) System.getProperties().clone();

    @TempDir Path folder;
    private ScenarioRun run;

    /** Returns the driver's folder on the first node. */
    private Path install(Strategy strategy) throws Exception {
        StandInReleases.unpackCatamaran(Files.createDirectory(folder.resolve("catamaran")))
                .forEach(System::setProperty);
        run =
                new ScenarioRun(
                        new Scenario(
                                "hosts-in-place",
                                strategy,
                                Direction.FORWARD,
                                "2.2.3",
                                "2.5.2",
                                Set.of()),
                        folder);
        SimulatedHosts hosts = new SimulatedHosts(run);
        run.install(hosts);
        return hosts.at("127.0.0.1:8848").home.resolveSibling("upgrade");
    }

    @AfterEach
    void close() throws Exception {
        System.setProperties(systemProperties);
        run.close();
    }

    @Test
    void aResumedJobReplacesTheCatamaranOfAnEarlierRelease() throws Exception {
        Path stamp = install(Strategy.ROLLING).resolve("catamaran/.catamaran-stamp");
        run.requirePause();
        String own = Files.readString(stamp);
        Files.writeString(stamp, "earlier\n");

        run.requireUpgrade();

        assertThat(stamp).hasContent(own);
    }

    @Test
    void aRollbackAfterACleanupCopiesTheProgramsAgain() throws Exception {
        Path dir = install(Strategy.SINGLE);
        run.requireUpgrade();
        HomeCopy.remove(dir.resolve("catamaran"));
        HomeCopy.remove(dir.resolve("nacos1"));
        Files.delete(dir.resolve("settings.json"));

        Result result = run.tryRollback();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(result.progress().spec().from()).isEqualTo("2.2.3");
        assertThat(dir.resolve("catamaran/bin/catamaran")).isExecutable();
    }
}
