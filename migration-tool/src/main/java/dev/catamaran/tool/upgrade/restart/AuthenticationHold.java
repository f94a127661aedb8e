package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.PlatformInspector;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Authentication is disabled while applications fetch tokens of a new secret. Only the running
 * processes know that, and each node enables it again by itself when its lease ends.
 */
public final class AuthenticationHold implements Hold {

    static final Hold HOLD = new AuthenticationHold();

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
    public List<String> adopt(ClusterState cluster, List<String> found, List<String> possible) {
        return List.of();
    }

    /**
     * The step that takes this hold also ends it. A run that stops before then leaves it to the
     * lease.
     */
    @Override
    public void release(RunContext context, Occasion occasion)
            throws IOException, StepFailedException, InterruptedException {
        if (!context.job().progress().secures() || occasion == Occasion.RESUME) {
            return;
        }
        for (String address : context.observer().addresses()) {
            if (context.job().inspector().settingsControl().isAuthenticationPaused(address)) {
                throw new StepFailedException(
                        "Authentication is disabled now. Each server enables it again by itself within %d s, when the applications have their new tokens."
                                .formatted(LEASE.toSeconds()));
            }
        }
    }
}
