package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.Software;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single server under clients that write at every moment. */
class SingleServerTest {

    private final Set<InstanceKey> written = new HashSet<>();

    private Simulation upgraded(long seed) {
        Simulation run = SwapTest.single(seed);
        run.upgrade();
        written.clear();
        return run;
    }

    /** Connections that were open before the fence write until the stop. */
    private void writeAtEveryMoment(Simulation run) {
        run.cluster.hook =
                run.cluster.hook.andThen(
                        what -> {
                            run.cluster.clientWrites();
                            written.addAll(instancesOf(run));
                        });
    }

    private static List<InstanceKey> instancesOf(Simulation run) {
        return run.cluster.acknowledged.entries().values().stream()
                .flatMap(entry -> entry.instances().keySet().stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackLosesNoWriteAfterAKillAtAnyChange(boolean hasFilter) {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = upgraded(change);
            run.cluster.restarts.hasFilter = hasFilter;
            List<Driver.Result> results = new ArrayList<>();
            Runnable rollback =
                    () -> {
                        writeAtEveryMoment(run);
                        results.add(run.rollback());
                    };
            killed = run.isKilledAt(change, rollback);
            if (killed) {
                rollback.run();
            }

            assertEnds(run, results.get(0), Outcome.ROLLED_BACK, "1.4.2", "change " + change);
            assertThat(results.get(0).progress().differences()).isEmpty();
            assertThat(new HashSet<>(instancesOf(run)))
                    .as("change %d", change)
                    .containsAll(written);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackKeepsTheOfflineFlagAfterAKillAtAnyChangeOfTheUpgrade(boolean hasFilter) {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = SwapTest.single(0);
            run.cluster.dropsCalls = false;
            run.cluster.restarts.hasFilter = hasFilter;

            killed = run.isKilledAt(change, run::upgrade);
            Driver.Result result = run.rollback();

            if (result.outcome() != Outcome.REFUSED) {
                assertEnds(run, result, Outcome.ROLLED_BACK, "1.4.2", "change " + change);
            }
            assertThat(run.cluster.restarts.offline).as("change %d", change).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackHasNacos14LoadTheServicesThatItsStartHasSkipped(boolean areListed) {
        Simulation run = upgraded(1);
        run.cluster.swaps.listsUnloaded = areListed;
        run.cluster.swaps.returnsUnloaded = true;

        Driver.Result result = run.rollback();

        assertEnds(run, result, Outcome.ROLLED_BACK, "1.4.2", "the rollback");
        assertThat(result.progress().differences()).isEmpty();
        assertThat(run.cluster.swaps.unloaded).isEmpty();
    }

    @Test
    void aResumedRunStartsATargetThatHasEndedBeforeItsFirstAnswer() {
        Simulation run = SwapTest.single(1);
        run.cluster.seesProcesses = true;
        run.cluster.dropsCalls = false;
        String node = run.cluster.leader.address;
        assertThat(
                        run.isKilledWhen(
                                () ->
                                        run.progress() != null
                                                && run.progress()
                                                        .hasRun(CommandName.START_NEW, node),
                                run::upgrade))
                .isTrue();
        assertThat(run.progress().has(Mark.ANSWERED)).isFalse();
        run.cluster.leader.process = Software.NONE;

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the resumed run");
    }

    @Test
    void anUndoHasNacos14LoadTheServicesThatItsStartHasSkipped() {
        Simulation run = SwapTest.single(1);
        run.undoesHarm = true;
        run.cluster.swaps.hangingRelease = "2.5.1";
        run.cluster.swaps.returnsUnloaded = true;

        Driver.Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UNDONE);
        assertThat(result.progress().differences()).isEmpty();
        assertThat(run.cluster.swaps.unloaded).isEmpty();
    }

    @Test
    void aTargetThatHasCrashedBeforeItsGateReturnsItsWrites() {
        Simulation run = SwapTest.single(1);
        SimulatedCluster cluster = run.cluster;
        cluster.hook =
                what -> {
                    if (cluster.leader.version.equals("2.5.1") && cluster.answers(cluster.leader)) {
                        cluster.clientWrites();
                        written.addAll(instancesOf(run));
                        cluster.leader.process = Software.NONE;
                    }
                };
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);

        assertEnds(run, run.rollback(), Outcome.ROLLED_BACK, "1.4.2", "the rollback");
        assertThat(instancesOf(run)).containsAll(written);
    }

    @Test
    void recordsThatTheFilesDidNotReturnAreWrittenAndNamed() {
        Simulation run = upgraded(1);
        run.cluster.clientWrites();
        List<InstanceKey> before = instancesOf(run);
        run.cluster.swaps.filesHoldRecords = false;

        Driver.Result result = run.rollback();

        assertEnds(run, result, Outcome.ROLLED_BACK, "1.4.2", "the rollback");
        assertThat(instancesOf(run)).containsAll(before);
        assertThat(result.progress().differences())
                .singleElement()
                .asString()
                .contains("could not return through the files");
    }

    @Test
    void theEphemeralInstancesOutlastAKillAtAnyChange() {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = SwapTest.single(0);
            run.cluster.dropsCalls = false;
            run.cluster.restarts.losesInstancesAtAStop = true;

            killed = run.isKilledAt(change, run::upgrade);
            if (killed) {
                run.upgrade();
            }

            assertThat(run.cluster.restarts.hasInstances).as("change %d", change).isTrue();
        }
    }
}
