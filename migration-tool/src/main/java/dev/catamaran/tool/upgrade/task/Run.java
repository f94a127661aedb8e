package dev.catamaran.tool.upgrade.task;

import static dev.catamaran.tool.upgrade.plan.Step.Property.PREPARES;

import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Timeline;
import dev.catamaran.tool.upgrade.hold.Holds;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import java.io.IOException;
import java.util.List;

/** What the tasks of one run of a job work with. */
public final class Run {

    private final RunContext context;
    private final Timeline timeline;
    private final Holds holds;
    private final List<Hold> lasting;
    private final Options options;
    private AllowedMissing allowedMissing;

    /**
     * Takes all holds that a job may have to release.
     *
     * @param lasting those that this job keeps across its steps
     */
    public Run(
            RunContext context,
            Timeline timeline,
            Holds holds,
            List<Hold> lasting,
            Options options) {
        this.context = context;
        this.timeline = timeline;
        this.holds = holds;
        this.lasting = lasting;
        this.options = options;
        this.allowedMissing =
                options.acceptMissing() ? AllowedMissing.ALL : file().allowedMissing();
    }

    public RunContext context() {
        return context;
    }

    public Observer observer() {
        return context.observer();
    }

    public UpgradeFile file() {
        return observer().file();
    }

    public RunningJob job() {
        return context.job();
    }

    public Gate gate() {
        return context.gate();
    }

    public Timeline timeline() {
        return timeline;
    }

    public Holds holds() {
        return holds;
    }

    public Options options() {
        return options;
    }

    public Step step() {
        return job().progress().current().orElseThrow();
    }

    /** Whether the operator agrees to the step, or did so when an earlier run began it. */
    public boolean isConfirmed() {
        return job().has(Mark.BEGAN) || options.confirms().test(step());
    }

    /** Waits for a ready cluster, and reads what the step's gate will compare with. */
    public void begin() throws IOException, StepFailedException, InterruptedException {
        gate().awaitReady(step());
        if (!step().has(PREPARES)) {
            gate().takeBaseline();
        }
    }

    /** Waits until the cluster passes the step's gate, and returns what that saw. */
    public String pass() throws IOException, StepFailedException, InterruptedException {
        if (step().has(PREPARES) && context.watcher().edits().sawLoss()) {
            gate().edits().track();
        }
        String seen =
                step().has(PREPARES)
                        ? gate().passLight(step())
                        : gate().pass(step(), allowedMissing);
        allowedMissing = file().allowedMissing();
        return seen;
    }

    /** Releases every hold, while no restart is under way. */
    public void releaseHolds() throws StepFailedException, InterruptedException {
        holds.release(context, Hold.Occasion.CALM);
    }

    /** Whether the cluster may take no write: a server may be stopped, or have another identity. */
    public boolean isInRestart() {
        return job().has(Mark.NODE) || job().has(Mark.NEW_SECRETS) || job().progress().rollback();
    }

    /** Prepares for a step that may affect applications. */
    public void protect() throws IOException, StepFailedException, InterruptedException {
        // a fingerprint of servers whose authentication is paused would demand that it stays so
        if (!isInRestart()
                && step().kind() != Step.Kind.CHANGE_SECRETS
                && step().kind() != Step.Kind.ENABLE_AUTHENTICATION
                && !job().progress().restartsWithoutAuthentication()
                && job().store().read(Saved.FINGERPRINT).isEmpty()) {
            // a job that has taken over compares with the cluster as it has found it
            gate().awaitReady(step());
            releaseHolds();
            gate().fingerprint().take();
        }
        if (step().crossesTo3x()) {
            gate().canaries().removeEarlierConfigs();
        }
        for (Hold hold : lasting) {
            hold.take(context);
        }
        // the driver itself sets the edits again after a stop of all servers
        boolean mayStopAll = file().replacement().hasOutage() || job().progress().rollback();
        context.watcher().edits().watch(mayStopAll ? Edits.NONE : job().store().baseline().edits());
    }
}
