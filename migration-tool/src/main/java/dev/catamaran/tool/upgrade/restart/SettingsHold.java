package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.settings.ConfigReloaders;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The driver's changes beside running servers: temporary settings, config reloaders and the
 * warm-up.
 */
public final class SettingsHold implements Hold {

    public static final Hold HOLD = new SettingsHold();

    /** The peers would otherwise need four failed reports to count the server as down. */
    static final Action LOWER_THRESHOLD =
            Action.whileServing(
                    "lower-failure-threshold",
                    restart ->
                            restart.settings()
                                    .lowerFailureThreshold(
                                            restart.observer().state(), restart.node()));

    /**
     * With a threshold of 0, a peer that has not reconnected yet would count the server as down.
     */
    static final Action RESTORE_THRESHOLD =
            Action.unlessStarted(
                    "restore-failure-threshold",
                    restart -> restart.settings().restore(TemporarySetting.FAILURE_THRESHOLD));

    @Override
    public String name() {
        return "temporary-settings";
    }

    @Override
    public String description() {
        return "Temporary settings are in force at";
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node)
            throws IOException, InterruptedException {
        return node.release().isPresent()
                && platform.settingsControl().hasTemporarySettings(node.address());
    }

    @Override
    public List<Held> adopt(ClusterState cluster, List<String> found, List<String> possible) {
        return possible.stream()
                .filter(address -> cluster.node(address).release().isPresent())
                .<Held>flatMap(
                        address ->
                                Stream.of(TemporarySetting.values())
                                        .map(setting -> setting.heldAt(address)))
                .toList();
    }

    @Override
    public void take(RunContext context) throws IOException, InterruptedException {
        Observer observer = context.observer();
        context.settings().raiseExpiryTimes(observer.state(), context.job().spec().to());
        if (context.job().step().has(Step.Property.IN_ROLL)) {
            context.settings().keepEditsAtOtherServers(observer.state());
        }
        if (context.job().progress().current().filter(Step::crossesTo3x).isPresent()) {
            reloaders(context).keepRunning(observer.state());
        }
    }

    private static ConfigReloaders reloaders(RunContext context) {
        return new ConfigReloaders(
                context.job().inspector().settingsControl(),
                context.observer().file().contextPath(),
                context.observer()::warn);
    }

    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        // an interrupted run has no time to lower the expiry times safely, so the next run does
        if (occasion == Occasion.INTERRUPT) {
            return;
        }
        context.settings().restore(TemporarySetting.FAILURE_THRESHOLD);
        if (occasion == Occasion.RESUME) {
            return;
        }
        restoreExpiryTimes(context);
        JobProgress job = context.job().progress();
        if (occasion == Occasion.CALM
                && context.observer().file().replacement().mixesReleases()
                && job.steps().stream().anyMatch(Step::crossesTo3x)) {
            reloaders(context).adjustTo(context.observer().state());
        }
        if (job.current().isEmpty() && !job.rollback() && !job.spec().keepsRelease()) {
            context.settings().removeWarmup(context.observer().addresses());
        }
    }

    private static void restoreExpiryTimes(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        TemporarySettings settings = context.settings();
        if (settings.serversWith(TemporarySetting.EDIT_EXPIRY).isEmpty()
                && settings.serversWith(TemporarySetting.CLIENT_EXPIRY).isEmpty()) {
            return;
        }
        context.observer().say("restoring the expiry times");
        try {
            // whatever the raised times have put off would happen at once
            context.drain().cancelPendingExpiry();
        } catch (IOException | StepFailedException e) {
            context.observer()
                    .warn("check your weights and offline flags in a minute: " + e.getMessage());
        }
        settings.restore(TemporarySetting.CLIENT_EXPIRY);
        settings.restore(TemporarySetting.EDIT_EXPIRY);
    }
}
