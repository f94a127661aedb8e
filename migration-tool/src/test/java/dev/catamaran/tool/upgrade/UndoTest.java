package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.watch.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The driver with {@code on-harm: undo}, on simulated clusters whose new servers are faulty. */
class UndoTest {

    enum Fault {
        LACKS_AN_INSTANCE("app-7", machine -> machine.hidden = Set.of("app-7")),
        REFUSES_LOGINS("token invalid", machine -> machine.refusesLogins = true),
        FAILS_WRITES("persistent writes fail", machine -> machine.failsWrites = true),
        ENDS("OutOfMemoryError", machine -> machine.process = Software.NONE),
        ADMITS_ANONYMOUS("anonymous-list", machine -> machine.admitsAnonymous = true);

        final String cause;

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas hold no state
        final Consumer<Machine> plant;

        Fault(String cause, Consumer<Machine> plant) {
            this.cause = cause;
            this.plant = plant;
        }
    }

    private final Simulation run = undoing(1);
    private final SimulatedCluster cluster = run.cluster;

    private static Simulation undoing(long seed) {
        Simulation simulation = new Simulation(seed);
        simulation.undoesHarm = true;
        return simulation;
    }

    /**
     * Plants a fault in the server of the nth such start, as it begins to answer, and tells when.
     */
    private static AtomicLong plant(
            Simulation simulation, String start, int nth, Consumer<Machine> fault) {
        SimulatedCluster cluster = simulation.cluster;
        AtomicLong plantedMs = new AtomicLong();
        AtomicInteger starts = new AtomicInteger();
        // the undo stops a server before it has settled
        cluster.mayStopAll = true;
        cluster.hook =
                what -> {
                    if (what.startsWith("after " + start) && starts.incrementAndGet() == nth) {
                        Machine machine =
                                cluster.machine(what.substring(what.lastIndexOf(' ') + 1));
                        cluster.hook =
                                later -> {
                                    if (cluster.nowMs() >= machine.answersAtMs - 1_000) {
                                        cluster.hook = last -> {};
                                        plantedMs.set(cluster.nowMs());
                                        fault.accept(machine);
                                    }
                                };
                    }
                };
        return plantedMs;
    }

    private static List<Event> events(Simulation simulation, Event.Kind kind) {
        return simulation.timeline.stream().filter(event -> event.kind() == kind).toList();
    }

    @ParameterizedTest
    @EnumSource
    void aHarmfulServerIsReplacedByTheOldOneAndTheJobGoesOn(Fault fault) {
        for (String start : List.of("start-catamaran", "start-nacos2")) {
            for (int nth = 1; nth <= 2; nth++) {
                Simulation faulty = undoing(nth);
                AtomicLong plantedMs = plant(faulty, start, nth, fault.plant);

                Result result = faulty.upgrade();

                assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UNDONE);
                assertThat(result.message()).contains(fault.cause, "was undone");
                Software old = start.endsWith("nacos2") ? Software.CATAMARAN : Software.NACOS_1;
                assertThat(faulty.cluster.machines)
                        .filteredOn(one -> one.process == old)
                        .hasSize(4 - nth);
                assertThat(faulty.cluster.machines).allMatch(one -> one.checks && one.getsTraffic);
                assertThat(events(faulty, Event.Kind.UNDO).get(0).atMs() - plantedMs.get())
                        .isLessThan(30_000);
                faulty.assertEndsOn(Software.NACOS_2, faulty.upgrade(), start + nth);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"before-node, 0", "after-node, 1"})
    void aFailingHookStopsTheRunAndUndoesNothing(String hook, int members) {
        cluster.failing.add(hook);

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains(hook, "exit code 1");
        assertThat(cluster.machines)
                .allMatch(one -> one.checks && one.process != Software.NONE)
                .filteredOn(one -> one.process == Software.CATAMARAN)
                .hasSize(members);
        cluster.failing.clear();
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), hook);
    }

    @Test
    void aRollbackReturnsAServerThatAFailedStepLeftOutOfService() {
        cluster.failing.add("stop-nacos1");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(cluster.machines).anyMatch(one -> !one.getsTraffic);

        run.assertEndsOn(Software.NACOS_1, run.rollback(), "the rollback");
    }

    @Test
    void anUndoGoesOnAfterAKillAtAnyChange() {
        for (String start : List.of("start-catamaran", "start-nacos2")) {
            boolean killed = true;
            int stride = Boolean.getBoolean("catamaran.full") ? 1 : 7;
            for (int change = 0; killed; change += stride) {
                Simulation faulty = undoing(2);
                AtomicInteger left = new AtomicInteger(change);
                plant(
                        faulty,
                        start,
                        1,
                        machine -> {
                            machine.refusesLogins = true;
                            faulty.cluster.hook =
                                    what -> {
                                        if (!what.equals("pause")
                                                && !events(faulty, Event.Kind.UNDO).isEmpty()
                                                && left.getAndDecrement() == 0) {
                                            throw new Simulation.Killed(what);
                                        }
                                    };
                        });
                try {
                    faulty.upgrade();
                    killed = false;
                    assertThat(change).isGreaterThan(10);
                } catch (Simulation.Killed expected) {
                    faulty.cluster.endWatcher();
                }
                faulty.cluster.hook = what -> {};
                Result next = faulty.upgrade();
                faulty.assertEndsOn(
                        Software.NACOS_2,
                        next.outcome() == Outcome.UNDONE ? faulty.upgrade() : next,
                        start + " at " + change);
            }
        }
    }

    @Test
    void healthyStepsUnderDeploymentsAreNeverUndone() {
        for (long seed = 0; seed < 8; seed++) {
            Simulation healthy = undoing(seed);
            SimulatedCluster servers = healthy.cluster;
            servers.hook =
                    what -> {
                        // each new instance reaches the first node 10 s after the others
                        String deployed = "new-" + servers.nowMs() / 10_000;
                        servers.ephemeral.removeIf(instance -> instance.startsWith("new-"));
                        servers.ephemeral.add(deployed);
                        servers.machines.get(0).hidden = Set.of(deployed);
                    };

            healthy.assertEndsOn(Software.NACOS_2, healthy.upgrade(), "seed " + seed);
            assertThat(events(healthy, Event.Kind.HARM)).isEmpty();
            assertThat(events(healthy, Event.Kind.DISTURBANCE)).isNotEmpty();
        }
    }

    @Test
    void theLastMemberIsTakenOutAndNothingRestartsTheWholeCluster() {
        plant(run, "start-catamaran", 3, Fault.LACKS_AN_INSTANCE.plant);

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("app-7", "the other nodes serve without it");
        assertThat(cluster.commands).last().asString().startsWith("stop-catamaran");
        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "repaired");
    }

    @Test
    void theLastNacosReturnsIfItsMemberNeverStarted() {
        run.until = Optional.of("catamaran-2");
        run.upgrade();
        run.until = Optional.empty();
        cluster.failing.add("start-catamaran");

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UNDONE);

        assertThat(cluster.machines).filteredOn(one -> one.process == Software.NACOS_1).hasSize(1);
        assertThat(cluster.commands).noneMatch(command -> command.startsWith("prepare-nacos1"));
        assertThat(cluster.configGoesToCompanion).isFalse();
        run.assertEndsOn(Software.NACOS_1, run.rollback(), "back");
    }

    @Test
    void noSecondServerIsStoppedWhileAnotherIsDown() {
        plant(run, "start-catamaran", 1, member -> cluster.leader.process = Software.NONE);

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("has stopped answering", "was not undone");
        assertThat(cluster.commands).noneMatch(command -> command.startsWith("stop-catamaran"));
    }

    @Test
    void serversThatLoseEachOtherAfterReadyAreHarm() {
        plant(
                run,
                "start-catamaran",
                1,
                member -> {
                    long readyMs = cluster.nowMs();
                    cluster.hook =
                            what -> {
                                if (cluster.nowMs() > readyMs + 10_000) {
                                    cluster.hook = later -> {};
                                    member.seesDown = Set.of(cluster.leader.address);
                                }
                            };
                });

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.UNDONE);
        assertThat(result.message()).contains("as DOWN");
    }

    @Test
    void aHarmfulSwitchGoesBackOnePhase() {
        cluster.hook =
                what ->
                        cluster.machines.get(0).blindToCanaries =
                                cluster.phase == Phase.JRAFT || cluster.phase == Phase.FENCED;

        Result result = run.upgrade();

        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UNDONE);
        assertThat(cluster.phase).isEqualTo(Phase.MIRRORING);
    }

    @Test
    void endedApplicationsAreNoReasonToUndo() {
        plant(run, "start-catamaran", 1, member -> cluster.ephemeral.clear());

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(events(run, Event.Kind.UNDO)).isEmpty();
    }

    @Test
    void instancesThatVanishEverywhereAndReturnAreReportedAsHarm() {
        Set<String> all = Set.copyOf(cluster.ephemeral);
        plant(
                run,
                "start-nacos2",
                1,
                nacos -> {
                    long droppedMs = cluster.nowMs();
                    cluster.ephemeral.removeIf(instance -> instance.startsWith("app-1"));
                    cluster.hook =
                            what ->
                                    cluster.ephemeral.addAll(
                                            cluster.nowMs() > droppedMs + 10_000 ? all : Set.of());
                });

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "it has passed");
        assertThat(events(run, Event.Kind.HARM))
                .singleElement()
                .asString()
                .contains("11 instances were missing at every node");
    }

    @Test
    void withoutTheKeyHarmIsRecordedAndNothingIsUndone() {
        run.undoesHarm = false;
        plant(run, "start-catamaran", 1, Fault.LACKS_AN_INSTANCE.plant);

        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);
        assertThat(events(run, Event.Kind.HARM)).singleElement().asString().contains("app-7");
        assertThat(events(run, Event.Kind.UNDO)).isEmpty();
    }

    @Test
    void anAcceptedChangeOfBehaviourPasses() {
        run.accepted = Set.of("anonymous-list");
        plant(run, "start-nacos2", 1, Fault.ADMITS_ANONYMOUS.plant);

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "accepted");
    }

    @Test
    void aMemberThatInheritsThePausedChecksGetsThemBack() {
        plant(run, "start-catamaran", 1, member -> member.checks = false);

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "stored again");
    }

    @Test
    void aMemberWithoutRecordsIsStartedAgainAfterTwoSnapshots() {
        cluster.mayStopAll = true;
        List<Integer> snapshotsOfLeader = new ArrayList<>();
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-catamaran") && snapshotsOfLeader.size() < 2) {
                        cluster.machine(what.substring(what.lastIndexOf(' ') + 1)).awaitsSnapshot =
                                snapshotsOfLeader.isEmpty();
                        snapshotsOfLeader.add(cluster.leader.snapshots);
                    }
                };

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "snapshot");
        assertThat(snapshotsOfLeader).containsExactly(2, 4);
    }

    @Test
    void everyRemainingNacosShortensItsLogBeforeAMemberStarts() {
        List<Integer> snapshotsOfNacosServers = new ArrayList<>();
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-catamaran")) {
                        cluster.machines.stream()
                                .filter(machine -> machine.process == Software.NACOS_1)
                                .forEach(machine -> snapshotsOfNacosServers.add(machine.snapshots));
                    }
                };

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "short logs");
        assertThat(snapshotsOfNacosServers).containsExactly(2, 2, 4);
    }

    @Test
    void theLogsAreShortenedAgainWhenAMemberStartsInALaterRun() {
        cluster.failing.add("backup-home");
        run.undoesHarm = false;
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.FAILED);
        cluster.failing.clear();
        List<Integer> snapshotsOfLeader = new ArrayList<>();
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-catamaran")) {
                        snapshotsOfLeader.add(cluster.leader.snapshots);
                    }
                };

        run.assertEndsOn(Software.NACOS_2, run.upgrade(), "resumed");
        assertThat(snapshotsOfLeader).startsWith(4);
    }

    @Test
    void theFindingsOfClusterAndPlatformComeAtOnceBeforeAnyChange() {
        cluster.machines.get(0).version = "1.4.0";
        cluster.findings = List.of(new Finding("10.0.0.2:8848", "disk", "it is full", "free it"));

        Result result = run.upgrade();

        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.message())
                .contains("1.4.0", "disk at 10.0.0.2:8848: it is full", "Do: free it");
        assertThat(cluster.changes).isZero();
    }
}
