package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.procedure.Upgrade;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver on simulated clusters: killed at every change, and with each fault planted. */
class DriverTest {

    private static final boolean FULL = Boolean.getBoolean("catamaran.full");
    private static final int SEEDS = FULL ? 8 : 1;

    /** Outside the full gear, the driver is killed at every fifth change. */
    private static final int STRIDE = FULL ? 1 : 11;

    private final Simulation run = new Simulation(1);
    private final SimulatedCluster cluster = run.cluster;

    @Test
    void takesTheStepsInOrder() {
        Result result = run.upgrade();

        run.assertEndsOn(Software.NACOS_2, result, "one run");
        assertThat(
                        String.join(
                                " ",
                                result.progress().done().stream().map(StepResult::step).toList()))
                .isEqualTo(
                        "preflight backup schema companion catamaran-1 catamaran-2 catamaran-3"
                                + " mirroring jraft soak finalized nacos2-1 nacos2-2 nacos2-3"
                                + " stop-companion compare");
        assertThat(cluster.commands).doesNotHaveDuplicates();
    }

    @Test
    void resumesAfterAKillAtAnyChange() {
        for (long seed = 0; seed < SEEDS; seed++) {
            int change = 0;
            for (Simulation killed = new Simulation(seed);
                    killed.isKilledAt(change, killed::upgrade);
                    killed = new Simulation(seed)) {
                change += STRIDE;
                killed.cluster.advance(change % 3 * 20_000L);
                killed.assertEndsOn(Software.NACOS_2, killed.upgrade(), seed + " at " + change);
            }
            assertThat(change).isGreaterThan(150);
        }
    }

    @Test
    void waitsForNoEarlierStartOfAServerThatIsKnownToBeStopped() {
        cluster.seesProcesses = true;
        cluster.hook =
                what -> {
                    if (what.startsWith("before start-catamaran")) {
                        throw new Simulation.Killed(what);
                    }
                };
        assertThatThrownBy(run::upgrade).isInstanceOf(Simulation.Killed.class);
        cluster.endWatcher();
        cluster.hook = what -> {};
        long killedMs = cluster.nowMs();

        pauseAfter(run, "catamaran-1");

        // less than timeouts.start, for which an earlier start is waited for
        assertThat(cluster.nowMs() - killedMs).isLessThan(300_000);
    }

    @Test
    void arrivesThoughKilledAgainAndAgain() {
        for (long seed = 0; seed < SEEDS * 4L; seed++) {
            Simulation killed = new Simulation(seed);
            killed.cluster.seesProcesses = seed % 2 == 0;
            Random random = new Random(seed);
            Result[] last = new Result[1];
            int kills = 0;
            // a resumed restart journals up to 30 actions before it gets further than the last run
            while (killed.isKilledAt(random.nextInt(60), () -> last[0] = killed.upgrade())) {
                assertThat(++kills).as("kills without an end").isLessThan(500);
                killed.cluster.advance(random.nextInt(30_000));
            }
            killed.assertEndsOn(Software.NACOS_2, last[0], "seed " + seed);
        }
    }

    @Test
    void rollsBackFromAKillAtAnyChangeBeforeFinalized() {
        for (long seed = 0; seed < SEEDS; seed++) {
            for (int change = 0; ; change += STRIDE) {
                Simulation killed = new Simulation(seed);
                assertThat(killed.isKilledAt(change, killed::upgrade)).isTrue();
                killed.cluster.advance(2_000 + change % 2 * 60_000L);
                if (killed.cluster.phase == Phase.FINALIZED) {
                    assertThat(killed.rollback().message()).contains("FINALIZED");
                    killed.assertEndsOn(Software.NACOS_2, killed.upgrade(), "too late");
                    break;
                }
                killed.assertEndsOn(Software.NACOS_1, killed.rollback(), seed + " at " + change);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"catamaran-2", "jraft"})
    void resumesARollbackAfterAKillAtAnyChange(String from) {
        for (long seed = 0; seed < SEEDS; seed++) {
            boolean wasKilled = true;
            for (int change = 0; wasKilled; change += STRIDE) {
                Simulation killed = new Simulation(seed);
                killed.until = Optional.of(from);
                killed.upgrade();
                killed.until = Optional.empty();
                wasKilled = killed.isKilledAt(change, killed::rollback);
                if (wasKilled) {
                    assertThat(killed.upgrade().message()).contains("rollback");
                    killed.cluster.advance(change % 3 * 20_000L);
                    killed.assertEndsOn(
                            Software.NACOS_1, killed.rollback(), seed + " at " + change);
                }
            }
        }
    }

    @Test
    void aJobOfAReleaseThatTookNoFingerprintGoesOn() {
        pauseAfter(run, "catamaran-1");
        run.files.remove(Saved.FINGERPRINT);

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "resumed");
    }

    @Test
    void upgradesAgainAfterARollback() {
        run.confirms = false;
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UNCONFIRMED);
        assertThat(cluster.phase).isEqualTo(Phase.JRAFT);
        run.assertEndsOn(Software.NACOS_1, run.rollback(), "back");

        run.confirms = true;
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "again");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNodeThatDoesNotComeBackStopsTheRunAndGoesEitherWay(int number) {
        for (boolean back : List.of(false, true)) {
            Simulation stuck = new Simulation(number * 4L);
            pauseAfter(stuck, number == 1 ? "companion" : "catamaran-" + (number - 1));
            stuck.cluster.machines.forEach(machine -> machine.hangsAtStart = true);

            assertStopsAt(stuck, "catamaran-" + number, "did not come back");

            stuck.cluster.machines.forEach(machine -> machine.hangsAtStart = false);
            stuck.assertEndsOn(
                    back ? Software.NACOS_1 : Software.NACOS_2,
                    back ? stuck.rollback() : stuck.upgrade(),
                    "back: " + back);
        }
    }

    @Test
    void theRestoreReportsItsOutageAsFailedWrites() {
        pauseAfter(run, "jraft");

        assertThat(run.rollback().progress().done())
                .filteredOn(done -> done.step().equals("restore"))
                .singleElement()
                .extracting(JobProgress.StepResult::summary)
                .asString()
                .contains("persistent writes waited or failed for about")
                .contains("config publishes waited or failed for about");
    }

    @Test
    void rollsBackFromJraftWithAMemberDown() {
        pauseAfter(run, "jraft");
        cluster.leader.process = Software.NONE;
        cluster.advance(60_000);

        run.assertEndsOn(Software.NACOS_1, run.rollback(), "one down");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup-database", "schema", "start-companion", "stop-nacos1", "backup-home",
                "start-catamaran", "stop-catamaran", "prepare-nacos2", "start-nacos2",
                        "stop-companion"
            })
    void aFailedCommandStopsTheRunUntilItIsRepaired(String command) {
        cluster.failing.add(command);

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains(command, "exit code 1");
        assertThat(cluster.machines).allMatch(machine -> machine.checks);
        cluster.failing.clear();
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), command);
    }

    @Test
    void aMemberWithOtherRecordsFailsTheGate() {
        atFirstMember(member -> member.stopsReplicating = true);
        assertStopsAt(run, "catamaran-1", "orders");
    }

    @Test
    void aMemberThatLacksAnEphemeralInstanceFailsTheGate() {
        atFirstMember(member -> member.hidden = Set.of("app-7"));
        run.acceptMissing = true;
        assertStopsAt(run, "catamaran-1", "app-7");
        assertStopsAt(run, "catamaran-1", "app-7");
    }

    @Test
    void aMemberThatShowsNoCanaryFailsTheGate() {
        atFirstMember(member -> member.blindToCanaries = true);
        assertStopsAt(run, "catamaran-1", "does not show config-canary-1");
    }

    @Test
    void aRollbackStoresTheServiceOfACanaryThatWasCreatedWithoutALeader() {
        pauseAfter(run, "jraft");
        cluster.unstored.add(new Canary(Canary.Kind.PERSISTENT, 1, false));

        run.assertEndsOn(Software.NACOS_1, run.rollback(), "rolled back");
        assertThat(cluster.unstored).isEmpty();
    }

    @Test
    void theLockIsTakenAlthoughNacosFailedToStoreItsService() {
        cluster.unstored.add(Canary.LOCK);

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(cluster.unstored).isEmpty();
    }

    @Test
    void aPersistentInstanceThatAllNodesLostFailsTheGate() {
        atFirstMember(
                member -> {
                    cluster.acknowledged = RegistryTable.EMPTY;
                    cluster.machines.forEach(one -> one.records = RegistryTable.EMPTY);
                    cluster.machines.forEach(one -> one.stopsReplicating = true);
                });
        assertStopsAt(run, "catamaran-1", "persistent instances are missing");
    }

    @Test
    void moreEndedApplicationsThanAllowedNeedTheOperatorsWord() {
        atFirstMember(member -> cluster.ephemeral.removeAll(List.of("app-1", "app-2", "app-3")));
        assertStopsAt(run, "catamaran-1", "3 of 20 ephemeral instances are missing");
        assertStopsAt(run, "catamaran-1", "--accept-missing");

        run.acceptMissing = true;
        cluster.hook =
                what -> {
                    if (what.equals("after order JRAFT")) {
                        cluster.ephemeral.clear();
                    }
                };
        assertStopsAt(run, "jraft", "17 of 17");
    }

    @Test
    void anInstanceThatAnOperatorTakesOfflineIsNotMissing() {
        String key = SimulatedRestarts.EDITED.toString();
        cluster.ephemeral.clear();
        cluster.ephemeral.add(key);
        cluster.restarts.offline = false;
        atFirstMember(
                member -> {
                    cluster.ephemeral.remove(key);
                    cluster.restarts.offline = true;
                });
        pauseAfter(run, "catamaran-1");
    }

    @Test
    void theSoakFindsAFaultThatComesLate() {
        pauseAfter(run, "jraft");
        long breaks = cluster.nowMs() + 30_000;
        cluster.hook = what -> cluster.machines.get(1).blindToCanaries = cluster.nowMs() > breaks;

        assertStopsAt(run, "soak", "does not show");
    }

    @Test
    void aHoldStopsTheRunBeforeItsNextChange() {
        pauseAfter(run, "catamaran-1");
        cluster.hold = Optional.of("freeze");
        int commands = cluster.commands.size();

        assertStopsAt(run, "catamaran-2", "freeze");
        assertThat(cluster.commands).hasSize(commands);
    }

    @Test
    void preflightFindingsKeepTheLastNacosAndBlockFinalized() {
        cluster.preflight = List.of("last-config-server: no companion answers");
        assertStopsAt(run, "catamaran-3", "last-config-server");
        cluster.preflight = List.of("both-kinds-of-instance: orders");
        assertStopsAt(run, "finalized", "both-kinds-of-instance");
        assertThat(cluster.phase).isEqualTo(Phase.JRAFT);
    }

    @Test
    void checksAreRestoredWhenTheJournalBreaks() {
        atFirstMember(member -> run.journalIsBroken = true);

        assertThat(run.upgrade().message()).contains("the journal failed");
        assertThat(cluster.machines).allMatch(machine -> machine.checks);
    }

    @Test
    void anInterruptRestoresTheChecksAndBeginsNoCommand() {
        cluster.hook =
                what -> {
                    if (what.startsWith("after stop-nacos1")) {
                        Thread.currentThread().interrupt();
                    }
                };

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.INTERRUPTED);

        assertThat(cluster.machines).allMatch(machine -> machine.checks);
        assertThat(cluster.commands).last().asString().startsWith("stop-nacos1");
        cluster.hook = what -> {};
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "resumed");
    }

    @Test
    void checksThatTheOperatorTurnedOffStayOff() {
        cluster.operatorTurnsChecksOff(cluster.leader);
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "checks off");
    }

    @Test
    void anUnhealthyOrUnfitClusterIsNotTouched() {
        List<Consumer<Machine>> faults =
                List.of(
                        machine -> machine.process = Software.NONE,
                        machine -> machine.process = Software.NACOS_2,
                        machine -> machine.version = "1.4.0",
                        machine -> machine.version = "1.1.4",
                        machine -> {
                            machine.records = RegistryTable.EMPTY;
                            machine.stopsReplicating = true;
                        });
        for (Consumer<Machine> fault : faults) {
            Simulation unfit = new Simulation(2);
            Machine follower =
                    unfit.cluster.machines.stream()
                            .filter(machine -> machine != unfit.cluster.leader)
                            .findFirst()
                            .orElseThrow();
            fault.accept(follower);

            Result result = unfit.upgrade();

            assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
            assertThat(result.message()).contains(follower.address);
            assertThat(unfit.cluster.changes).isZero();
        }
    }

    @Test
    void aNodeThatCannotBeReadIsNotTakenForAnOldVersion() {
        ClusterState unread =
                new ClusterState(
                        List.of(
                                NodeState.unread(
                                        "a:8848", Software.NACOS_1, "the login was refused")));

        assertThat(Upgrade.of(Strategy.STAGED).obstacles(unread, run.observer().file())).isEmpty();
    }

    @Test
    void aSecondDriverIsRefusedUntilItTakesOver() {
        pauseAfter(run, "catamaran-2");
        Simulation second = new Simulation(cluster, "boris");
        int changes = cluster.changes;

        assertThat(second.upgrade().message()).contains("job anna-1 on host");
        assertThat(second.rollback().message()).contains("job anna-1 on host");
        assertThat(cluster.changes).isEqualTo(changes);

        second.takeOver = true;
        pauseAfter(second, "mirroring");
        assertThat(run.upgrade().message()).contains("job boris-1 on host");
        second.takeOver = false;
        second.assertEndsOn(Software.NACOS_2, second.upgrade(), "taken over");
    }

    @Test
    void removesTheLockUntilNoNodeShowsIt() {
        cluster.undoneUnlocks = 2;

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(cluster.canaries).isEmpty();
    }

    @Test
    void ofTwoDriversThatBeginTogetherTheLaterLockWins() {
        cluster.hook =
                what -> {
                    if (what.equals("pause") && cluster.canaries.containsKey(Canary.LOCK)) {
                        cluster.canaries.put(Canary.LOCK, "boris-1 on host");
                    }
                };

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(cluster.canaries).containsEntry(Canary.LOCK, "boris-1 on host");
        assertThat(cluster.commands).allMatch(command -> command.startsWith("check-node"));
    }

    @Test
    void aRollbackTakesOverFromAJobWhoseJournalIsLost() {
        pauseAfter(run, "jraft");
        Simulation second = new Simulation(cluster, "boris");
        second.takeOver = true;

        second.assertEndsOn(Software.NACOS_1, second.rollback(), "taken over");
    }

    private void atFirstMember(Consumer<Machine> fault) {
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-catamaran ")) {
                        cluster.hook = later -> {};
                        fault.accept(cluster.machine(what.substring(what.lastIndexOf(' ') + 1)));
                    }
                };
    }

    private static void pauseAfter(Simulation simulation, String step) {
        simulation.until = Optional.of(step);
        Result result = simulation.upgrade();
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.PAUSED);
        simulation.until = Optional.empty();
    }

    private static void assertStopsAt(Simulation simulation, String step, String why) {
        Result result = simulation.upgrade();
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.FAILED);
        assertThat(result.progress().current().orElseThrow().name()).isEqualTo(step);
        assertThat(result.message()).contains(why);
        assertThat(simulation.cluster.machines).allMatch(machine -> machine.checks);
    }
}
