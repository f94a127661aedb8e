package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The offline strategy on simulated servers, whose clients write until the last moment. */
class OfflineTest {

    private static Simulation cluster(long seed, int servers, String release) {
        Simulation run = new Simulation(new SimulatedCluster(seed, servers), "anna");
        run.cluster.swaps.begin(release, "2.5.1");
        run.cluster.swaps.offline = true;
        run.cluster.mayStopAll = true;
        run.undoesHarm = true;
        return run;
    }

    @ParameterizedTest
    @CsvSource({"2, 1.4.0", "3, 2.0.1"})
    void anUpgradeEndsAfterAKillAtAnyChange(int servers, String release) {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = cluster(change, servers, release);
            List<Result> results = new ArrayList<>();

            killed = run.isKilledAt(change, () -> results.add(run.upgrade()));
            if (killed && run.progress() != null && run.progress().current().isEmpty()) {
                continue;
            }
            Result result = killed ? run.upgrade() : results.get(0);

            assertEnds(run, result, Outcome.UPGRADED, "2.5.1", "change " + change);
        }
    }

    @Test
    void aRollbackKeepsTheLaterWritesAfterAKillAtAnyChange() {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = cluster(change, 3, "1.4.2");
            run.upgrade();
            run.cluster.clientWrites();
            List<Result> results = new ArrayList<>();

            killed = run.isKilledAt(change, () -> results.add(run.rollback()));
            Result result = killed ? run.rollback() : results.get(0);

            assertEnds(run, result, Outcome.ROLLED_BACK, "1.4.2", "change " + change);
        }
    }

    @Test
    void aRollbackKeepsTheOfflineFlagAfterAKillAtAnyChangeOfTheUpgrade() {
        boolean killed = true;
        for (int change = 0; killed; change++) {
            Simulation run = cluster(0, 2, "1.4.2");
            run.cluster.dropsCalls = false;

            killed = run.isKilledAt(change, run::upgrade);
            Result result = run.rollback();

            if (result.outcome() != Outcome.REFUSED) {
                assertEnds(run, result, Outcome.ROLLED_BACK, "1.4.2", "change " + change);
            }
            assertThat(run.cluster.restarts.offline).as("change %d", change).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1:8848", "10.0.0.2:8848"})
    void aTargetThatFailsOnOneServerIsUndoneEverywhere(String node) {
        Simulation run = cluster(1, 2, "1.4.2");
        run.cluster.swaps.hangingNode = node;

        Result result = run.upgrade();

        assertEnds(run, result, Outcome.UNDONE, "1.4.2", "the undo");
        assertThat(result.message()).contains(node, "untouched data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848"})
    void aServerOnDerbyThatMissedTheElectionGetsAnotherOne(String node) {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.swaps.nodeThatMissesElection = node;

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", node);
    }

    @Test
    void theSummaryTellsAFailedAttemptsOutageFromThePlannedOne() {
        Simulation run = cluster(1, 2, "1.4.2");
        run.cluster.swaps.hangingNode = "10.0.0.2:8848";
        run.upgrade();
        run.cluster.swaps.hangingNode = "";

        assertThat(ClientImpactTest.summary(run, run.upgrade()))
                .containsPattern(
                        "for \\d\\d? s, during the planned restart, and for \\d{3} s in a failed");
    }

    @Test
    void aTargetThatClientsCouldReachIsNotUndoneButRolledBack() {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.restarts.hasFilter = false;
        run.cluster.swaps.hangingNode = "10.0.0.2:8848";

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("clients could reach the new servers");
        assertEnds(run, run.rollback(), Outcome.ROLLED_BACK, "1.4.2", "the rollback");
    }
}
