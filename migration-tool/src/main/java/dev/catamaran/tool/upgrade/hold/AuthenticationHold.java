package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.AuthenticationPause;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Disables authentication while applications fetch tokens of a new secret. Only the running
 * processes know that, and each node enables it again by itself when its lease ends.
 */
public final class AuthenticationHold implements Hold {

    public static final AuthenticationHold HOLD = new AuthenticationHold();

    private AuthenticationHold() {}

    @Override
    public String name() {
        return "authentication";
    }

    @Override
    public String description() {
        return "Authentication is disabled, until a timer enables it again, at";
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node)
            throws IOException, InterruptedException {
        return node.release().isPresent()
                && platform.settingsControl().isAuthenticationPaused(node.address());
    }

    /** Renews the pause before each step, while the servers get their new secret by restarts. */
    @Override
    public void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        if (context.job().progress().restartsWithoutAuthentication()) {
            pause(context, AuthenticationPause.LEASE_OF_RESTARTS);
        }
    }

    public void pause(RunContext context, Duration lease)
            throws IOException, StepFailedException, InterruptedException {
        context.job().markTime(Mark.OPENED_AT);
        context.job().share();
        // a server that the step has stopped gets the pause within its restart
        ClusterState cluster = context.observer().state();
        List<String> running =
                cluster.where(
                        node ->
                                node.release().isPresent()
                                        && !context.job()
                                                .mark(Mark.NODE)
                                                .equals(Optional.of(node.address())));
        AuthenticationPause.begin(context, running, lease);
        context.observer()
                .say(
                        "authentication is disabled, and each server enables it by itself in %d s"
                                .formatted(lease.toSeconds()));
    }

    /** A run that stops before the applications have their new tokens leaves this to the lease. */
    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        String warning =
                "Authentication is disabled now. Each server enables it again by itself when its"
                        + " timer ends. Run the command again before that, or applications may be"
                        + " refused.";
        if (occasion == Occasion.CALM && job.progress().restartsWithoutAuthentication()) {
            context.observer().warn(warning);
            return;
        }
        if (!job.has(Mark.OPENED_AT) || occasion == Occasion.RESUME) {
            return;
        }
        if (occasion != Occasion.CALM) {
            for (String address : context.observer().addresses()) {
                if (job.inspector().settingsControl().isAuthenticationPaused(address)) {
                    throw new StepFailedException(warning);
                }
            }
            return;
        }
        // a lasting edit, which a server finds however late it reads its file
        LiveSettings settings = new LiveSettings(context);
        settings.everywhere(
                "authentication",
                (control, address) ->
                        control.edit(
                                address,
                                Map.of(
                                        SecuritySettings.liveKey(SecuritySettings.ENABLED),
                                        "true")));
        settings.awaitClosed(List.of(Exposure.NO_AUTHENTICATION));
        context.observer().say("authentication is enabled again");
        if (job.inspector().storedVariables().isEmpty()) {
            settings.change(Map.of(SecuritySettings.ENABLED, "true"));
        }
        settings.everywhere(
                "the end of its timer",
                (control, address) -> control.pauseAuthentication(address, Duration.ZERO));
    }
}
