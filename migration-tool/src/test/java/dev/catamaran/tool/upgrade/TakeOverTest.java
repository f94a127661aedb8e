package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A driver is killed, its journal is lost, and another machine takes the cluster over. */
class TakeOverTest {

    /** Without {@code -Pfull}, the driver is killed only at a sample of the points. */
    private static final int STRIDE = Boolean.getBoolean("catamaran.full") ? 1 : 19;

    /** A cluster, and the command that is killed on it. */
    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum Job {
        STAGED(() -> new Simulation(1), Simulation::upgrade),
        STAGED_ROLLBACK(() -> until(new Simulation(1), "jraft"), Simulation::rollback),
        ROLL(() -> rolling("2.2.3", "2.5.1"), Simulation::upgrade),
        ROLL_FROM_2_0(() -> rolling("2.0.4", "2.5.1"), Simulation::upgrade),
        ROLL_TO_3(() -> rolling("2.5.1", "3.1.1"), Simulation::upgrade),
        ROLLBACK_FROM_3(() -> until(rolling("2.5.1", "3.1.1"), "roll-2"), Simulation::rollback),
        ROLL_UNDO(() -> failing(rolling("2.2.3", "2.5.1")), Simulation::upgrade),
        SINGLE_UNDO(() -> failing(SwapTest.single(1)), Simulation::upgrade),
        RESTART(() -> rolling("2.5.1", "2.5.1"), Simulation::restart),
        SINGLE(() -> SwapTest.single(1), Simulation::upgrade),
        SINGLE_ROLLBACK(() -> until(SwapTest.single(1), "replace"), Simulation::rollback),
        OFFLINE(() -> offline(), Simulation::upgrade),
        OFFLINE_ROLLBACK(() -> until(offline(), "replace"), Simulation::rollback);

        private final Supplier<Simulation> cluster;
        private final Function<Simulation, Result> command;

        Job(Supplier<Simulation> cluster, Function<Simulation, Result> command) {
            this.cluster = cluster;
            this.command = command;
        }

        Result run(Simulation operator) {
            return command.apply(operator);
        }
    }

    private static Simulation rolling(String from, String to) {
        Simulation run = SwapTest.cluster(1, from, to);
        run.cluster.restarts.delaysWrites = true;
        run.cluster.dropsCalls = false;
        return run;
    }

    private static Simulation offline() {
        Simulation run = OfflineTest.cluster(1, 3, "1.4.2");
        run.cluster.dropsCalls = false;
        return run;
    }

    private static Simulation failing(Simulation run) {
        run.undoesHarm = true;
        run.cluster.dropsCalls = false;
        run.cluster.swaps.hangingRelease = "2.5.1";
        return run;
    }

    private static Simulation until(Simulation run, String step) {
        run.until = Optional.of(step);
        assertThat(run.upgrade().outcome()).isIn(Outcome.PAUSED, Outcome.UPGRADED);
        run.until = Optional.empty();
        return run;
    }

    private static Simulation successor(Simulation first) {
        // long enough for TCP to repeat delayed writes, and too short for any hold to lapse
        first.cluster.advance(12_000);
        Simulation second = new Simulation(first.cluster, "other");
        second.takeOver = true;
        second.holds = first.holds;
        second.undoesHarm = first.undoesHarm;
        return second;
    }

    /** All that a job may change for a while. */
    private static Map<String, Object> state(SimulatedCluster cluster) {
        return Map.of(
                "servers",
                        cluster.machines.stream()
                                .map(
                                        one ->
                                                "%s checks=%s traffic=%s"
                                                        .formatted(
                                                                one.process,
                                                                one.checks,
                                                                one.getsTraffic))
                                .toList(),
                "stored checks", cluster.storedChecks,
                "held pushes", Set.copyOf(cluster.restarts.holdingPushes),
                "refused or lost writes",
                        List.of(Set.copyOf(cluster.restarts.refusingWrites), cluster.lostWrites()),
                "settings", Set.copyOf(cluster.settings.inForce),
                "reloaders", Set.copyOf(cluster.settings.reloaders),
                "filters",
                        cluster.machines.stream()
                                .map(one -> one.address)
                                .filter(cluster.restarts::isRestricted)
                                .toList(),
                "probes and lock", Set.copyOf(cluster.canaries.keySet()),
                "companion", cluster.companionRuns,
                "shared progress", cluster.sharedProgress.isPresent());
    }

    /**
     * Kills at each write of the journal, one of which lies between any two actions, and around
     * each change.
     */
    private static List<String> differences(Job job, Supplier<Simulation> clusters) {
        Simulation undisturbed = clusters.get();
        Result wanted = job.run(undisturbed);
        assertThat(wanted.outcome())
                .as(wanted.message())
                .isIn(Outcome.UPGRADED, Outcome.ROLLED_BACK, Outcome.RESTARTED, Outcome.UNDONE);
        List<String> differences = new ArrayList<>();
        int start =
                Math.floorMod(
                        Integer.getInteger("scenario.seed", 0) + job.name().hashCode(), STRIDE);
        for (int point = start; differences.size() < 5; point += STRIDE) {
            Simulation first = clusters.get();
            if (!first.isKilledAt(point, () -> job.run(first))) {
                assertThat(point).isGreaterThan(20);
                break;
            }
            Simulation second = successor(first);
            Result result = job.run(second);
            Map<String, Object> found = state(first.cluster);
            List<String> problems = new ArrayList<>(first.cluster.violations);
            // the simulated owners also change for an undone server that has never opened its port
            problems.removeIf(
                    one ->
                            one.startsWith("the owners changed")
                                    && undisturbed.cluster.violations.contains(one));
            // a server that was starting may have joined already, so no resumed run delays writes
            // for it
            if (first.progress().has(Mark.WAITING_PEERS)) {
                problems.removeIf(one -> one.startsWith("the owners changed while writes flowed"));
            }
            state(undisturbed.cluster)
                    .forEach(
                            (what, value) -> {
                                if (!value.equals(found.get(what))) {
                                    problems.add(what + ": " + found.get(what));
                                }
                            });
            if (!problems.isEmpty()) {
                differences.add(
                        "killed at %d in %s %s: %s, %s %s"
                                .formatted(
                                        point,
                                        first.progress().current(),
                                        first.progress().marks(),
                                        problems,
                                        result.outcome(),
                                        result.message()));
            }
        }
        return differences;
    }

    @ParameterizedTest
    @EnumSource(Job.class)
    void aTakeOverEndsAsAnUndisturbedRunDoes(Job job) {
        assertThat(differences(job, job.cluster)).isEmpty();
    }

    /** Refuses writes at one server, and lets only the run that did so end that. */
    private static final class JournalOnlyHold implements Hold {
        private final SimulatedCluster cluster;
        private Optional<RunningJob> holder = Optional.empty();

        JournalOnlyHold(SimulatedCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public String name() {
            return "planted";
        }

        @Override
        public String description() {
            return "Planted at";
        }

        @Override
        public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node) {
            return false;
        }

        @Override
        public void release(RunContext context, Occasion occasion) {
            if (occasion == Occasion.RESUME) {
                if (cluster.restarts.refusingWrites.add("planted")) {
                    holder = Optional.of(context.job());
                }
            } else if (holder.equals(Optional.of(context.job()))
                    && context.job().progress().current().isEmpty()) {
                cluster.restarts.refusingWrites.remove("planted");
            }
        }
    }

    @Test
    void aHoldThatALaterDriverDoesNotReleaseFailsTheSimulation() {
        Supplier<Simulation> planted =
                () -> {
                    Simulation run = Job.ROLL.cluster.get();
                    run.holds =
                            new Holds(
                                    Stream.concat(
                                                    Stream.of(new JournalOnlyHold(run.cluster)),
                                                    run.holds.all().stream())
                                            .toList());
                    return run;
                };
        assertThat(differences(Job.ROLL, planted))
                .isNotEmpty()
                .allMatch(one -> one.contains("refused or lost writes: [[planted], []]"));
    }

    private static Simulation killedWithChecksOff() {
        Simulation first = Job.ROLL.cluster.get();
        for (int point = 0; first.cluster.storedChecks; point++) {
            Simulation run = Job.ROLL.cluster.get();
            assertThat(run.isKilledAt(point, run::upgrade)).isTrue();
            first = run;
        }
        return first;
    }

    @Test
    void aRollbackBeforeTheFirstRestartOnlyReleasesTheHolds() {
        Simulation first = killedWithChecksOff();
        Simulation second = successor(first);
        SwapTest.assertEnds(second, second.rollback(), Outcome.ROLLED_BACK, "2.2.3", "take-over");
        assertThat(first.cluster.canaries).isEmpty();
        assertThat(first.cluster.settings.inForce).isEmpty();
    }

    @Test
    void theLockOutlastsRestartsThatReplayAnEarlierJobsEnd() {
        Simulation run = Job.RESTART.cluster.get();
        run.cluster.replaysDeletionOfLock = true;
        assertThat(run.restart().outcome()).isEqualTo(Outcome.RESTARTED);
        assertThat(run.cluster.canaries).isEmpty();
    }

    @Test
    void checksThatTheOperatorHadTurnedOffStayOff() throws IOException {
        Simulation first = until(offByOperator(), "roll-1");
        assertThat(successor(first).upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(first.cluster.storedChecks).isFalse();
        assertThat(first.cluster.machines).noneMatch(machine -> machine.checks);
    }

    private static Simulation offByOperator() throws IOException {
        Simulation run = rolling("2.4.3", "2.5.1");
        run.cluster.storeChecks(run.cluster.leader.address, false);
        return run;
    }

    @Test
    void theOperatorDecidesAboutASwitchThatAReleasedBuildHasLeftOff() {
        Simulation first = killedWithChecksOff();
        first.cluster.advance(5_000);
        first.cluster.machines.forEach(machine -> machine.checks = false);
        first.cluster.canaries.compute(
                Canary.LOCK, (key, text) -> UpgradeLock.parse(text).holder());
        first.cluster.sharedProgress = Optional.empty();
        Simulation second = successor(first);

        Result refused = second.upgrade();
        assertThat(refused.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(refused.message())
                .contains("--accept resume-health-checks", "--accept keep-health-checks-off");

        second.accepted = Set.of("resume-health-checks");
        SwapTest.assertEnds(second, second.upgrade(), Outcome.UPGRADED, "2.5.1", "with the answer");
        assertThat(first.cluster.settings.inForce).isEmpty();
    }

    @Test
    void theCheckNamesEachLeftoverAndTellsAJobsSwitchFromAnUnknownOne() throws Exception {
        Simulation killed = killedWithChecksOff();
        killed.cluster.machines.forEach(machine -> machine.checks = false);
        assertThat(String.join("\n", Holds.OF_DRIVER.describe(killed.observer(), killed.cluster)))
                .contains("Job anna-1 on host has not ended", "Temporary settings are in force")
                .containsPattern("Health checks are off at .*, as a job has left it");

        Simulation idle = offByOperator();
        assertThat(Holds.OF_DRIVER.describe(idle.observer(), idle.cluster))
                .singleElement()
                .asString()
                .contains("Health checks are off", "no job has recorded that");
    }
}
