package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.UndoPlan;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Takes back the current step after it failed or did harm. Like a step, it can be entered again
 * after a kill.
 */
record Undo(
        Observer observer,
        RunningJob job,
        Gate gate,
        PhaseChange phases,
        Watcher watcher,
        RestartSequence sequence) {

    /** The mark with the cause, from the decision to undo until the undo has ended. */
    static final String CAUSE = "undoing";

    /**
     * The end of an undo.
     *
     * @param complete whether the cluster is as it was before the step
     */
    record Result(boolean complete, String text) {}

    /** Whether the step has changed anything that can be taken back. */
    boolean applies(Step step) {
        return switch (step.kind()) {
            case CATAMARAN, NACOS2 -> hasStopped(step.stop());
            case ROLL, LAST_ROLL, REPLACE -> hasStopped(CommandName.STOP_OLD);
            case MIRRORING, JRAFT -> job.mark(JobProgress.ORDERED).isPresent();
            default -> false;
        };
    }

    /** A stop that has failed may still have ended its server. */
    private boolean hasStopped(CommandName stop) {
        String node = job.mark(JobProgress.NODE).orElse("");
        return job.hasRun(stop, node)
                || (job.hasBegun(stop, node) && observer.cluster().node(node).runs(Software.NONE));
    }

    Result run(Step step, String cause)
            throws IOException, StepFailedException, InterruptedException {
        watcher.disarm();
        job.setMark(CAUSE, cause);
        sequence.drain().finish();
        Result result =
                switch (step.kind()) {
                    case MIRRORING -> moveBack(step, Phase.LEGACY);
                    case JRAFT -> moveBack(step, Phase.MIRRORING);
                    case ROLL, LAST_ROLL, REPLACE ->
                            new Swap(observer, job, gate, watcher, sequence, step)
                                    .undo(
                                            job.mark(JobProgress.NODE).orElseThrow(),
                                            how -> announce(step, how));
                    default -> putBack(step, job.mark(JobProgress.NODE).orElseThrow());
                };
        if (result.complete() && step.endangersEdits()) {
            result = new Result(true, result.text() + gate.describeLostEdits());
        }
        watcher.record(Event.Kind.UNDO, result.text());
        return result;
    }

    private void announce(Step step, String how) {
        String text = "undoing " + step.name() + ": " + how;
        observer.log().accept("  " + text);
        watcher.record(Event.Kind.UNDO, text);
    }

    private Result moveBack(Step step, Phase to) throws StepFailedException, InterruptedException {
        announce(step, "the members go back to " + to);
        phases.moveTo(to, Phase.LEGACY);
        return new Result(true, "The step was undone: the members are in " + to + " again.");
    }

    private Result putBack(Step step, String node)
            throws IOException, StepFailedException, InterruptedException {
        boolean toNacos1 = step.kind() == Step.Kind.CATAMARAN;
        Software old = toNacos1 ? Software.NACOS_1 : Software.CATAMARAN;
        Software harmful = toNacos1 ? Software.CATAMARAN : Software.NACOS_2;
        CommandName stop = ManagedServer.of(harmful).stop();
        CommandName start = ManagedServer.of(old).start();
        Optional<String> obstacle = UndoPlan.obstacle(observer.state(), node, harmful);
        if (obstacle.isPresent() && !job.hasRun(stop, node)) {
            return new Result(false, "The step was not undone: " + obstacle.get() + ".");
        }
        announce(step, "stopping " + harmful.title() + " at " + node);
        watcher.expect(new Expectation(Optional.of(node), Duration.ZERO));
        ExpiryPause pause = new ExpiryPause(observer, job);
        if (toNacos1) {
            pause.begin(observer.state().runningBesides(Software.NACOS_1, node));
        } else {
            pause.beginIfPossible();
        }
        sequence.stop(ManagedServer.of(harmful), node);
        Optional<String> noReturn =
                job.hasBegun(start, node)
                        ? Optional.empty()
                        : UndoPlan.whyNoReturn(
                                step,
                                observer.state(),
                                observer.file(),
                                job.mark(JobProgress.ANSWERED).isPresent());
        if (noReturn.isPresent()) {
            job.forget(List.of(stop, step.start()), node);
            return new Result(
                    false,
                    "%s at %s was stopped, and the other nodes serve without it. %s."
                            .formatted(harmful.title(), node, noReturn.get()));
        }
        if (!toNacos1) {
            job.once(CommandName.PREPARE_RETURN, node);
        } else if (!job.hasBegun(start, node) && !UndoPlan.mustLead(observer.state())) {
            job.once(CommandName.PREPARE_NACOS1, node);
        }
        sequence.start(ManagedServer.of(old), node);
        sequence.admit(ManagedServer.of(old), node, step);
        pause.end();
        if (toNacos1) {
            gate.routeConfigWrites(false);
        }
        job.once(CommandName.AFTER_NODE, node);
        return new Result(
                true, "The step was undone: %s runs %s again.".formatted(node, old.title()));
    }
}
