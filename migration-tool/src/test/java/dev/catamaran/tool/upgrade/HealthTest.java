package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing probes an instance whose checker is NONE, so a wrong health would stay for good. */
class HealthTest {

    private static Simulation withUnchecked(Simulation run) {
        run.cluster.dropsCalls = false;
        run.undoesHarm = true;
        run.cluster.registerUnchecked();
        return run;
    }

    private static Simulation probingAtStart(int servers) {
        Simulation run =
                withUnchecked(
                        servers == 1
                                ? SwapTest.single(1)
                                : OfflineTest.cluster(1, servers, "1.4.2"));
        run.cluster.probesAtStart = true;
        return run;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void healthSurvivesAnOutageAndItsRollback(int servers) {
        Simulation run = probingAtStart(servers);

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();

        assertThat(run.rollback().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aProbeWhoseResultArrivesAfterTheOutageIsTakenBack(int servers) {
        Simulation run = probingAtStart(servers);
        run.cluster.hook =
                what -> {
                    if (run.output.get(run.output.size() - 1).contains("settling for")
                            && what.equals("pause")) {
                        run.cluster.setUncheckedHealth(false);
                        run.cluster.hook = any -> {};
                    }
                };

        Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();
    }

    @Test
    void aServerThatRefusesToSetTheHealthDoesNotProlongTheOutage() {
        Simulation run = probingAtStart(1);
        run.upgrade();
        run.cluster.restarts.refusesHealth = true;

        Result result = run.rollback();

        assertThat(run.output).anyMatch(line -> line.contains("refuses to set the health"));
        assertThat(ClientImpactTest.summary(run, result))
                .containsPattern("no server answered for \\d\\d? s");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void healthSurvivesAnUndo(int servers) {
        Simulation run = probingAtStart(servers);
        run.cluster.swaps.hangingRelease = "2.5.1";
        run.cluster.swaps.hangingNode = "10.0.0.3:8848";

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UNDONE);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theProbeOfAServerThatStartsBesideOthersIsTakenBack(boolean staged) {
        Simulation run =
                withUnchecked(staged ? new Simulation(1) : SwapTest.cluster(1, "2.2.3", "2.5.1"));
        run.cluster.probesAtStart = true;

        Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();
    }

    @Test
    void aChangeDuringARollsRestartThatNoProbeMadeIsNotTakenBack() {
        Simulation run = withUnchecked(SwapTest.cluster(1, "2.2.3", "2.5.1"));
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after before-node")) {
                        run.cluster.setUncheckedHealth(false);
                    }
                };

        assertThat(run.upgrade().message()).contains("was healthy, and is now unhealthy");
        assertThat(run.cluster.isUncheckedHealthy()).isFalse();
    }

    @Test
    void aChangeJustBeforeTheOutageIsKept() {
        Simulation run = withUnchecked(SwapTest.single(1));
        run.cluster.hook =
                what -> {
                    if (what.startsWith("after before-node")) {
                        run.cluster.setUncheckedHealth(false);
                    }
                };

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.cluster.isUncheckedHealthy()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "offline", "rolling", "staged"})
    void aChangeThatNothingExplainsFailsTheGateAndCanBeRestored(String strategy) {
        Simulation run =
                withUnchecked(
                        switch (strategy) {
                            case "single" -> SwapTest.single(1);
                            case "offline" -> OfflineTest.cluster(1, 3, "1.4.2");
                            case "rolling" -> SwapTest.cluster(1, "2.2.3", "2.5.1");
                            default -> new Simulation(1);
                        });
        run.cluster.hook =
                what -> {
                    if (run.output.get(run.output.size() - 1).contains("settling for")) {
                        run.cluster.setUncheckedHealth(false);
                    }
                };

        Result stopped = run.upgrade();

        assertThat(stopped.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(stopped.message())
                .contains(
                        SimulatedCluster.UNCHECKED + " was healthy, and is now unhealthy",
                        "--restore-edits");

        run.cluster.hook = what -> {};
        run.restoreEdits = true;
        Result resumed = run.upgrade();
        assertThat(resumed.outcome()).as(resumed.message()).isEqualTo(Outcome.UPGRADED);
        assertThat(run.cluster.isUncheckedHealthy()).isTrue();
    }

    @Test
    void aRecordThatTheConversionChangesFailsTheStep() {
        Simulation run = withUnchecked(OfflineTest.cluster(1, 3, "1.4.2"));
        InstanceRecord changed =
                InstanceRecord.persistent(SimulatedCluster.UNCHECKED, 7, true, new TreeMap<>());
        run.cluster.swaps.conversion =
                () -> run.cluster.machines.forEach(one -> one.records = one.records.with(changed));

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.UNDONE);
        assertThat(result.message()).contains("differs in weight");
    }
}
