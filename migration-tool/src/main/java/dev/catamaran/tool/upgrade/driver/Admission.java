package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.Handover;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.Mark;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Planner;
import dev.catamaran.tool.upgrade.plan.RunPlan;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.plan.SwapPlanner;
import dev.catamaran.tool.upgrade.restart.DoubleWrite;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides whether a run may begin, and with which steps. It changes no server.
 *
 * @param takeOver what the run inherits, if it replaces whichever job has the cluster
 */
public record Admission(
        Observer observer,
        Optional<Admission.Unfinished> unfinished,
        Optional<InheritedJob> takeOver) {

    /**
     * A job of this cluster that has not ended.
     *
     * @param id its id in the journal
     */
    public record Unfinished(String id, JobProgress progress) {}

    /**
     * The progress with which an upgrade begins or goes on. A new job begins with the check.
     *
     * @param accepted the settings whose loss the operator accepts
     */
    public JobProgress upgrade(Platform platform, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        refuseOtherDrivers();
        refuseUnfinishedRestart();
        Optional<JobProgress> resumed = resumed(job -> !job.rollback() && !job.restarts());
        if (resumed.isPresent()) {
            if (resumed.get().rollback()) {
                throw new StepFailedException(
                        "a rollback of this cluster has not ended. Finish it with catamaran upgrade"
                                + " rollback, or add --take-over to upgrade from here");
            }
            refuseAnotherInstallation(resumed.get());
            plan(resumed.get())
                    .lines(observer.state(), resumed.get().later())
                    .forEach(observer.log());
            return resumed.get();
        }
        CheckResult result = new UpgradeCheck(observer, platform).run(accepted);
        CheckText.notes(CheckText.withoutRoutine(result.notes())).forEach(observer.log());
        if (!result.findings().isEmpty()) {
            throw StepFailedException.of("the upgrade cannot begin", result.findings());
        }
        ClusterState cluster =
                observer.awaitState(
                        "a healthy cluster",
                        now -> now.unready(Step.of(Step.Kind.PREFLIGHT).allowed()));
        Way way = observer.file().way();
        List<Step> steps =
                way == Way.STAGED
                        ? Planner.upgrade(cluster, observer.file())
                        : SwapPlanner.upgrade(
                                cluster, way, result, way != Way.SINGLE && writesTwice());
        new RunPlan(observer.file(), steps, false)
                .lines(cluster, result.target())
                .forEach(observer.log());
        Map<Boolean, String> notes =
                result.notes().stream()
                        .map(note -> note.replace('\n', ' '))
                        .collect(
                                Collectors.partitioningBy(
                                        note -> note.contains(SecurityNotes.PREFIX),
                                        Collectors.joining("\n")));
        return JobProgress.of(false, steps, paused())
                .withReleases(
                        cluster.oldestRelease().map(MemberVersion::text).orElse(""),
                        result.target())
                .with(Mark.EXPOSURES, notes.getOrDefault(true, ""))
                .with(Mark.NOTES, notes.getOrDefault(false, ""));
    }

    private RunPlan plan(JobProgress progress) {
        return new RunPlan(
                observer.file(),
                progress.remaining(),
                progress.has(Mark.ANSWERED) && !progress.has(Mark.UNDOING));
    }

    /** A job is found by its addresses, which a cluster that was installed anew has too. */
    private void refuseAnotherInstallation(JobProgress progress)
            throws StepFailedException, InterruptedException {
        if (takeOver.isPresent() || progress.done().isEmpty() || progress.current().isEmpty()) {
            return;
        }
        // a server that has just started may list the lock late
        Observer.Check locked =
                () -> observer.isSurelyUnlocked() ? List.of("no server lists it") : List.of();
        if (!observer.poll("this job's lock", Duration.ofSeconds(10), locked).isEmpty()) {
            throw new StepFailedException(
                    "job %s has not ended, but no server has its lock, so another job has taken it over, or these addresses have been installed anew. Add --take-over to check and plan from the present state"
                            .formatted(unfinished.orElseThrow().id()));
        }
    }

    private void refuseUnfinishedRestart() throws StepFailedException {
        if (takeOver.isEmpty() && unfinished.filter(job -> job.progress().restarts()).isPresent()) {
            boolean secures = unfinished.get().progress().secures();
            throw new StepFailedException(
                    "a %s of this cluster has not ended. Finish it with catamaran upgrade %s, or add --take-over"
                            .formatted(
                                    secures ? "job" : "restart", secures ? "secure" : "restart"));
        }
    }

    /** The progress with which a rolling restart begins or goes on. */
    public JobProgress restart(Platform platform, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        if (observer.file().way() == Way.SINGLE && resumed(job -> true).isEmpty()) {
            throw new StepFailedException(
                    "a single server has no peer to take its clients. Restart it as you usually"
                            + " do");
        }
        observer.say("note: " + SecurityNotes.ROTATION);
        return restartAny(platform, accepted);
    }

    /** The same, also for a single server whose operator has agreed to the outage. */
    public JobProgress restartAny(Platform platform, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        refuseOtherDrivers();
        Optional<JobProgress> resumed = resumed(job -> job.restarts() && !job.secures());
        if (resumed.isPresent()) {
            if (resumed.get().secures()) {
                refuseUnfinishedRestart();
            }
            if (!resumed.get().restarts()) {
                throw new StepFailedException(
                        "an upgrade of this cluster has not ended. Finish it or roll it back"
                                + " first");
            }
            return resumed.get();
        }
        if (!observer.file().has(CommandName.STOP_SAME)) {
            throw new StepFailedException(
                    "your own commands cannot restart a cluster. Write a file with catamaran"
                            + " upgrade init --ssh, --compose or --statefulset");
        }
        refuseRestartOfTwo();
        Set<Software> allowed = Step.of(Step.Kind.RESTART).allowed();
        refuse(
                "a restart needs a healthy cluster of Nacos 2.x or 3.x. Repair what catamaran"
                        + " doctor reports, or upgrade first",
                observer.poll(
                        "a healthy cluster",
                        Duration.ofSeconds(15),
                        () -> observer.state().unready(allowed)));
        refuseUnprotectedRestart(platform, accepted);
        platform.inspector()
                .traffic()
                .describe()
                .forEach(note -> observer.say("note: " + note.replace(CheckResult.CALLERS, "")));
        String release =
                observer.awaitState("a healthy cluster", now -> now.unready(allowed))
                        .nodes()
                        .get(0)
                        .version();
        List<Step> steps =
                new ArrayList<>(List.of(new Step(Step.Kind.PREFLIGHT, 0, release, release)));
        for (int number = 1; number <= observer.file().nodes().size(); number++) {
            steps.add(new Step(Step.Kind.RESTART, number, release, release));
        }
        if (observer.file().way() != Way.SINGLE) {
            steps.add(new Step(Step.Kind.REBALANCE, 0, release, release));
        }
        return JobProgress.of(false, steps, paused());
    }

    /**
     * Checks the operator's definition of the servers. Returns the progress with which the
     * handover's restarts begin or go on; empty if it needs none.
     */
    public Optional<JobProgress> handover(Platform platform, Set<String> accepted)
            throws IOException, StepFailedException, InterruptedException {
        refuseOtherDrivers();
        Optional<JobProgress> open = knownJob();
        if (open.filter(JobProgress::secures).isPresent()) {
            refuseUnfinishedRestart();
        }
        if (open.filter(job -> !job.restarts()).isPresent()) {
            throw new StepFailedException(
                    "an upgrade of this cluster has not ended. Finish it or roll it back first");
        }
        Optional<Handover> handover = platform.inspector().handover();
        if (handover.isEmpty()) {
            return Optional.empty();
        }
        Handover.Result result = handover.get().check(accepted);
        if (!result.findings().isEmpty()) {
            throw StepFailedException.of(
                    "the handover cannot begin, and no server was changed", result.findings());
        }
        result.notes().forEach(observer::warn);
        return result.needsRestart() || open.isPresent()
                ? Optional.of(restartAny(platform, accepted))
                : Optional.empty();
    }

    /**
     * The progress with which {@code upgrade secure} begins or goes on; empty if nothing is to do.
     */
    public Optional<JobProgress> secure(Platform platform, Set<String> accepted)
            throws IOException, StepFailedException, InterruptedException {
        refuseOtherDrivers();
        Optional<JobProgress> resumed = resumed(JobProgress::secures);
        if (resumed.isPresent() && !resumed.get().secures()) {
            refuseUnfinishedRestart();
            throw new StepFailedException(
                    "an upgrade of this cluster has not ended. Finish it or roll it back first");
        }
        if (resumed.isPresent()) {
            return resumed;
        }
        Set<Software> allowed = Step.of(Step.Kind.SECURE_SETTINGS).allowed();
        refuse(
                "secure needs a healthy Nacos 2.x or 3.x. Repair what catamaran doctor reports, or"
                        + " upgrade first",
                observer.poll(
                        "a healthy cluster",
                        Duration.ofSeconds(15),
                        () -> observer.state().unready(allowed)));
        Optional<SecurePlan> plan =
                new SecureCheck(observer, platform.inspector(), accepted).plan();
        if (plan.stream()
                .flatMap(one -> one.steps().stream())
                .anyMatch(step -> step.kind() == Step.Kind.RESTART)) {
            refuseRestartOfTwo();
            refuseUnprotectedRestart(platform, accepted);
        }
        plan.ifPresent(one -> one.lines().forEach(observer.log()));
        return plan.map(one -> JobProgress.of(false, one.steps(), paused()));
    }

    private void refuseUnprotectedRestart(Platform platform, Set<String> accepted)
            throws StepFailedException, InterruptedException {
        List<Finding> findings =
                UpgradeCheck.missingFilters(observer.file(), platform.inspector(), accepted);
        if (!findings.isEmpty()) {
            throw StepFailedException.of("the restarts cannot begin", findings);
        }
    }

    private void refuseRestartOfTwo() throws StepFailedException {
        if (observer.addresses().size() == 2) {
            throw new StepFailedException(
                    "this needs restarts, and two servers lose their raft majority with each. Add a"
                            + " third server, or make the change and restart them yourself in a"
                            + " maintenance window");
        }
    }

    private boolean writesTwice() throws StepFailedException, InterruptedException {
        Map<String, Stores> stores =
                observer.retry("the state of the double write", new DoubleWrite(observer)::stores);
        return !stores.values().stream().allMatch(Stores::isClosed);
    }

    /**
     * The progress with which a rollback begins or goes on.
     *
     * @param targetRelease that of a single server that no longer starts after its upgrade
     */
    public JobProgress rollback(Supplier<Optional<String>> targetRelease)
            throws StepFailedException {
        JobProgress back = planRollback(targetRelease);
        String release =
                back.current()
                        .map(Step::from)
                        .filter(from -> !from.isEmpty())
                        .orElse(back.earlier());
        plan(back).rollbackLines(release).forEach(observer.log());
        return back;
    }

    private JobProgress planRollback(Supplier<Optional<String>> targetRelease)
            throws StepFailedException {
        refuseOtherDrivers();
        refuseUnfinishedRestart();
        Optional<JobProgress> resumed = resumed(job -> !job.restarts());
        if (resumed.isPresent() && resumed.get().rollback()) {
            return resumed.get();
        }
        ClusterState cluster = observer.state();
        Optional<String> replacing = knownJob().flatMap(job -> job.mark(Mark.NODE));
        if (observer.file().way() != Way.STAGED) {
            return swapBack(cluster, replacing, targetRelease);
        }
        refuse("the rollback cannot begin", Planner.rollbackObstacles(cluster, replacing));
        if (unfinished.isEmpty()
                && takeOver.isEmpty()
                && cluster.running(Software.CATAMARAN).isEmpty()) {
            throw new StepFailedException("every node runs Nacos 1.x already");
        }
        List<Step> steps = Planner.rollback(cluster, observer.file());
        JobProgress back = turnedBack(steps);
        // a node that was left half replaced goes back first, while the others keep their majority
        Optional<String> down = replacing.filter(node -> cluster.node(node).member().isEmpty());
        return down.filter(node -> !cluster.node(node).runs(Software.NACOS_1))
                .map(node -> back.with(Mark.NODE, node))
                .orElse(back);
    }

    private JobProgress swapBack(
            ClusterState cluster,
            Optional<String> replacing,
            Supplier<Optional<String>> targetRelease)
            throws StepFailedException {
        Optional<JobProgress> job = knownJob();
        if (hasReplacedNothing(cluster, job)) {
            // this rollback only releases what the job holds
            String release = cluster.nodes().get(0).version();
            return turnedBack(List.of(new Step(Step.Kind.PREFLIGHT, 0, release, release)));
        }
        List<Step> steps;
        Optional<String> first;
        if (observer.file().way().hasOutage()) {
            NodeState server =
                    cluster.nodes().stream()
                            .filter(node -> node.release().isPresent())
                            .findFirst()
                            .orElse(cluster.nodes().get(0));
            Optional<String> known = job.map(JobProgress::target);
            if (known.isEmpty() && server.runs(Software.NONE)) {
                known = targetRelease.get();
            }
            String target = known.orElse(server.version());
            if (server.release().isEmpty() && known.isEmpty()) {
                throw new StepFailedException(
                        "the rollback cannot begin: "
                                + String.join("; ", server.problems())
                                + ". Start the new server, or the old one by hand");
            }
            if (!(job.isEmpty()
                    ? known.isPresent() || server.runsRelease(NacosReleases::canBeSingleTarget)
                    : replacing.isPresent() || server.runsAtLeast(target))) {
                throw new StepFailedException("the server has not been replaced");
            }
            steps = List.of(new Step(Step.Kind.RETURN, 0, "", target));
            first = Optional.of(cluster.nodes().get(0).address());
        } else {
            steps =
                    job.flatMap(JobProgress::current)
                            .or(() -> takeOver.flatMap(any -> rollBetween(cluster)))
                            .map(step -> SwapPlanner.rollback(cluster, step, replacing))
                            .orElse(List.of());
            if (steps.isEmpty()) {
                throw new StepFailedException(
                        "no server can go back: a roll returns only while it is unfinished, and a"
                                + " server of the earlier release runs");
            }
            // a node that was left half replaced goes back first, while the others keep their
            // majority
            first = replacing.filter(node -> !cluster.node(node).runsBefore(steps.get(0).to()));
        }

        JobProgress back =
                first.map(node -> turnedBack(steps).with(Mark.NODE, node))
                        .orElse(turnedBack(steps));
        if (observer.file().way().hasOutage() && replacing.isPresent()) {
            JobProgress upgrade = job.orElseThrow();
            // the old servers of such an undo may have newer writes than the target, which had no
            // client
            boolean isUndone = upgrade.hasBegun(CommandName.PUT_BACK, replacing.get());
            if (!isUndone
                    && (upgrade.has(Mark.ANSWERED)
                            || upgrade.hasBegun(CommandName.START_NEW, replacing.get()))) {
                back = back.with(Mark.TARGET_STARTED, "yes");
            }
            // A server that the step or its undo has only just started lacks the operators'
            // edits, so the baseline from before its start stays.
            boolean justStarted =
                    upgrade.hasBegun(CommandName.START_OLD, replacing.get())
                            || upgrade.has(Mark.EDITS_PENDING)
                            || (!upgrade.has(Mark.OUTAGE)
                                    && cluster.nodes().get(0).runsAtLeast(upgrade.target()));
            if (takeOver.isEmpty() && upgrade.has(Mark.BASELINE) && justStarted) {
                back = back.with(Mark.BASELINE, "yes");
            }
        }
        return back;
    }

    private JobProgress turnedBack(List<Step> steps) {
        Optional<JobProgress> upgrade = resumed(job -> !job.restarts());
        if (upgrade.isEmpty()) {
            return JobProgress.of(true, steps, paused());
        }
        JobProgress back = upgrade.get().turnedBack(steps);
        List<String> unsettled =
                observer.addresses().stream()
                        .filter(upgrade.get()::leftEarlierServerUnsettled)
                        .toList();
        return unsettled.isEmpty() ? back : back.with(Mark.UNSETTLED, String.join(" ", unsettled));
    }

    private boolean hasReplacedNothing(ClusterState cluster, Optional<JobProgress> job) {
        return runsOneRelease(cluster)
                && job.map(
                                known ->
                                        observer.file().way() == Way.ROLLING
                                                && known.earlier()
                                                        .equals(cluster.nodes().get(0).version()))
                        .orElseGet(() -> takeOver.isPresent() && !observer.locks().isEmpty());
    }

    private static boolean runsOneRelease(ClusterState cluster) {
        return cluster.nodes().stream()
                        .map(NodeState::release)
                        .distinct()
                        .toList()
                        .equals(List.of(cluster.oldestRelease()))
                && cluster.oldestRelease().isPresent();
    }

    /** The step that has left two releases in a cluster, for a job that has shared no progress. */
    private static Optional<Step> rollBetween(ClusterState cluster) {
        return cluster.oldestRelease()
                .flatMap(
                        oldest ->
                                cluster.nodes().stream()
                                        .flatMap(node -> node.release().stream())
                                        .filter(release -> release.compareTo(oldest) > 0)
                                        .findFirst()
                                        .map(
                                                later ->
                                                        new Step(
                                                                Step.Kind.ROLL,
                                                                1,
                                                                oldest.text(),
                                                                later.text())));
    }

    /** The job that this run continues: its own, or an inherited one of the right kind. */
    private Optional<JobProgress> resumed(Predicate<JobProgress> fits) {
        return takeOver.isEmpty()
                ? unfinished.map(Unfinished::progress)
                : takeOver.get().job().filter(fits).map(job -> job.withHolds(paused()));
    }

    private Optional<JobProgress> knownJob() {
        return takeOver.flatMap(InheritedJob::job).or(() -> unfinished.map(Unfinished::progress));
    }

    /** The holds that a new job must release for its predecessor. */
    private List<String> paused() {
        return takeOver.map(InheritedJob::holds).orElse(List.of());
    }

    private void refuseOtherDrivers() throws StepFailedException {
        if (takeOver.isEmpty()) {
            refuse(
                    "another driver has locked this cluster",
                    observer.otherDrivers(unfinished.map(Unfinished::id).orElse("")));
        }
    }

    private static void refuse(String why, List<String> problems) throws StepFailedException {
        if (!problems.isEmpty()) {
            throw new StepFailedException(why, problems);
        }
    }
}
