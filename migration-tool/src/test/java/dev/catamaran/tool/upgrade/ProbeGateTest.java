package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.task.Options;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that answers the driver, while its platform's probe fails. */
class ProbeGateTest {
    private record Probed(SimulatedCluster cluster, long passesAtMs, Duration delay)
            implements Platform, PlatformInspector {

        @Override
        public void run(CommandName name, String address, Step step)
                throws StepFailedException, InterruptedException {
            cluster.run(name, address, step);
        }

        @Override
        public TrafficControl traffic() {
            return cluster.traffic();
        }

        @Override
        public List<String> probeProblems(String address) {
            boolean open = cluster.restarts.access(address) == TrafficControl.Access.EVERYONE;
            return open && cluster.nowMs() >= passesAtMs ? List.of() : List.of("not Ready");
        }

        @Override
        public Duration probeDelay(String address) {
            return delay;
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0, FAILED", "false, 0, UNDONE", "true, 30, UPGRADED", "false, 30, UPGRADED"})
    void aProbeMustPassWithinItsInitialDelayAndTheStartLimit(
            boolean single, int delayMinutes, Driver.Outcome expected) throws Exception {
        Simulation run = single ? SwapTest.single(1) : SwapTest.cluster(1, "2.3.2", "2.5.1");
        run.undoesHarm = true;
        Observer observer = run.observer();
        JobProgress plan =
                new Admission(observer, run.cluster, Optional.empty(), Optional.empty(), Set.of())
                        .begin(JobSpec.Purpose.UPGRADE)
                        .orElseThrow();
        Platform platform =
                new Probed(
                        run.cluster,
                        run.cluster.nowMs() + 30 * 60_000,
                        Duration.ofMinutes(delayMinutes));
        Options options =
                new Options(
                        Optional.empty(),
                        false,
                        false,
                        preview -> true,
                        "anna",
                        "host",
                        Set.of(),
                        step -> true,
                        false);

        Driver.Result result =
                new Driver(observer, run.cluster, Holds.OF_DRIVER, platform, run, plan, options)
                        .run();

        assertThat(result.outcome()).as(result.message()).isEqualTo(expected);
        assertThat(result.message().contains("not Ready")).isEqualTo(delayMinutes == 0);
    }
}
