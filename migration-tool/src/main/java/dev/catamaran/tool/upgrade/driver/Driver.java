package dev.catamaran.tool.upgrade.driver;

import dev.catamaran.tool.upgrade.barrier.ClientBarrier;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.gate.Canaries;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.StepAlarm;
import dev.catamaran.tool.upgrade.gate.Timeline;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.job.JobStore;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.procedure.Procedure;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.Outage;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.task.Options;
import dev.catamaran.tool.upgrade.task.Run;
import dev.catamaran.tool.upgrade.task.Task;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** Takes the steps of a job one after the other, each followed by its gate. */
public final class Driver {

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
     * @param down the servers that did not answer after the run
     */
    public record Result(Outcome outcome, String message, JobProgress progress, List<String> down) {

        public Result(Outcome outcome, String message, JobProgress progress) {
            this(outcome, message, progress, List.of());
        }
    }

    private final Observer observer;
    private final UpgradeFile file;
    private final Options options;
    private final RunningJob job;
    private final Canaries canaries;
    private final Gate gate;
    private final Watcher watcher;

    private final Timeline timeline;
    private final RunContext context;
    private final Holds holds;
    private final Procedure procedure;
    private final Run run;
    private boolean mustTakeLock;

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
        this.procedure = Procedure.of(progress.spec().purpose(), progress.spec().strategy());
        this.run = new Run(context, timeline, holds, procedure.holds(file), options);
        this.mustTakeLock = options.takeOver();
    }

    /** Runs until the job ends or stops; however it stops, its holds are released. */
    public Result run() {
        Result result = runSteps();
        StringBuilder message = new StringBuilder(result.message());
        if (result.outcome() == Outcome.FAILED || result.outcome() == Outcome.UNDONE) {
            job.bootProblems().stream()
                    .filter(problem -> !result.message().contains(problem))
                    .forEach(problem -> message.append('\n').append(problem));
        }
        // the last gate of a job that has ended has just read every server
        List<String> down = result.progress().current().isEmpty() ? List.of() : observer.down();
        return new Result(result.outcome(), message.toString(), result.progress(), down);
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
            if (Thread.currentThread().isInterrupted()) {
                // the interrupt has caused the failure, which is no reason for an undo
                return interrupted("");
            }
            String cause = String.valueOf(e.getMessage());
            return undoesHarm()
                            && !(e instanceof StepFailedException.UndoWouldNotHelp)
                            && job.progress()
                                    .current()
                                    .flatMap(step -> procedure.task(step).undo())
                                    .filter(undo -> undo.isNeeded(run))
                                    .isPresent()
                    ? undo(cause)
                    : stop(Outcome.FAILED, cause);
        } catch (IOException e) {
            return Thread.currentThread().isInterrupted()
                    ? interrupted("")
                    : stop(Outcome.FAILED, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            return interrupted("");
        } catch (RuntimeException e) {
            return stopAfter(e);
        } finally {
            watcher.close();
        }
    }

    /** Libraries report an interrupt or a full disk by unchecked exceptions. Any other is a bug. */
    private Result stopAfter(RuntimeException failure) {
        if (Thread.currentThread().isInterrupted() || failure instanceof CancellationException) {
            return interrupted("");
        } else if (failure instanceof UncheckedIOException
                && failure.getCause() instanceof IOException cause) {
            return stop(Outcome.FAILED, String.valueOf(cause.getMessage()));
        }
        stop(Outcome.FAILED, failure.toString());
        throw failure;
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

    /** Takes the current step back, and returns the result for the operator. */
    private String takeBack(Step step)
            throws IOException, StepFailedException, InterruptedException {
        Consumer<String> announce =
                how -> {
                    observer.say("undoing " + step.name() + ": " + how);
                    timeline.record(Event.Kind.UNDO, "undoing " + step.name() + ": " + how);
                };
        return "The step was undone: "
                + procedure.task(step).undo().orElseThrow().run(run, announce);
    }

    /** Like a step, an undo goes on in the next run if this one is killed. */
    private Result undo(String cause) {
        try {
            watcher.alarm().disarm();
            job.set(Mark.UNDOING, cause);
            job.share();
            context.drain().finish();
            String ownOutage = Outage.describe(job);
            String undone;
            try {
                undone = takeBack(job.step());
            } catch (StepFailedException.NoReturn refusal) {
                timeline.record(Event.Kind.UNDO, String.valueOf(refusal.getMessage()));
                job.clear(Mark.UNDOING);
                return stop(Outcome.FAILED, cause + "\n" + refusal.getMessage());
            }
            timeline.record(Event.Kind.UNDO, undone);
            StepResult failure = result(job.step(), cause + ownOutage + Outage.describe(job));
            // the step will begin anew, with another baseline
            job.update(progress -> progress.withFailure(failure).withMarks(Map::clear));
            job.share();
            endRun();
            return new Result(Outcome.UNDONE, cause + "\n" + undone, job.progress());
        } catch (StepFailedException | IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                return interrupted(cause + "\n");
            }
            return stop(
                    Outcome.FAILED,
                    "%s\nThe undo failed too, and the next run resumes the undo: %s"
                            .formatted(cause, e.getMessage()));
        } catch (InterruptedException e) {
            return interrupted(cause + "\n");
        } catch (RuntimeException e) {
            return stopAfter(e);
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
                        .map(name -> job.progress().position(name).orElseThrow())
                        .orElse(steps.size() - 1);
        for (int i = job.progress().done().size(); i <= last; i++) {
            Step step = steps.get(i);
            String position = "[%d/%d] ".formatted(i + 1, steps.size());
            observer.log().accept(position + step.name() + ": " + step.title());
            long announcedMs = observer.nowMs();
            takeLock();
            // the cluster may take no write until the inherited restart has ended
            if (!mustTakeLock || !run.isInRestart()) {
                canaries.requireNoOtherDriver();
                canaries.renewLock();
            }
            watcher.watch(
                    step, Outage.isOpen(job.progress()) ? Expectation.OUTAGE : Expectation.CALM);
            if (undoesHarm()) {
                watcher.alarm().arm();
            }
            procedure.beforeStep(run);
            Task task = procedure.task(step);
            if (!task.consent().ask(run)) {
                return Outcome.UNCONFIRMED;
            }
            job.markTime(Mark.BEGAN);
            if (step.kind() != Step.Kind.PREFLIGHT) {
                run.protect();
            }

            String summary = task.work().run(run) + Outage.describe(job);
            String gaps = watcher.endStep();
            // a single server's outage includes them, and a resumed run has watched only a part
            boolean included = file.replacement().hasOutage() && job.has(Mark.OUTAGE);
            StepResult result = result(step, included ? summary : summary + gaps);
            // a rollback may follow a step that failed with any node out of service
            returnToService(
                    (job.progress().rollback() && i == steps.size() - 1)
                                    || (file.replacement().stopsCluster() && job.has(Mark.NODE))
                            ? file.addresses()
                            : job.mark(Mark.NODE).stream().toList());
            if (i == steps.size() - 1) {
                procedure.finish(run);
            }
            if (i == last) {
                job.requireSameAfterReboot();
            }
            job.update(progress -> progress.withDone(result));
            if (job.progress().current().isPresent()) {
                job.share();
            }
            long seconds = (observer.nowMs() - announcedMs) / 1000;
            observer.say("done in %d s: %s".formatted(seconds, result.summary()));
        }
        if (job.progress().current().isPresent()) {
            return Outcome.PAUSED;
        }
        return switch (job.spec().purpose()) {
            case UPGRADE -> job.progress().rollback() ? Outcome.ROLLED_BACK : Outcome.UPGRADED;
            case RESTART, HANDOVER -> Outcome.RESTARTED;
            case SECURE -> Outcome.SECURED;
        };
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
        JobProgress stopped = step.isPresent() ? withStop(step.get(), message) : job.progress();
        if (!interrupted) {
            stopped = stopped.withMarks(marks -> marks.remove(Mark.SOAKING_SINCE.key()));
        }
        save(stopped);
        if (interrupted) {
            return new Result(Outcome.INTERRUPTED, message, stopped);
        }
        if (step.map(Step::kind).equals(Optional.of(Step.Kind.PREFLIGHT))
                && job.progress().holds().isEmpty()) {
            if (observer.otherDrivers(job.store().id()).isEmpty()) {
                canaries.remove();
                try {
                    canaries.unlock();
                    job.inspector().saveProgress(Optional.empty());
                } catch (IOException | StepFailedException | InterruptedException e) {
                    message += "\nThe lock may remain, so the next job may need --take-over";
                }
            }
            return new Result(Outcome.REFUSED, message, stopped);
        }
        return new Result(outcome, message, stopped);
    }

    /** The holds have been released, so an outage ends here if a server is ready. */
    private JobProgress withStop(Step step, String message) {
        JobProgress progress = job.progress();
        String outage = Outage.describe(job);
        if (Outage.isOpen(progress)
                && !observer.state().where(node -> node.problems().isEmpty()).isEmpty()) {
            outage = Outage.describe(Outage.seconds(progress, observer.nowMs()));
            progress = progress.withMarks(marks -> marks.remove(Mark.STOPPED_AT.key()));
            timeline.record(Event.Kind.OUTAGE_ENDED, "");
        }
        String action = job.mark(Mark.ACTION).map("\nThe last action was "::concat).orElse("");
        return progress.withFailure(result(step, message + outage + action));
    }

    private void save(JobProgress stopped) {
        try {
            job.update(any -> stopped);
        } catch (IOException e) {
            observer.say("the journal did not take this failure: " + e.getMessage());
        }
    }
}
