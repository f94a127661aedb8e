package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.TrialClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An operator who takes one scenario to its end with a real platform, despite at most one fault.
 */
public final class ScenarioRun {

    /** What the operator does after the fault. */
    enum Recovery {
        RESUME,
        ROLL_BACK
    }

    /**
     * One command of the operator.
     *
     * @param hanging the release whose servers never answer
     * @param release what every node runs afterwards; empty if the stage only leads to the next
     */
    private record Stage(Outcome outcome, String hanging, String release, boolean withFaults) {}

    UnaryOperator<Platform> plantedBug = platform -> platform;
    Set<String> accepted = Set.of();

    /** Replaces the order in which the platform wants its servers rolled. */
    public List<String> order = List.of();

    private final Scenario scenario;
    private final Path folder;
    private final Faults faults;
    private Setup setup;
    private Path job;
    private UpgradeFile file;
    private SimulatedCluster cluster;
    private Simulation operator;
    private SimulatedProcesses processes;

    ScenarioRun(Scenario scenario, Path folder, Optional<Faults.Point> point) {
        this.scenario = scenario;
        this.folder = folder;
        this.faults = new Faults(point, this::follow);
    }

    /** A run without a fault, whose commands a test gives one by one. */
    public ScenarioRun(Scenario scenario, Path folder) {
        this(scenario, folder, Optional.empty());
    }

    public Scenario scenario() {
        return scenario;
    }

    /** The folder of upgrade.yaml, which only this run uses. */
    public Path folder() {
        return folder;
    }

    /** The folder of the current job. */
    public Path job() {
        return job;
    }

    public Faults faults() {
        return faults;
    }

    /** Available once the set-up is installed. */
    public SimulatedProcesses processes() {
        return processes;
    }

    /** The virtual time. */
    public long nowMs() {
        return cluster == null ? 0 : cluster.nowMs();
    }

    private void follow() {
        try {
            if (processes != null) {
                processes.follow();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stage upgrade(boolean withFaults) {
        return new Stage(Outcome.UPGRADED, "", scenario.to(), withFaults);
    }

    private Stage pause(boolean withFaults) {
        return new Stage(Outcome.PAUSED, "", "", withFaults);
    }

    private Stage rollback() {
        return new Stage(Outcome.ROLLED_BACK, "", scenario.from(), true);
    }

    private List<Stage> stages() {
        return switch (scenario.direction()) {
            case FORWARD ->
                    scenario.has(Option.DELETED_PODS)
                            ? List.of(pause(true), upgrade(true))
                            : List.of(upgrade(true));
            case RESTART -> List.of(new Stage(Outcome.RESTARTED, "", scenario.from(), true));
            case ROLLBACK ->
                    List.of(
                            scenario.way().hasOutage()
                                    ? new Stage(Outcome.UPGRADED, "", "", false)
                                    : pause(false),
                            rollback());
            case UNDO ->
                    scenario.way() == Strategy.STAGED
                            ? List.of(
                                    new Stage(Outcome.UNDONE, Setup.MEMBER, scenario.from(), true),
                                    new Stage(Outcome.UNDONE, scenario.to(), Setup.MEMBER, true),
                                    upgrade(false))
                            : List.of(
                                    new Stage(Outcome.UNDONE, scenario.to(), scenario.from(), true),
                                    upgrade(false));
        };
    }

    void play(Setup given, Recovery recovery) throws Exception {
        try {
            install(given);
            for (Stage stage : stages()) {
                boolean struckEarlier = faults.hasStruck();
                Optional<Driver.Result> result = run(stage);
                if (scenario.has(Option.DELETED_PODS) && !hasFinished(result)) {
                    deletePods();
                }
                if (!struckEarlier && faults.hasStruck() && !hasFinished(result)) {
                    if (!setup.reactionTime().isZero()) {
                        cluster.advance(setup.reactionTime().toMillis());
                    }
                    if (recovery == Recovery.ROLL_BACK && rollsBack()) {
                        return;
                    }
                    result = resume(stage);
                    if (stage.outcome() == Outcome.UNDONE
                            && result.orElseThrow().message().contains("clients could reach")) {
                        // the filters lapsed while no driver ran, so only a rollback is safe
                        assertThat(rollsBack()).isTrue();
                        return;
                    }
                }
                verify(stage, result.orElseThrow());
            }
        } finally {
            close();
        }
    }

    /**
     * While no driver runs, each pod must return with its release. Only the one that is being
     * replaced may wait.
     */
    private void deletePods() throws IOException {
        Optional<String> replacing =
                Optional.ofNullable(operator.progress())
                        .flatMap(progress -> progress.mark(Mark.NODE));
        for (SimulatedCluster.Machine machine : cluster.machines) {
            Optional<String> release = setup.server(machine.address).map(Setup.Server::release);
            setup.deletePod(machine.address);
            Optional<String> returned = setup.server(machine.address).map(Setup.Server::release);
            if (release.isPresent() && returned.equals(release)) {
                processes.adopt(machine);
            } else {
                assertThat(replacing)
                        .as("%s ran %s, and returned with %s", machine.address, release, returned)
                        .contains(machine.address);
                processes.follow();
            }
            if (scenario.has(Option.ORDERED) && !cluster.answers(machine)) {
                // Kubernetes would create no higher pod until this one is Ready
                return;
            }
        }
    }

    /** Runs the upgrade, and leaves the judgement to the caller. */
    Driver.Result upgradeOnce(Setup given) throws Exception {
        try {
            install(given);
            return run(upgrade(false)).orElseThrow();
        } finally {
            close();
        }
    }

    public void requireUpgrade() throws Exception {
        require(upgrade(false));
    }

    public void requirePause() throws Exception {
        require(pause(false));
    }

    public void requireRollback() throws Exception {
        require(rollback());
    }

    private void require(Stage stage) throws Exception {
        verify(stage, run(stage).orElseThrow());
    }

    /** Runs a rollback, and leaves the judgement to the caller. */
    public Driver.Result tryRollback(String... accepted) throws IOException {
        operator.accepted = Set.of(accepted);
        return run(rollback()).orElseThrow();
    }

    /** What would have harmed a real cluster so far. */
    public List<String> violations() {
        return cluster.violations;
    }

    public void close() throws Exception {
        HostNames.askFirst(host -> Optional.empty());
        setup.close();
    }

    private static boolean hasFinished(Optional<Driver.Result> result) {
        return result.map(Driver.Result::outcome)
                .filter(Set.of(Outcome.UPGRADED, Outcome.ROLLED_BACK, Outcome.RESTARTED)::contains)
                .isPresent();
    }

    private Optional<Driver.Result> resume(Stage stage) throws IOException {
        if (operator.isUndoing()) {
            Driver.Result undone = run(stage).orElseThrow();
            assertThat(undone.outcome()).as(undone.message()).isIn(Outcome.UNDONE, Outcome.FAILED);
        }
        return run(stage);
    }

    /** Returns false if no server has been replaced yet, or if the way back has ended. */
    private boolean rollsBack() throws Exception {
        if (scenario.way().hasOutage() && !operator.hasUnfinishedJob()) {
            // the check has not passed, and the command line refuses this before the driver runs
            return false;
        }
        Driver.Result result = run(rollback()).orElseThrow();
        if (result.outcome() == Outcome.REFUSED) {
            assertThat(result.message())
                    .containsAnyOf(
                            "is FINALIZED",
                            "runs Nacos 1.x already",
                            "has not been replaced",
                            "no server can go back",
                            "a switch is under way");
            cluster.mayStopAll = false;
            return false;
        }
        verify(rollback(), result);
        return true;
    }

    public void install(Setup given) throws Exception {
        setup = given;
        file = UpgradeFileReader.parse("upgrade.yaml", setup.install());
        cluster = new SimulatedCluster(scenario.toString().hashCode(), file.addresses());
        file.companion().ifPresent(companion -> cluster.companion = companion.address());
        cluster.hasHooks = false;
        cluster.dropsCalls = false;
        cluster.restarts.hasFilter = false;
        cluster.hook = what -> faults.beforeClusterEvent(what.equals("pause"));
        cluster.machines.forEach(machine -> machine.version = scenario.from());
        if (scenario.way() != Strategy.STAGED) {
            cluster.swaps.begin(scenario.from());
        }
        cluster.swaps.offline = scenario.way() == Strategy.OFFLINE;
        operator = new Simulation(cluster, "anna");
        operator.file = Optional.of(file);
        operator.accepted = accepted;
        processes = new SimulatedProcesses(cluster, setup, scenario);
        operator.merger = Optional.of(addresses -> processes.log().merge(job, addresses));
        processes.adopt();
        processes.write();
    }

    /** Runs a new process of the driver. Returns nothing if it is killed. */
    private Optional<Driver.Result> run(Stage stage) throws IOException {
        faults.beginRun(stage.withFaults() && !faults.hasStruck());
        processes.hanging = stage.hanging();
        operator.until =
                Optional.of(scenario.way() == Strategy.STAGED ? "jraft" : "roll-2")
                        .filter(step -> stage.outcome() == Outcome.PAUSED);
        job = Files.createDirectories(folder.resolve("job-" + operator.nextJob()));
        operator.carriedFile = Optional.of(CommandProcess.carriedFile(job));
        try {
            Platform real =
                    setup.open(
                            new PlatformContext(
                                    file,
                                    folder,
                                    job,
                                    setup.programs(),
                                    new PassingTrial(),
                                    cluster,
                                    operator.output::add));
            operator.platform =
                    new ObservedPlatform(plantedBug.apply(real), cluster, processes, faults, order);
            return Optional.of(
                    switch (stage.outcome()) {
                        case ROLLED_BACK -> operator.rollback();
                        case RESTARTED -> operator.restartAny();
                        default -> operator.upgrade();
                    });
        } catch (Simulation.Killed killed) {
            operator.output.add("KILLED at " + killed.getMessage());
            return Optional.empty();
        } finally {
            cluster.endWatcher();
            faults.beginRun(false);
        }
    }

    private void verify(Stage stage, Driver.Result result) throws Exception {
        assertThat(cluster.violations).as("violations").isEmpty();
        assertThat(result.outcome()).as(result.message()).isEqualTo(stage.outcome());
        if (stage.release().isEmpty()) {
            return;
        }
        assertServes(stage.release(), "at the end");
        operator.assertClientsAreServed("at the end");
        for (SimulatedCluster.Machine machine : cluster.machines) {
            assertThat(machine.checks).as("expiry checks").isTrue();
            assertThat(machine.records).isEqualTo(cluster.acknowledged);
        }
        processes.write();
        if (stage.outcome() != Outcome.UNDONE) {
            assertThat(cluster.canaries).isEmpty();
            setup.assertHandedBack();
        }
        setup.reboot();
        assertServes(stage.release(), "after a reboot");
        processes.adopt();
        processes.follow();
        assertThat(cluster.companionRuns && stage.outcome() != Outcome.UNDONE)
                .as("a companion is left")
                .isFalse();
        assertThat(cluster.violations).as("violations after a reboot").isEmpty();
    }

    private void assertServes(String release, String when) throws IOException {
        for (String address : file.addresses()) {
            assertThat(setup.server(address).map(Setup.Server::release))
                    .as("%s %s", address, when)
                    .contains(release);
            assertThat(setup.isOpen(address)).as("%s is open %s", address, when).isTrue();
        }
    }

    /** The last lines that the driver has printed. */
    String output() {
        List<String> lines = operator == null ? List.of() : operator.output;
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }

    private static final class PassingTrial extends TrialClient {
        PassingTrial() {
            super(() -> new Credentials("admin", "password"), Set.of());
        }

        @Override
        public boolean isReady(ServerAddress trial) {
            return true;
        }

        @Override
        public Exercise begin(Member node, String contextPath, SettingsReport settings) {
            return trial -> List.of();
        }
    }
}
