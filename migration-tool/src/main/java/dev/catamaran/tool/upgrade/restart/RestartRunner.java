package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.ClientFence;
import dev.catamaran.tool.upgrade.Mark;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.RunningJob;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the actions of a restart, and releases what they hold as a run ends. It journals each
 * action, and skips those that an earlier run has made needless. A hold that does not lapse by
 * itself is in the journal too, so this also releases the holds of a killed run.
 */
public final class RestartRunner {

    private final Observer observer;
    private final RunningJob job;
    private final Gate gate;
    private final Watcher watcher;
    private final ClientFence fence;
    private final TemporarySettings settings;
    private final ConnectionDrain drain;

    public RestartRunner(
            Observer observer,
            RunningJob job,
            Gate gate,
            Watcher watcher,
            ClientFence fence,
            TemporarySettings settings) {
        this.observer = observer;
        this.job = job;
        this.gate = gate;
        this.watcher = watcher;
        this.fence = fence;
        this.settings = settings;
        this.drain =
                new ConnectionDrain(
                        observer,
                        watcher,
                        new PushHold(observer, job, job.inspector().traffic()),
                        gate);
    }

    public ConnectionDrain drain() {
        return drain;
    }

    /** A failure leaves the holds in place, because an undo needs them. */
    void run(RestartFacts facts, Stage stage)
            throws IOException, StepFailedException, InterruptedException {
        Restart restart =
                new Restart(facts, stage, observer, job, gate, watcher, fence, drain, settings);
        for (Action action : RestartPlan.of(facts)) {
            if (stage.compareTo(action.lastStage()) <= 0) {
                job.set(Mark.ACTION, action.name());
                job.store().log("action %s at %s".formatted(action.name(), facts.node()));
                action.body().run(restart);
            }
        }
        job.clear(Mark.ACTION);
    }

    /** Releases the holds of a killed run that must last only seconds. */
    public void recover() throws IOException, StepFailedException, InterruptedException {
        drain.finish();
        settings.restore(TemporarySetting.FAILURE_THRESHOLD);
    }

    /** Releases the holds that outlast a restart, as a run ends well. */
    public void release() throws IOException, StepFailedException, InterruptedException {
        new ExpiryPause(observer, job).end();
        restoreSettings();
    }

    /** Releases every hold that it can, and returns what it could not. */
    public List<String> releaseAfterFailure() {
        List<String> problems = releaseClients();
        ExpiryPause pause = new ExpiryPause(observer, job);
        if (pause.isOn()) {
            settle();
        }
        attempt(pause::end, problems);
        try {
            restoreSettings();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return problems;
    }

    /** An interrupted run has no time to lower the expiry times safely, so the next run does. */
    public List<String> releaseAfterInterrupt() {
        List<String> problems = releaseClients();
        attempt(new ExpiryPause(observer, job)::end, problems);
        return problems;
    }

    private List<String> releaseClients() {
        List<String> problems = new ArrayList<>();
        attempt(drain::finish, problems);
        attempt(fence::openAll, problems);
        return problems;
    }

    private static void attempt(RunningJob.Work release, List<String> problems) {
        try {
            release.run();
        } catch (IOException | StepFailedException | InterruptedException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    /** A server may have stopped a moment ago, and the others still move its instances. */
    private void settle() {
        Duration settle = observer.file().times().settle();
        observer.say("failed; restoring the checks in " + settle.toSeconds() + " s");
        try {
            observer.ticker().pause(settle);
        } catch (InterruptedException e) {
            observer.say("restoring them now");
        }
    }

    private void restoreSettings() throws InterruptedException {
        settings.restore(TemporarySetting.FAILURE_THRESHOLD);
        if (settings.serversWith(TemporarySetting.EDIT_EXPIRY).isEmpty()
                && settings.serversWith(TemporarySetting.CLIENT_EXPIRY).isEmpty()) {
            return;
        }
        observer.say("restoring the expiry times");
        try {
            // whatever the raised times have put off would happen at once
            drain.cancelPendingExpiry();
        } catch (IOException | StepFailedException e) {
            observer.warn("check your weights and offline flags in a minute: " + e.getMessage());
            releaseClients().forEach(observer::warn);
        }
        settings.restore(TemporarySetting.CLIENT_EXPIRY);
        settings.restore(TemporarySetting.EDIT_EXPIRY);
    }
}
