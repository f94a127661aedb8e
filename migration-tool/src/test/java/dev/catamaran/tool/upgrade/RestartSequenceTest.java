package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SwapTest.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Liveness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications and operators see of a roll and a restart, on simulated servers. */
class RestartSequenceTest {

    private final Simulation run = SwapTest.cluster(1, "2.2.3", "2.5.1");
    private final SimulatedCluster cluster = run.cluster;

    RestartSequenceTest() {
        run.undoesHarm = true;
    }

    private void afterFirstStart(Consumer<Machine> event) {
        afterFirstStart(cluster, event);
    }

    private static void afterFirstStart(SimulatedCluster cluster, Consumer<Machine> event) {
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-")) {
                        cluster.hook = later -> {};
                        event.accept(cluster.machine(what.substring(what.lastIndexOf(' ') + 1)));
                    }
                };
    }

    private List<String> stops() {
        return cluster.commands.stream().filter(command -> command.startsWith("stop-")).toList();
    }

    @Test
    void eachServerRestartsOnceAndIsAdmittedOnlyWithCurrentConfigs() {
        // the driver does not repeat a lost report of a stop
        cluster.dropsCalls = false;
        cluster.hook =
                what ->
                        assertThat(cluster.machines)
                                .noneMatch(
                                        one ->
                                                cluster.restarts.servesOldConfigs(one.address)
                                                        && cluster.restarts.access(one.address)
                                                                == TrafficControl.Access.EVERYONE);
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(stops()).hasSize(3);
        assertThat(cluster.restarts.probed).as("each stop, at both peers").hasSize(6);
    }

    private Result rollWithDelays() {
        cluster.dropsCalls = false;
        cluster.restarts.delaysWrites = true;
        return run.upgrade();
    }

    @Test
    void writesWaitAtEachStopAndReturnUntilThePeersAgree() {
        assertEnds(run, rollWithDelays(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(cluster.restarts.delaysMs).as("also for the leader's move").hasSize(7);
        assertThat(cluster.restarts.delaysMs.get(0)).isBetween(4_000L, 5_000L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberRunsUntilNacosHasLookedUpItsSuccessorAsLeader(boolean delaysWrites) {
        Simulation staged = new Simulation(1);
        SimulatedRestarts restarts = staged.cluster.restarts;
        staged.cluster.dropsCalls = false;
        restarts.delaysWrites = delaysWrites;
        List<Long> sinceTransferMs = new ArrayList<>();
        staged.cluster.hook =
                what -> {
                    Long lostAtMs =
                            restarts.lostLeadAtMs.get(what.substring(what.lastIndexOf(' ') + 1));
                    if (what.startsWith("before stop-catamaran") && lostAtMs != null) {
                        sinceTransferMs.add(staged.cluster.nowMs() - lostAtMs);
                    }
                };
        staged.assertEndsOn(Software.NACOS_2, staged.upgrade(), "the upgrade");
        assertThat(sinceTransferMs).isNotEmpty().allMatch(millis -> millis >= 10_000);
    }

    @Test
    void writesFlowAgainIfThePeersNeverAgree() {
        cluster.restarts.detectionMs = 600_000;
        assertEnds(run, rollWithDelays(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(cluster.restarts.delaysMs.get(0)).isBetween(12_000L, 13_000L);
    }

    @Test
    void aServerThatKeepsGrpcClientsIsNotIsolated() {
        cluster.restarts.clientsIgnoreMoves = true;
        run.until = Optional.of("roll-1");
        assertThat(rollWithDelays().outcome()).isEqualTo(Outcome.PAUSED);
        assertThat(cluster.restarts.delaysMs).as("only the return").hasSize(1);
    }

    @Test
    void aStartingServerKnowsOfThePauseBeforeItsLeaderReachesIt() {
        cluster.dropsCalls = false;
        List<Boolean> knew = new ArrayList<>();
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-")) {
                        knew.add(
                                cluster.machine(what.substring(what.lastIndexOf(' ') + 1))
                                        .snapshotHasPause);
                    }
                };
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(knew).containsExactly(true, true, true);
    }

    @Test
    void aServerThatRestartsAfterTheUpgradeFindsTheRecordsAndThePauseInItsSnapshots() {
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(cluster.machines)
                .allMatch(machine -> machine.snapshotHasRecords && machine.snapshotHasPause);
    }

    @Test
    void theLastLeaderReconnectsToTheReplacedContainersBeforeItForwardsWritesToThem() {
        cluster.runsInContainers = true;
        Machine leader = cluster.leader;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(cluster.machines)
                .filteredOn(machine -> !machine.address.equals(leader.address))
                .hasSize(2)
                .allMatch(peer -> leader.reconnectedTo.contains(peer.address + " on 2.5.1"));
    }

    @Test
    void aPausedRollLeavesNoReplicaThatNacos22WouldExpire() {
        run.until = Optional.of("roll-1");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.PAUSED);
        assertThat(cluster.restarts.connections.keySet()).anyMatch(id -> id.endsWith("'"));
        assertThat(cluster.restarts.staleReplicas).isEmpty();
    }

    @Test
    void pushesStayHeldForReplicasThatAFailedCallHasDropped() {
        cluster.restarts.dropsLoseTheirAnswers = true;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "lost answers");
    }

    @Test
    void pushesAndPortsReturnWithinAMinuteOfAKillAtAnyChange() {
        int held = 0;
        for (int change = 0; change < 180; change++) {
            Simulation killed = SwapTest.cluster(1, "2.2.3", "2.5.1");
            assertThat(killed.isKilledAt(change, killed::upgrade)).isTrue();
            held += killed.cluster.restarts.holdingPushes.size();
            killed.cluster.advance(59_000);
            killed.assertClientsAreServed("change " + change);
            if (change % 4 == 0) {
                assertEnds(killed, killed.upgrade(), Outcome.UPGRADED, "2.5.1", "change " + change);
            }
        }
        assertThat(held).isPositive();
    }

    @Test
    void pushesStayHeldThroughTheStopForClientsThatIgnoreTheMove() {
        cluster.restarts.clientsIgnoreMoves = true;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
    }

    @Test
    void membersRelayToNoServerWhoseConfigsAreBehind() {
        Simulation staged = new Simulation(1);
        forbidRelaysToOldConfigs(staged);

        staged.assertEndsOn(Software.NACOS_2, staged.upgrade(), "the hand-over");
        assertThat(staged.cluster.restarts.avoided.values()).containsOnly("");
    }

    @Test
    void membersRelayToNoReturningNacos1WhoseConfigsAreBehind() {
        Simulation staged = new Simulation(1);
        staged.until = Optional.of("catamaran-2");
        staged.upgrade();
        staged.until = Optional.empty();
        forbidRelaysToOldConfigs(staged);

        staged.assertEndsOn(Software.NACOS_1, staged.rollback(), "the rollback");
        assertThat(staged.cluster.restarts.avoided.values()).containsOnly("");
    }

    private static void forbidRelaysToOldConfigs(Simulation staged) {
        SimulatedRestarts restarts = staged.cluster.restarts;
        staged.cluster.hook =
                what -> {
                    for (Machine server : staged.cluster.machines) {
                        if (restarts.servesOldConfigs(server.address)) {
                            assertThat(staged.cluster.machines)
                                    .filteredOn(one -> one.process == Software.CATAMARAN)
                                    .allMatch(
                                            one ->
                                                    server.address.equals(
                                                            restarts.avoided.get(one.address)));
                        }
                    }
                };
    }

    @Test
    void aStopThatFailsAfterItsSignalLeavesNoServerDown() {
        cluster.failsLate = "stop-old";
        assertEnds(run, run.upgrade(), Outcome.UNDONE, "2.2.3", "the undo");
    }

    @Test
    void aRunIsNotGreenWhileARebootWouldStartAnotherServer() {
        cluster.bootProblems = List.of("systemctl disable nacos");
        Result result = run.upgrade();
        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("systemctl disable nacos");
        cluster.bootProblems = List.of();
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "repaired");
        assertThat(stops()).hasSize(3);
    }

    @Test
    void aRunThatWasUndoneAlsoTellsWhatARebootWouldStart() {
        cluster.failsLate = "stop-old";
        cluster.bootProblems = List.of("systemctl enable nacos");
        assertThat(run.upgrade().message()).contains("was undone", "systemctl enable nacos");
    }

    @Test
    void aJobDoesNotGoOnInAClusterThatWasInstalledAnew() {
        run.until = Optional.of("prove");
        run.upgrade();
        run.until = Optional.empty();
        cluster.canaries.clear();
        assertThat(run.upgrade().message()).contains("installed anew", "--take-over");
        assertThat(stops()).isEmpty();
        run.takeOver = true;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "taken over");
    }

    @Test
    void theListsOfPersistentServicesAreRefreshedToo() {
        Set<ServiceKey> persistent = Set.copyOf(cluster.acknowledged.entries().keySet());
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(cluster.restarts.rebuilt).containsAll(persistent).hasSizeGreaterThan(1);
    }

    @Test
    void pushesStayHeldForAnSdkThatRegistersAgainSlowly() {
        cluster.restarts.registrationMs = 31_000;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
    }

    @Test
    void aFilterThatLocksOutTheDriverIsRemovedAtOnce() {
        cluster.restarts.filterLocksOutDriver = true;
        cluster.hook =
                what ->
                        assertThat(cluster.machines)
                                .allMatch(
                                        one ->
                                                cluster.restarts.access(one.address)
                                                        == TrafficControl.Access.EVERYONE);
        assertThat(run.upgrade().message())
                .contains("was not stopped", "the packet filter does not work");
        run.accepted = Set.of(TrafficControl.NO_FILTER);
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
    }

    @Test
    void noClientIsMovedIfItsEditsCannotBeKept() {
        cluster.restarts.grpcIsBlocked = true;
        Result result = run.upgrade();
        assertThat(stops()).isEmpty();
        run.assertClientsAreServed("blocked");
        assertThat(result.message()).contains("no route to 9848", "--accept edits-changed");
        run.accepted = Set.of("edits-changed");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
    }

    @Test
    void aLostOfflineFlagFailsTheGateByNameAndUndoesNothing() {
        afterFirstStart(server -> cluster.restarts.offline = false);
        Result result = run.upgrade();
        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains(SimulatedRestarts.EDITED + " was offline");
        cluster.restarts.offline = true;
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "set again");
        assertThat(stops()).hasSize(3);
    }

    @Test
    void aServerThatAloneHasDroppedAnEndedInstanceIsRight() {
        cluster.owners.put("app-7", Liveness.NOT_IN_SERVICE);
        afterFirstStart(server -> server.hidden = Set.of("app-7"));
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
        assertThat(run.timeline).noneMatch(event -> event.kind() == Event.Kind.HARM);
    }

    @Test
    void aServerThatLacksALiveInstanceIsUndoneBeforeAnyClientReachesIt() {
        cluster.owners.put("app-7", new Liveness(true, cluster.leader.address));
        afterFirstStart(
                server -> {
                    server.hidden = Set.of("app-7");
                    cluster.hook =
                            what ->
                                    assertThat(
                                                    server.hidden.isEmpty()
                                                            || cluster.restarts.access(
                                                                            server.address)
                                                                    != TrafficControl.Access
                                                                            .EVERYONE)
                                            .isTrue();
                });
        assertEnds(run, run.upgrade(), Outcome.UNDONE, "2.2.3", "the undo");
    }

    @Test
    void lateReplicationWhileAServerIsDownDoesNotStopItsStart() {
        cluster.ephemeral.forEach(
                instance ->
                        cluster.owners.put(instance, new Liveness(true, cluster.leader.address)));
        afterFirstStart(
                server -> {
                    server.answersAtMs += 60_000;
                    cluster.hook =
                            what ->
                                    cluster.machines.stream()
                                            .filter(one -> one != server && one != cluster.leader)
                                            .forEach(
                                                    one ->
                                                            one.hidden =
                                                                    cluster.nowMs()
                                                                                    < server.answersAtMs
                                                                                            - 3_000
                                                                            ? Set.of(
                                                                                    "app-7",
                                                                                    "app-8",
                                                                                    "app-9")
                                                                            : Set.of());
                });
        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
    }

    @Test
    void aReturningNacos20LearnsOfItsLaterPeers() {
        Simulation old = SwapTest.cluster(1, "2.0.3", "2.5.1");
        old.until = Optional.of("roll-2");
        old.upgrade();
        old.until = Optional.empty();
        assertEnds(old, old.rollback(), Outcome.ROLLED_BACK, "2.0.3", "the rollback");
    }

    @Test
    void anUndoNamesTheEditsThatItsStepHasLost() {
        cluster.swaps.hangingRelease = "2.5.1";
        afterFirstStart(server -> cluster.restarts.offline = false);
        assertThat(run.upgrade().message())
                .contains("was undone", SimulatedRestarts.EDITED + " was offline");
    }

    @Test
    void noLeaderIsTransferredWhileNacos203Runs() {
        Simulation old = SwapTest.cluster(1, "2.0.3", "2.5.1");
        assertEnds(old, old.upgrade(), Outcome.UPGRADED, "2.5.1", "the roll");
    }

    /** It expires instances 5 s after it has loaded them, and a setting takes 3 s at each peer. */
    @Test
    void aReturningNacos14PausesItsChecksBeforeThePeersGetTheirSettingBack() {
        Simulation staged = new Simulation(1);
        staged.until = Optional.of("catamaran-1");
        staged.upgrade();
        staged.until = Optional.empty();
        List<Boolean> checksWereOn = new ArrayList<>();
        afterFirstStart(
                staged.cluster,
                server ->
                        staged.cluster.hook =
                                what -> {
                                    if (what.equals("set FAILURE_THRESHOLD")) {
                                        checksWereOn.add(server.checks);
                                    }
                                });

        staged.assertEndsOn(Software.NACOS_1, staged.rollback(), "the rollback");

        assertThat(checksWereOn).containsExactly(false, false);
        assertThat(staged.cluster.settings.inForce).isEmpty();
    }

    @Test
    void aReturningNacos14IsMadeToListTheWritesThatItMissed() {
        Simulation staged = new Simulation(1);
        staged.until = Optional.of("catamaran-1");
        staged.upgrade();
        staged.until = Optional.empty();
        staged.cluster.hook =
                what -> {
                    if (what.startsWith("after start-nacos1")) {
                        staged.cluster.restarts.staleLists.put(
                                what.substring(what.lastIndexOf(' ') + 1), RegistryTable.EMPTY);
                    }
                };
        staged.assertEndsOn(Software.NACOS_1, staged.rollback(), "the rollback");
    }

    @Test
    void harmBetweenTwoOtherServersIsNotUndone() {
        cluster.owners.put("app-7", new Liveness(true, cluster.leader.address));
        afterFirstStart(
                server ->
                        cluster.machines.stream()
                                .filter(one -> one != server && one != cluster.leader)
                                .forEach(one -> one.hidden = Set.of("app-7")));
        Result result = run.upgrade();
        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("app-7", "would not cure");
        assertThat(stops()).hasSize(1);
    }

    @Test
    void aRestartGoesOnAfterAKillAtAnyChange() {
        int change = 0;
        for (Simulation one = SwapTest.cluster(0, "2.5.1", "2.5.1");
                one.isKilledAt(change, one::restart);
                one = SwapTest.cluster(change % 4, "2.5.1", "2.5.1")) {
            assertEnds(one, one.restart(), Outcome.RESTARTED, "2.5.1", "change " + change);
            assertThat(one.cluster.machines).extracting(machine -> machine.starts).containsOnly(1);
            change += 5;
        }
        assertThat(change).isGreaterThan(100);
    }

    @Test
    void aRestartStopsAtTheFirstServerThatDoesNotReturn() {
        cluster.swaps.hangingRelease = "2.2.3";
        assertThat(run.restart().message()).contains("did not come back", "Correct the settings");
        assertThat(stops()).hasSize(1);
        assertThat(run.upgrade().message()).contains("a restart of this cluster has not ended");
        cluster.swaps.hangingRelease = "";
        assertEnds(run, run.restart(), Outcome.RESTARTED, "2.2.3", "corrected");
    }

    @Test
    void aRestartWaitsForAnUnfinishedUpgrade() {
        run.until = Optional.of("roll-1");
        run.upgrade();
        assertThat(run.restart().message()).contains("an upgrade of this cluster has not ended");
    }

    @Test
    void aListThatIsStaleBeforeTheRollIsRefreshedAndNotRefused() {
        cluster.restarts.staleLists.put(cluster.leader.address, RegistryTable.EMPTY);

        assertEnds(run, run.upgrade(), Outcome.UPGRADED, "2.5.1", "a stale list");
    }
}
