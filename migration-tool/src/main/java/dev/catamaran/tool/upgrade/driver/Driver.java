package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.ClientBarrier;
import dev.catamaran.tool.upgrade.ClusterClient;
import dev.catamaran.tool.upgrade.JobProgress;
import dev.catamaran.tool.upgrade.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.JobStore;
import dev.catamaran.tool.upgrade.Mark;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.RunningJob;
import dev.catamaran.tool.upgrade.Saved;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.gate.Canaries;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.StepAlarm;
import dev.catamaran.tool.upgrade.gate.Timeline;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.Planner;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.restart.DoubleWrite;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.Holds;
import dev.catamaran.tool.upgrade.restart.Outage;
import dev.catamaran.tool.upgrade.restart.RaftSnapshots;
import dev.catamaran.tool.upgrade.restart.RestartStep;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Takes the steps of a job one after the other, each followed by its gate. */
public final class Driver {

    private static final long SOAK_ROUND_MS = 60_000;

    /** How a run ends. */
    public enum Outcome {
        UPGRADED,
        ROLLED_BACK,
        /** It reached the step that it was to stop after. */
        PAUSED,
        /** A step without a way back is next, and was not confirmed. */
        UNCONFIRMED,
        /** It ended before any server was changed. */
        REFUSED,
        FAILED,
        INTERRUPTED,
        /** A step failed or did harm, and was taken back. */
        UNDONE,
        RESTARTED,
        SECURED
    }

    /**
     * The end of a run.
     *
     * @param message why, where the outcome does not say it
     */
    public record Result(Outcome outcome, String message, JobProgress progress) {}

    /**
     * What the operator asked of this run.
     *
     * @param until the name of the last step to take
     * @param acceptMissing whether the first step's gate tolerates any number of missing instances
     * @param takeOver whether the cluster's lock is taken from any other job
     * @param confirmsFinalize asked with the dry run of FINALIZED
     * @param accepted the settings and probes whose change the operator accepts
     * @param confirms asked before any other step that {@link Step#needsConsent needs consent}
     * @param restoreEdits whether the edits that an earlier run has named as lost are set again
     */
    public record Options(
            Optional<String> until,
            boolean acceptMissing,
            boolean takeOver,
            Predicate<OrderResult> confirmsFinalize,
            String operator,
            String host,
            Set<String> accepted,
            Predicate<Step> confirms,
            boolean restoreEdits) {}

    private final Observer observer;
    private final UpgradeFile file;
    private final Options options;
    private final RunningJob job;
    private final Canaries canaries;
    private final Gate gate;
    private final Watcher watcher;
    private final PhaseChange phases;
    private final Timeline timeline;
    private final RunContext context;
    private final Holds holds;
    private final RestartStep restarts;
    private final CompanionControl companion;
    private final SecureSteps secure;
    private boolean mustTakeLock;
    private AllowedMissing allowedMissing;

    public Driver(
            Observer unwatched,
            ClusterClient cluster,
            Holds holds,
            Platform platform,
            JobStore store,
            JobProgress progress,
            Options options) {
        this.timeline = new Timeline(unwatched, store);
        StepAlarm alarm = new StepAlarm(platform, timeline);
        this.observer = unwatched.with(alarm);
        ClientBarrier barrier = new ClientBarrier(observer, platform.inspector().traffic());
        this.watcher = new Watcher(timeline, cluster, alarm, barrier);
        this.file = observer.file();
        this.options = options;
        this.job = new RunningJob(observer, cluster, platform, store, progress);
        this.canaries = new Canaries(observer, cluster, store.id(), options.host());
        this.gate = new Gate(observer, job, canaries, timeline, options.accepted());
        this.context = RunContext.of(observer, job, gate, watcher, barrier);
        this.holds = holds;
        this.restarts = new RestartStep(context);
        this.companion = new CompanionControl(observer, job, watcher);
        this.secure = new SecureSteps(observer, job, options.accepted());
        this.mustTakeLock = options.takeOver();
        this.phases =
                new PhaseChange(
                        observer,
                        job,
                        options.operator(),
                        (progress.rollback() ? "rollback" : "upgrade") + " job " + store.id());
        this.allowedMissing = options.acceptMissing() ? AllowedMissing.ALL : file.allowedMissing();
    }

    /** Runs until the job ends or stops; however it stops, its holds are released. */
    public Result run() {
        Result result = runSteps();
        if (result.outcome() != Outcome.FAILED && result.outcome() != Outcome.UNDONE) {
            return result;
        }
        StringBuilder message = new StringBuilder(result.message());
        job.bootProblems().stream()
                .filter(problem -> !result.message().contains(problem))
                .forEach(problem -> message.append('\n').append(problem));
        return new Result(result.outcome(), message.toString(), result.progress());
    }

    private Result runSteps() {
        try {
            job.update(progress -> progress);
            if (!job.progress().done().isEmpty()) {
                timeline.record(
                        Event.Kind.RESUMED,
                        "a new run resumed the job; between runs the cluster is not watched");
            }
            job.share();
            job.resumeRoll();
            takeLock();
            holds.release(context, Hold.Occasion.RESUME);
            Optional<String> undoing = job.mark(Mark.UNDOING);
            if (undoing.isPresent()) {
                watcher.watch(job.step());
                return undo(undoing.get());
            }
            if (options.restoreEdits()) {
                gate.edits().restoreReported();
            }
            Outcome outcome = takeSteps();
            endRun();
            if (job.progress().current().isEmpty()) {
                takeLock();
                canaries.unlock();
                job.share();
            }
            return new Result(outcome, "", job.progress());
        } catch (StepFailedException e) {
            String cause = String.valueOf(e.getMessage());
            return undoesHarm()
                            && !(e instanceof StepFailedException.UndoWouldNotHelp)
                            && job.progress().current().filter(this::hasChangeToUndo).isPresent()
                    ? undo(cause)
                    : stop(Outcome.FAILED, cause);
        } catch (IOException e) {
            return stop(Outcome.FAILED, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            return interrupted("");
        } catch (RuntimeException bug) {
            stop(Outcome.FAILED, bug.toString());
            throw bug;
        } finally {
            watcher.close();
        }
    }

    private void takeLock() throws StepFailedException, InterruptedException {
        mustTakeLock = mustTakeLock && !canaries.takeOver();
    }

    private void endRun() throws StepFailedException, InterruptedException {
        watcher.close();
        holds.release(context, Hold.Occasion.CALM);
        canaries.remove();
    }

    private boolean undoesHarm() {
        return file.undoesHarm() && !job.progress().rollback();
    }

    private boolean hasChangeToUndo(Step step) {
        return switch (step.kind()) {
            case CATAMARAN, NACOS2, ROLL, LAST_ROLL, REPLACE -> restarts.hasStoppedServer();
            case MIRRORING, JRAFT -> job.has(Mark.ORDERED);
            default -> false;
        };
    }

    /** Takes the current step back, and returns the result for the operator. */
    private String takeBack(Step step)
            throws IOException, StepFailedException, InterruptedException {
        Consumer<String> announce =
                how -> {
                    observer.say("undoing " + step.name() + ": " + how);
                    timeline.record(Event.Kind.UNDO, "undoing " + step.name() + ": " + how);
                };
        if (step.kind() != Step.Kind.MIRRORING && step.kind() != Step.Kind.JRAFT) {
            return "The step was undone: "
                    + restarts.undo(announce)
                    + "."
                    + gate.edits().describeLost();
        }
        Phase to = step.kind() == Step.Kind.JRAFT ? Phase.MIRRORING : Phase.LEGACY;
        announce.accept("the members go back to " + to);
        phases.moveTo(to, Phase.LEGACY);
        return "The step was undone: the members are in " + to + " again.";
    }

    /** Like a step, an undo goes on in the next run if this one is killed. */
    private Result undo(String cause) {
        try {
            watcher.alarm().disarm();
            job.set(Mark.UNDOING, cause);
            job.share();
            context.drain().finish();
            String undone;
            try {
                undone = takeBack(job.step());
            } catch (StepFailedException.NoReturn refusal) {
                timeline.record(Event.Kind.UNDO, String.valueOf(refusal.getMessage()));
                job.clear(Mark.UNDOING);
                return stop(Outcome.FAILED, cause + "\n" + refusal.getMessage());
            }
            timeline.record(Event.Kind.UNDO, undone);
            StepResult failure = result(job.step(), cause + Outage.describe(job));
            // the step will begin anew, with another baseline
            job.update(progress -> progress.withFailure(failure).withMarks(Map::clear));
            job.share();
            endRun();
            return new Result(Outcome.UNDONE, cause + "\n" + undone, job.progress());
        } catch (StepFailedException | IOException e) {
            return stop(
                    Outcome.FAILED,
                    "%s\nThe undo failed too, and the next run resumes the undo: %s"
                            .formatted(cause, e.getMessage()));
        } catch (InterruptedException e) {
            return interrupted(cause + "\n");
        }
    }

    private Result interrupted(String before) {
        String unmet = watcher.alarm().unmet();
        return stop(
                Outcome.INTERRUPTED,
                before
                        + "the driver was told to stop"
                        + (unmet.isEmpty() ? "" : " while it waited for " + unmet));
    }

    private Outcome takeSteps() throws IOException, StepFailedException, InterruptedException {
        List<Step> steps = job.progress().steps();
        int last =
                options.until()
                        .map(name -> Planner.position(steps, name).orElseThrow())
                        .orElse(steps.size() - 1);
        for (int i = job.progress().done().size(); i <= last; i++) {
            Step step = steps.get(i);
            String position = "[%d/%d] ".formatted(i + 1, steps.size());
            observer.log().accept(position + step.name() + ": " + step.title());
            takeLock();
            // the cluster may take no write until the inherited restart has ended
            if (!mustTakeLock || !isInRestart()) {
                canaries.requireNoOtherDriver();
                canaries.renewLock();
            }
            watcher.watch(step);
            if (undoesHarm()) {
                watcher.alarm().arm();
            }
            if (step.kind() == Step.Kind.LAST_ROLL && step.crossesTo3x()) {
                observer.say(
                        "Before the last server of 2.x stops: "
                                + PublicRoutes.balancerAdvice(step.to()));
            }
            if (step.needsConsent() && !job.has(Mark.BEGAN) && !options.confirms().test(step)) {
                return Outcome.UNCONFIRMED;
            }
            job.markTime(Mark.BEGAN);
            companion.restartIfEnded(step);
            if (step.kind() != Step.Kind.PREFLIGHT) {
                protect(step);
            }
            if (step.kind() == Step.Kind.FINALIZED && !mayFinalize(step)) {
                job.clear(Mark.BEGAN);
                return Outcome.UNCONFIRMED;
            }
            String summary = take(step) + Outage.describe(job);
            String gaps = watcher.endStep();
            // a single server's outage includes them, and a resumed run has watched only a part
            boolean included = file.way().hasOutage() && job.has(Mark.OUTAGE);
            StepResult result = result(step, included ? summary : summary + gaps);
            // a rollback may follow a step that failed with any node out of service
            returnToService(
                    (job.progress().rollback() && i == steps.size() - 1)
                                    || (file.way() == Way.OFFLINE && job.has(Mark.NODE))
                            ? file.addresses()
                            : job.mark(Mark.NODE).stream().toList());
            if (i == steps.size() - 1 && !job.progress().restarts()) {
                job.once(CommandName.HAND_BACK, file.addresses().get(0));
                blockOldRelease();
            }
            if (i == last) {
                job.requireSameAfterReboot();
            }
            job.update(progress -> progress.withDone(result));
            if (job.progress().current().isPresent()) {
                job.share();
            }
            long seconds = (result.endedMs() - result.beganMs()) / 1000;
            observer.say("done in %d s: %s".formatted(seconds, result.summary()));
            allowedMissing = file.allowedMissing();
        }
        if (job.progress().current().isPresent()) {
            return Outcome.PAUSED;
        }
        if (job.progress().restarts()) {
            return job.progress().secures() ? Outcome.SECURED : Outcome.RESTARTED;
        }
        return job.progress().rollback() ? Outcome.ROLLED_BACK : Outcome.UPGRADED;
    }

    /** Another tool may still know the old release, as helm rollback does. */
    private void blockOldRelease() throws InterruptedException {
        for (String node : job.progress().rollback() ? List.<String>of() : file.addresses()) {
            try {
                job.inspector().settingsControl().blockOldReleases(node);
            } catch (IOException e) {
                observer.warn(
                        "an old release could still start on the data of %s: %s"
                                .formatted(node, e.getMessage()));
            }
        }
    }

    private void returnToService(List<String> nodes)
            throws IOException, StepFailedException, InterruptedException {
        try {
            for (String node : nodes) {
                job.once(CommandName.AFTER_NODE, node);
            }
        } catch (StepFailedException e) {
            throw new StepFailedException.UndoWouldNotHelp(
                    e.getMessage()
                            + "\n"
                            + "The server has passed its gate. Repair the hook, and run the command"
                            + " again");
        }
    }

    /** Takes one step and returns its summary. */
    private String take(Step step) throws IOException, StepFailedException, InterruptedException {
        switch (step.kind()) {
            case PREFLIGHT -> preflight(step);
            case BACKUP, EXPORT -> {
                begin(step);
                String first = file.addresses().get(0);
                Inventory now = observer.inventory(first);
                job.store().saveExport(now.records(), first);
                job.store().save(Saved.FIRST_BASELINE, Baseline.of(List.of(now)));
                if (step.kind() == Step.Kind.EXPORT) {
                    job.store().saveConfigs(observer.cluster().content(), first);
                }
                // Derby stays untouched in the old home
                if (step.isStaged() || job.usesMysql()) {
                    job.once(CommandName.BACKUP_DATABASE, first);
                }
            }
            case SCHEMA -> {
                begin(step);
                job.once(CommandName.SCHEMA, file.addresses().get(0));
            }
            case COMPANION -> {
                begin(step);
                companion.start();
            }
            case PROVE -> {
                begin(step);
                job.onceAtEveryNode(CommandName.PROVE_NACOS2);
            }
            case CATAMARAN,
                    NACOS2,
                    NACOS1,
                    ROLL,
                    LAST_ROLL,
                    REPLACE,
                    ROLL_BACK,
                    RETURN,
                    RESTART,
                    RESTORE ->
                    restarts.run();
            case MIRRORING -> {
                begin(step);
                job.set(Mark.ORDERED);
                phases.moveTo(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED);
            }
            case JRAFT -> {
                begin(step);
                job.set(Mark.ORDERED);
                phases.moveTo(Phase.JRAFT, Phase.FINALIZED);
            }
            case SOAK -> soak(step);
            case FINALIZED -> {
                begin(step);
                phases.moveTo(Phase.FINALIZED);
            }
            case STOP_COMPANION -> {
                gate.awaitReady(step);
                gate.takeBaseline();
                companion.stop();
            }
            case COMPARE -> {
                begin(step);
                String compared = gate.pass(step, allowedMissing) + "; " + changesSinceBackup();
                if (file.addresses().size() > 1) {
                    RaftSnapshots.takeAtEveryServer(observer, job);
                }
                return compared;
            }

            case DOUBLE_WRITE -> {
                begin(step);
                new DoubleWrite(observer).close(job, gate);
            }
            case REBALANCE -> {
                begin(step);
                String moved = context.drain().rebalance();
                return gate.pass(step, allowedMissing) + moved;
            }

            case SECURE_SETTINGS -> {
                begin(step);
                secure.changeSettings();
            }
            case AWAIT_TOKENS -> {
                holds.release(context, Hold.Occasion.CALM);
                return secure.awaitTokens(step);
            }
            case CHANGE_SECRETS -> {
                begin(step);
                String pause = secure.changeSecrets();
                return gate.pass(step, allowedMissing) + pause;
            }
            case VERIFY_SECURITY -> {
                gate.awaitReady(step);
                secure.verify().forEach(line -> timeline.record(Event.Kind.TO_DO, line));
                return "every server refuses the old credentials";
            }

            // no gate: a cluster that would fail one is the reason to roll back
            case BACK_TO_MIRRORING -> {
                phases.moveTo(Phase.MIRRORING, Phase.LEGACY);
                return "the 1.x store takes the writes";
            }
            case BACK_TO_LEGACY -> {
                phases.moveTo(Phase.LEGACY);
                return "the members are in LEGACY";
            }
        }
        if (step.onlyPrepares() && watcher.edits().sawLoss()) {
            gate.edits().track();
        }
        return step.onlyPrepares() ? gate.passLight(step) : gate.pass(step, allowedMissing);
    }

    private void begin(Step step) throws IOException, StepFailedException, InterruptedException {
        gate.awaitReady(step);
        if (!step.onlyPrepares()) {
            gate.takeBaseline();
        }
    }

    private void preflight(Step step)
            throws IOException, StepFailedException, InterruptedException {
        job.mark(Mark.EXPOSURES).stream()
                .flatMap(String::lines)
                .forEach(note -> timeline.record(Event.Kind.EXPOSURE, note));
        job.mark(Mark.NOTES).stream()
                .flatMap(String::lines)
                .forEach(note -> timeline.record(Event.Kind.NOTE, note));
        // a restart needs nothing installed on the nodes
        if (!job.progress().restarts()) {
            job.onceAtEveryNode(CommandName.CHECK_NODE);
        }
        begin(step);
        // what an earlier job has left must not pass for the normal state
        holds.release(context, Hold.Occasion.CALM);
        canaries.lock(holds.before(observer, job.inspector()));
        gate.fingerprint().take();
        saveSecurity();
        gate.edits().track();
        // a rollback has this step only if no server needs a restart
        if (!job.progress().rollback()) {
            protect(step);
        }
    }

    /** Only the summary needs it, to say what the job has closed. */
    private void saveSecurity() throws IOException {
        SecurityState before;
        try {
            before = observer.security();
        } catch (IOException unknown) {
            return;
        }
        job.store().save(Saved.SECURITY, before);
    }

    private boolean isInRestart() {
        return job.has(Mark.NODE) || job.progress().rollback();
    }

    /** Prepares for a step that may affect applications. */
    private void protect(Step step) throws IOException, StepFailedException, InterruptedException {
        // a fingerprint of servers whose authentication is paused would demand that it stays so
        if (!isInRestart()
                && step.kind() != Step.Kind.CHANGE_SECRETS
                && job.store().read(Saved.FINGERPRINT).isEmpty()) {
            // a job that has taken over compares with the cluster as it has found it
            gate.awaitReady(step);
            holds.release(context, Hold.Occasion.CALM);
            gate.fingerprint().take();
        }
        if (step.crossesTo3x()) {
            canaries.removeEarlierConfigs();
        }
        holds.take(context);
        // the driver itself sets the edits again after a stop of all servers
        boolean mayStopAll = file.way().hasOutage() || job.progress().rollback();
        watcher.edits().watch(mayStopAll ? Edits.NONE : job.store().baseline().edits());
    }

    /** Passes the gate every minute, each time against the instances of the minute before. */
    private void soak(Step step) throws IOException, StepFailedException, InterruptedException {
        begin(step);
        long end = job.markTime(Mark.SOAKING_SINCE) + file.times().soak().toMillis();
        for (long left = end - observer.nowMs(); left > 0; left = end - observer.nowMs()) {
            observer.say((left + 999) / 1000 + " s of the soak are left");
            observer.pause(Duration.ofMillis(Math.min(left, SOAK_ROUND_MS)));
            if (left > SOAK_ROUND_MS) {
                gate.pass(step, allowedMissing);
                gate.renewBaseline();
                allowedMissing = file.allowedMissing();
            }
        }
        observer.awaitState(
                "the members to verify the 1.x files for a rollback",
                cluster -> {
                    List<String> problems = new ArrayList<>(cluster.wayBackProblems());
                    problems.addAll(cluster.membersNotIn(Set.of(Phase.JRAFT, Phase.FINALIZED)));
                    return problems;
                });
    }

    private boolean mayFinalize(Step step) throws StepFailedException, InterruptedException {
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now ->
                                now.anyMemberIn(Phase.FENCED)
                                        ? List.of("a switch is under way")
                                        : gate.unready(step, now));
        return cluster.anyMemberIn(Phase.FINALIZED)
                || options.confirmsFinalize().test(phases.awaitFinalizable());
    }

    private String changesSinceBackup()
            throws IOException, StepFailedException, InterruptedException {
        Optional<RegistryTable> before = job.store().export();
        if (before.isEmpty()) {
            return "the backup is in the folder of the job that this one took over, and was not"
                    + " compared";
        }
        Inventory now = observer.inventory(file.addresses().get(0));
        List<Difference> changes =
                Agreement.differences(before.get(), now.records(), now.hidesEmptyClusters());
        changes.stream()
                .filter(change -> change.kind() != Difference.Kind.ADDED)
                .forEach(
                        one ->
                                job.store()
                                        .log(Agreement.describe(one, "the backup", "the cluster")));
        // the gate of each restart has compared the records, so these changes came in between
        return "since the backup, clients have added %d records, changed %d and removed %d"
                .formatted(
                        count(changes, Difference.Kind.ADDED),
                        count(changes, Difference.Kind.CHANGED),
                        count(changes, Difference.Kind.REMOVED));
    }

    private static long count(List<Difference> changes, Difference.Kind kind) {
        return changes.stream().filter(change -> change.kind() == kind).count();
    }

    private StepResult result(Step step, String summary) {
        long now = observer.nowMs();
        return new StepResult(
                step.name(),
                job.mark(Mark.NODE).orElse(""),
                job.mark(Mark.BEGAN).map(Long::parseLong).orElse(now),
                now,
                summary);
    }

    private Result stop(Outcome outcome, String why) {
        String message = why;
        Optional<Step> step = job.progress().current();
        // an interrupt during I/O leaves the flag set, which would cut the restoring short
        boolean interrupted = Thread.interrupted() || outcome == Outcome.INTERRUPTED;
        watcher.close();
        for (String problem :
                holds.tryRelease(
                        context, interrupted ? Hold.Occasion.INTERRUPT : Hold.Occasion.FAILURE)) {
            message += "\n" + problem;
        }
        interrupted |= Thread.interrupted();
        try {
            if (step.isPresent()) {
                String action =
                        job.mark(Mark.ACTION).map("\nThe last action was "::concat).orElse("");
                StepResult failure = result(step.get(), message + Outage.describe(job) + action);
                job.update(progress -> progress.withFailure(failure));
                if (!interrupted) {
                    job.clear(Mark.SOAKING_SINCE);
                }
            }
        } catch (IOException e) {
            observer.say("the journal did not take this failure: " + e.getMessage());
        }
        if (interrupted) {
            return new Result(Outcome.INTERRUPTED, message, job.progress());
        }
        if (step.map(Step::kind).equals(Optional.of(Step.Kind.PREFLIGHT))
                && job.progress().paused().isEmpty()) {
            if (observer.otherDrivers(job.store().id()).isEmpty()) {
                canaries.remove();
                try {
                    canaries.unlock();
                    job.inspector().saveProgress(Optional.empty());
                } catch (IOException | StepFailedException | InterruptedException e) {
                    message += "\nThe lock may remain, so the next job may need --take-over";
                }
            }
            return new Result(Outcome.REFUSED, message, job.progress());
        }
        return new Result(outcome, message, job.progress());
    }
}
