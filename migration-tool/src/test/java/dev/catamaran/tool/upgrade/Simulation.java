package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.driver.Admission;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.driver.InheritedJob;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobSpec.Purpose;
import dev.catamaran.tool.upgrade.job.JobStore;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.procedure.SingleRestart;
import dev.catamaran.tool.upgrade.route.Route;
import dev.catamaran.tool.upgrade.task.Options;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An operator who runs the driver on a simulated cluster, with a journal in memory. */
public final class Simulation implements JobStore {

    /** Passes through every handler, as {@code kill -9} does. */
    static final class Killed extends Error {
        Killed(String at) {
            super(at, null, false, false);
        }
    }

    private static final Map<String, UpgradeFile> FILES = new HashMap<>();

    final SimulatedCluster cluster;
    Platform platform;
    Optional<UpgradeFile> file = Optional.empty();
    Optional<Path> carriedFile = Optional.empty();
    Optional<Merger> merger = Optional.empty();

    Optional<String> until = Optional.empty();

    boolean confirms = true;
    boolean acceptMissing;
    boolean restoreEdits;
    boolean takeOver;
    boolean journalIsBroken;
    boolean undoesHarm;
    Set<String> accepted = Set.of();
    final List<Event> timeline = new ArrayList<>();
    final List<String> output = new ArrayList<>();
    final List<String> rawErrors = new ArrayList<>();

    private final String operator;
    private int jobs;
    private @Nullable JobProgress saved;
    private Optional<JobSpec> ended = Optional.empty();
    final Map<Saved<?>, Object> files = new HashMap<>();
    Holds holds = Holds.OF_DRIVER;
    private Optional<RegistryTable> export = Optional.empty();
    private Optional<RegistryTable> carried = Optional.empty();

    public Simulation(long seed) {
        this(new SimulatedCluster(seed, seed % 4 == 3 ? 5 : 3), "anna");
    }

    /** Another operator has a journal of their own. */
    Simulation(SimulatedCluster cluster, String operator) {
        this.cluster = cluster;
        this.platform = cluster;
        this.operator = operator;
    }

    private static synchronized UpgradeFile file(int size, String onHarm) {
        return FILES.computeIfAbsent(
                size + onHarm,
                key -> {
                    List<Member> members =
                            IntStream.rangeClosed(1, size)
                                    .mapToObj(i -> new Member("10.0.0." + i, 8848))
                                    .toList();
                    try {
                        return UpgradeFileReader.parse(
                                "upgrade.yaml",
                                Example.SYSTEMD
                                                .text(members, "/nacos")
                                                .replace("10m", "2m")
                                                .replace("on-harm: undo", onHarm)
                                        + "hooks: {before-node: [drain], after-node: [admit]}\n");
                    } catch (IOException | InvalidFileException e) {
                        throw new AssertionError(e);
                    }
                });
    }

    /** Takes the next job of the route. */
    Result upgrade() {
        return run(true, admission -> admission.begin(Purpose.UPGRADE));
    }

    /** Takes all jobs of the route that are left. */
    Result upgradeToTheEnd() {
        Result result = upgrade();
        List<String> route = cluster.swaps.releases;
        return result.outcome() == Outcome.UPGRADED
                        && !result.progress().spec().to().equals(route.get(route.size() - 1))
                ? upgradeToTheEnd()
                : result;
    }

    /** Also of a single server, as the handover asks for it. */
    Result restartAny() {
        return run(
                false,
                admission ->
                        hasUnfinishedJob() || observer().addresses().size() > 1
                                ? admission.begin(Purpose.RESTART)
                                : Optional.of(SingleRestart.of(admission)));
    }

    Result secure() {
        return run(false, admission -> admission.begin(Purpose.SECURE));
    }

    Result restart() {
        return run(false, admission -> admission.begin(Purpose.RESTART));
    }

    Result handover() {
        return run(false, admission -> admission.begin(Purpose.HANDOVER));
    }

    Result rollback() {
        cluster.mayStopAll = true;
        return run(false, admission -> Optional.of(admission.rollback()));
    }

    /** The number of the job that the next run resumes or begins. */
    int nextJob() {
        return saved == null ? jobs + 1 : jobs;
    }

    JobProgress progress() {
        return saved;
    }

    boolean hasUnfinishedJob() {
        return saved != null;
    }

    boolean isUndoing() {
        return saved != null && saved.has(Mark.UNDOING);
    }

    public Observer observer() {
        return new Observer(file.orElseGet(this::exampleFile), cluster, cluster, output::add);
    }

    private UpgradeFile exampleFile() {
        int size = cluster.machines.size();
        UpgradeFile file = file(Math.max(3, size), undoesHarm ? "on-harm: undo" : "");
        // an archive has the name of its release
        List<TargetPlugins> targets =
                cluster.swaps.releases.stream()
                        .map(release -> new TargetPlugins(release, List.of()))
                        .toList();
        if (!targets.isEmpty()) {
            file =
                    new UpgradeFile(
                            file.nodes().subList(0, size),
                            Optional.empty(),
                            file.contextPath(),
                            file.times(),
                            file.allowedMissing(),
                            file.commands(),
                            undoesHarm,
                            Optional.empty(),
                            size == 1
                                    ? Strategy.SINGLE
                                    : cluster.swaps.offline ? Strategy.OFFLINE : Strategy.ROLLING,
                            List.of(),
                            true,
                            true,
                            targets.subList(1, targets.size()),
                            file.rateLimit(),
                            targets.get(0));
        }
        return file;
    }

    @Override
    public void saveCarried(RegistryTable records, String source) throws IOException {
        carried = Optional.of(records);
        cluster.swaps.exported = records;
        if (carriedFile.isPresent()) {
            Files.writeString(carriedFile.get(), "export of " + source);
        }
    }

    @Override
    public Optional<RegistryTable> carried() {
        return carried;
    }

    @Override
    public Set<String> mergePacked(List<String> addresses, boolean withConfigs) throws IOException {
        return merger.isPresent() ? merger.get().merge(addresses) : cluster.swaps.merge(addresses);
    }

    @Override
    public RegistryTable mergedRecords() {
        return cluster.acknowledged;
    }

    interface Merger {
        Set<String> merge(List<String> addresses) throws IOException;
    }

    private interface Verb {
        Optional<JobProgress> admit(Admission admission)
                throws IOException, StepFailedException, InterruptedException;
    }

    private Result run(boolean goesOn, Verb verb) {
        Observer observer = observer();
        JobProgress progress;
        Route.Due due;
        try {
            Optional<Admission.Unfinished> own =
                    Optional.ofNullable(saved).map(it -> new Admission.Unfinished(id(), it));
            Optional<InheritedJob> inherited =
                    takeOver
                            ? Optional.of(
                                    InheritedJob.find(
                                            observer, platform.inspector(), own, accepted))
                            : Optional.empty();
            due =
                    Route.due(
                            observer.file(),
                            observer::state,
                            MemberVersion::parse,
                            takeOver
                                    ? inherited.flatMap(InheritedJob::job)
                                    : Optional.ofNullable(saved),
                            ended,
                            goesOn);
            due.accepted().addAll(accepted);
            observer = new Observer(due.file(), cluster, cluster, output::add);
            cluster.swaps.target = due.file().plugins().release();
            progress =
                    verb.admit(
                                    new Admission(
                                            observer,
                                            platform.inspector(),
                                            own,
                                            inherited,
                                            due.accepted()))
                            .orElseThrow(() -> new StepFailedException("nothing to do"));
        } catch (IOException | StepFailedException | InterruptedException refusal) {
            return new Result(
                    Outcome.REFUSED,
                    String.valueOf(refusal.getMessage()),
                    JobProgress.of(spec(Strategy.STAGED, "", ""), List.of()));
        }
        if (saved == null || takeOver) {
            jobs++;
            files.clear();
            export = Optional.empty();
            carried = Optional.empty();
        }
        Options options =
                new Options(
                        until,
                        acceptMissing,
                        takeOver,
                        preview -> confirms,
                        operator,
                        "host",
                        due.accepted(),
                        step -> confirms,
                        restoreEdits);
        Result result =
                new Driver(observer, cluster, holds, platform, this, progress, options).run();
        if (List.of(
                        Outcome.UPGRADED,
                        Outcome.ROLLED_BACK,
                        Outcome.REFUSED,
                        Outcome.RESTARTED,
                        Outcome.SECURED)
                .contains(result.outcome())) {
            saved = null;
        }
        if (result.outcome() == Outcome.UPGRADED || result.outcome() == Outcome.ROLLED_BACK) {
            ended =
                    Optional.of(result.progress().spec())
                            .filter(any -> !result.progress().rollback());
        }
        return result;
    }

    /** That of an upgrade, for tests that make a job by hand. */
    public static JobSpec spec(Strategy strategy, String from, String to) {
        return new JobSpec(
                Purpose.UPGRADE, strategy, from, to, JobSpec.Database.NONE, "", Set.of());
    }

    /** Kills the driver at this change from now on, and says whether the run got that far. */
    boolean isKilledAt(int change, Runnable run) {
        AtomicInteger left = new AtomicInteger(change);
        cluster.hook =
                what -> {
                    if (!what.equals("pause") && left.getAndDecrement() == 0) {
                        throw new Killed(what);
                    }
                };
        return isKilled(run);
    }

    private boolean isKilled(Runnable run) {
        try {
            run.run();
            return false;
        } catch (Killed killed) {
            return true;
        } finally {
            cluster.endWatcher();
            cluster.hook = what -> {};
        }
    }

    /** Kills the driver as soon as a condition holds, and says whether it did. */
    boolean isKilledWhen(BooleanSupplier condition, Runnable run) {
        cluster.hook =
                what -> {
                    if (condition.getAsBoolean()) {
                        throw new Killed(what);
                    }
                };
        return isKilled(run);
    }

    /** Every node runs this, with all acknowledged writes, and nothing of the driver is left. */
    void assertEndsOn(Software software, Result result, String which) {
        assertThat(result.outcome())
                .as("%s: %s", which, result.message())
                .isEqualTo(software == Software.NACOS_2 ? Outcome.UPGRADED : Outcome.ROLLED_BACK);
        assertThat(cluster.violations).as(which).isEmpty();
        assertThat(cluster.canaries).as(which).isEmpty();
        assertClientsAreServed(which);
        assertThat(cluster.companionRuns).as(which).isFalse();
        for (SimulatedCluster.Machine machine : cluster.machines) {
            assertThat(machine.process).as(which).isEqualTo(software);
            assertThat(machine.checks).as(which).isTrue();
            assertThat(machine.getsTraffic).as(which).isTrue();
            assertThat(machine.records).as(which).isEqualTo(cluster.acknowledged);
        }
    }

    /** Nothing is held or refused, and the operator's edit outlasts Nacos's delay. */
    void assertClientsAreServed(String which) {
        assertThat(cluster.restarts.holdingPushes).as(which).isEmpty();
        assertThat(cluster.restarts.lackingReports).as(which).isEmpty();
        assertThat(cluster.restarts.refusingWrites).as(which).isEmpty();
        assertThat(cluster.machines)
                .as(which)
                .allMatch(
                        one ->
                                cluster.restarts.access(one.address)
                                        == TrafficControl.Access.EVERYONE);
        cluster.advance(61_000);
        assertThat(cluster.restarts.offline).as("%s: the offline flag", which).isTrue();
    }

    @Override
    public String id() {
        return operator + "-" + jobs;
    }

    @Override
    public void save(JobProgress progress) throws IOException {
        if (journalIsBroken) {
            throw new IOException("the journal failed");
        }
        saved = progress;
        cluster.hook.accept("saved");
    }

    @Override
    public void saveExport(RegistryTable records, String source) {
        export = Optional.of(records);
    }

    @Override
    public Optional<RegistryTable> export() {
        return export;
    }

    @Override
    public void append(Event event) {
        timeline.add(event);
    }

    @Override
    public <T> void save(Saved<T> what, T value) {
        files.put(what, value);
    }

    @Override
    public <T> Optional<T> read(Saved<T> what) {
        return Optional.ofNullable(what.type().cast(files.get(what)));
    }

    @Override
    public void log(String line) {
        rawErrors.add(line);
    }

    /** The servers whose configs were exported. */
    final List<String> configExports = new ArrayList<>();

    @Override
    public void saveConfigs(ContentClient client, String source) {
        configExports.add(source);
    }
}
