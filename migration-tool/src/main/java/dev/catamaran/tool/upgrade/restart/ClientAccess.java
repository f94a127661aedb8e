package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.PlatformInspector;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.TrafficControl.Access;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Keeps clients away from a server that is about to stop, or cannot serve them correctly yet. */
final class ClientAccess implements Hold {

    static final Hold HOLD = new ClientAccess();

    static final Action CLOSE = Action.unlessStarted("close-to-clients", allow(Access.PEERS));

    /** A resumed run must not open a starting server to its peers, so it skips this one. */
    static final Action CLOSE_BEFORE_STOP = Action.unlessStopped(CLOSE.name(), CLOSE.body());

    /** A starting Nacos 1.4 would fail the writes that its peers forward. */
    static final Action CLOSE_HTTP = Action.unlessStarted("close-to-peers", allow(Access.DRIVER));

    static final Action OPEN_TO_PEERS = Action.always("open-to-peers", allow(Access.PEERS));

    /** A member refuses what it cannot answer yet, and holds the writes that must wait. */
    static final Action OPEN_FOR_MEMBER =
            Action.unlessStarted(
                    "open-for-member", restart -> restart.barrier().open(restart.node()));

    static final Action ADMIT =
            Action.always("admit-clients", restart -> restart.barrier().open(restart.node()));

    @Override
    public String name() {
        return "client-filters";
    }

    @Override
    public String description() {
        return "Packet filter rules, or a selector of the Services, are set for";
    }

    @Override
    public boolean isInForce(Observer observer, PlatformInspector platform, NodeState node)
            throws IOException, InterruptedException {
        return platform.traffic().isRestricted(node.address());
    }

    /** Every release reads the platform, so the journal needs no entry. */
    @Override
    public List<String> adopt(ClusterState cluster, List<String> found, List<String> possible) {
        return List.of();
    }

    @Override
    public void release(RunContext context, Occasion occasion)
            throws StepFailedException, InterruptedException {
        // the restart that a run resumes closes its server again
        if (occasion == Occasion.RESUME) {
            return;
        }
        List<String> problems = new ArrayList<>();
        open(context, context.barrier().stopRenewals(), problems);
        TrafficControl traffic = context.job().inspector().traffic();
        List<String> left = new ArrayList<>();
        for (String node : context.observer().addresses()) {
            try {
                if (traffic.isRestricted(node)) {
                    left.add(node);
                }
            } catch (IOException e) {
                context.observer()
                        .warn("%s may still refuse clients: %s".formatted(node, e.getMessage()));
            }
        }
        if (!left.isEmpty()) {
            // a proxy's host has rules for the other servers
            open(context, context.observer().addresses(), problems);
            context.barrier().endDelay();
        }
        if (!problems.isEmpty()) {
            throw new StepFailedException(String.join("\n", problems));
        }
    }

    private static void open(RunContext context, List<String> nodes, List<String> problems)
            throws InterruptedException {
        for (String node : nodes) {
            try {
                context.barrier().open(node);
            } catch (StepFailedException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
    }

    private static Action.Body allow(Access access) {
        return restart -> restart.barrier().restrict(restart.node(), access);
    }
}
