package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The offline strategy on simulated servers, whose clients write until the last moment. */
class OfflineTest {

    static Simulation cluster(long seed, int servers, String release) {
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

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848"})
    void aServerThatHasStartedAloneWakesItsPeers(String node) {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.swaps.nodeThatStartsAlone = node;

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", node);
    }

    @ParameterizedTest
    @CsvSource({"1, UPGRADED, 2.5.1", "2, UPGRADED, 2.5.1", "3, UNDONE, 1.4.2"})
    void aServerOnDerbyThatEndsDuringItsStartIsStartedAgainTwice(
            int badStarts, Outcome outcome, String release) {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.swaps.nodeThatFindsNoLeader = "10.0.0.3:8848";
        run.cluster.swaps.badStarts = badStarts;

        assertEnds(run, run.upgrade(), outcome, release, "the upgrade");
    }

    @Test
    void aRestartOnDerbyStartsAServerAgainThatEndsDuringItsStart() {
        Simulation run = SwapTest.cluster(1, "2.5.1", "2.5.1");
        run.cluster.swaps.nodeThatFindsNoLeader = "10.0.0.2:8848";
        run.cluster.swaps.badStarts = 1;

        assertEnds(run, run.restart(), Outcome.RESTARTED, "2.5.1", "the restart");
    }

    @Test
    void theSummaryTellsAFailedAttemptsOutageFromThePlannedOne() {
        Simulation run = cluster(1, 2, "1.4.2");
        run.cluster.swaps.hangingNode = "10.0.0.2:8848";
        run.upgrade();
        run.cluster.swaps.hangingNode = "";

        assertThat(ClientImpactTest.summary(run, run.upgrade()))
                .containsPattern(
                        "for \\d\\d? s, during the planned restart, and for \\d{3} s in an"
                                + " attempt");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void contentThatTheConversionLosesFailsTheStep(boolean hasFilter) {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.restarts.hasFilter = hasFilter;
        run.cluster.swaps.nodeThatMissesElection = "10.0.0.1:8848";
        run.cluster.swaps.conversion =
                () -> run.cluster.content.items.remove(SimulatedContent.CONFIG);

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(hasFilter ? Outcome.UNDONE : Outcome.FAILED);
        assertThat(result.message()).contains("quiet.yaml", "is missing");
    }

    @ParameterizedTest
    @ValueSource(longs = {20_000, 70_000})
    void everyServerServesItsConfigsAfterTheLeaderHasMoved(long dumpMs) {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.swaps.nodeThatMissesElection = "10.0.0.2:8848";
        run.cluster.swaps.dumpMs = dumpMs;

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the upgrade");
        assertThat(run.cluster.content.withoutFiles).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noWriteComesBetweenTheExportAndTheStopOfNacos132(boolean hasFilter) {
        Simulation run = cluster(1, 3, "1.3.2");
        run.cluster.hook =
                what -> {
                    if (run.cluster.machines.get(0).version.equals("1.3.2")
                            && what.equals("pause")) {
                        run.cluster.clientWrites();
                    }
                };
        run.cluster.restarts.hasFilter = hasFilter;

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the upgrade");
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000, 90_000})
    void aRestartOnDerbyWakesAServerThatMissedTheElection(long dumpMs) {
        Simulation run = SwapTest.cluster(1, "2.5.1", "2.5.1");
        run.cluster.swaps.nodeThatMissesElection = "10.0.0.2:8848";
        run.cluster.swaps.dumpMs = dumpMs;

        assertEnds(run, run.restart(), Outcome.RESTARTED, "2.5.1", "the restart");
        assertThat(run.cluster.content.withoutFiles).isEmpty();
    }

    @Test
    void anUndoLosesNoWriteOfAnApplicationBesideTheDriver() {
        Simulation run = cluster(1, 3, "1.4.2");
        // the last server starts first, so the two others form a majority
        run.cluster.swaps.hangingNode = "10.0.0.2:8848";

        assertEnds(run, run.upgrade(), Outcome.UNDONE, "1.4.2", "the undo");
    }

    @Test
    void aTargetThatServedAfterAKillIsNotUndoneEvenIfItHasEndedSince() {
        Simulation run = cluster(1, 3, "1.4.2");
        run.cluster.dropsCalls = false;
        assertThat(
                        run.isKilledWhen(
                                () ->
                                        run.cluster.commands.stream()
                                                        .filter(one -> one.startsWith("start-new"))
                                                        .count()
                                                == 3,
                                run::upgrade))
                .isTrue();
        for (int minute = 0; minute < 60; minute++) {
            run.cluster.advance(60_000);
        }
        run.cluster.machines.forEach(run.cluster::stop);
        run.cluster.swaps.hangingNode = "10.0.0.3:8848";

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("clients could reach the new servers");
        assertEnds(run, run.rollback(), Outcome.ROLLED_BACK, "1.4.2", "the rollback");
    }

    @Test
    void aFilterThatHasLapsedForAWhilePreventsTheUndo() {
        Simulation run = cluster(1, 3, "1.4.2");
        SimulatedCluster cluster = run.cluster;
        cluster.dropsCalls = false;
        cluster.swaps.nodeThatMissesElection = "10.0.0.1:8848";
        AtomicLong lapseEndsMs = new AtomicLong();
        cluster.hook =
                what -> {
                    boolean allServe =
                            cluster.machines.stream()
                                    .allMatch(
                                            one ->
                                                    one.version.equals("2.5.1")
                                                            && cluster.answers(one));
                    if (allServe && lapseEndsMs.get() == 0) {
                        // as when the driver's machine is suspended
                        lapseEndsMs.set(cluster.nowMs() + 100_000);
                        cluster.advance(100_000);
                        cluster.content.items.remove(SimulatedContent.CONFIG);
                    }
                };

        Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("clients could reach the new servers");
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
