package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.Hold;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Disables authentication while applications fetch tokens of a new secret. Only the running
 * processes know that, and each node enables it again by itself when its lease ends.
 */
public final class AuthenticationHold implements Hold {

    public static final AuthenticationHold HOLD = new AuthenticationHold();

    /** Longer than applications need for a new token, since an earlier end would lock them out. */
    public static final Duration LEASE = Duration.ofMinutes(2);

    private AuthenticationHold() {}

    @Override
    public String name() {
        return "authentication";
    }

    @Override
    public String description() {
        return "Authentication is disabled for at most %d s at".formatted(LEASE.toSeconds());
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node)
            throws IOException, InterruptedException {
        return node.release().isPresent()
                && platform.settingsControl().isAuthenticationPaused(node.address());
    }

    @Override
    public void take(RunContext context)
            throws IOException, StepFailedException, InterruptedException {
        context.job().markTime(Mark.OPENED_AT);
        context.job().share();
        LiveSettings settings = new LiveSettings(context);
        settings.everywhere(
                "the pause of authentication",
                (control, address) -> control.pauseAuthentication(address, LEASE));
        context.observer()
                .say(
                        "authentication is disabled, and each server enables it by itself in %d s"
                                .formatted(LEASE.toSeconds()));
        settings.await(
                "every server to serve without a token",
                state ->
                        state.has(Exposure.NO_AUTHENTICATION)
                                ? List.of()
                                : List.of("has not taken the change"));
    }

    /** A run that stops before the applications have their new tokens leaves this to the lease. */
    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        RunningJob job = context.job();
        if (!job.has(Mark.OPENED_AT) || occasion == Occasion.RESUME) {
            return;
        }
        if (occasion != Occasion.CALM) {
            for (String address : context.observer().addresses()) {
                if (job.inspector().settingsControl().isAuthenticationPaused(address)) {
                    throw new StepFailedException(
                            "Authentication is disabled now. Each server enables it again by itself within %d s, when the applications have their new tokens."
                                    .formatted(LEASE.toSeconds()));
                }
            }
            return;
        }
        LiveSettings settings = new LiveSettings(context);
        settings.everywhere(
                "authentication",
                (control, address) -> control.pauseAuthentication(address, Duration.ZERO));
        settings.awaitClosed(List.of(Exposure.NO_AUTHENTICATION));
        context.observer().say("authentication is enabled again");
        if (job.inspector().storedVariables().isEmpty()) {
            settings.change(Map.of(SecuritySettings.ENABLED, "true"));
        }
    }
}
