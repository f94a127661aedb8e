package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Keeps clients away from a server that is about to stop, or cannot serve them correctly yet. */
public final class ClientAccess implements Hold {

    public static final Hold HOLD = new ClientAccess();

    /** The check may lie days back. */
    static final Action REQUIRE_FILTER =
            Action.whileServing("require-filter", ClientAccess::requireFilter);

    /** A resumed run must not open a starting server to its peers, so it skips this one. */
    static final Action CLOSE_BEFORE_STOP =
            Action.unlessStopped("close-to-clients", ClientAccess::closeBeforeStop);

    /** No write may follow the last reading, or reach a target that an undo would discard. */
    static final Action REFUSE_WRITES =
            Action.unlessStarted("refuse-writes", ClientAccess::refuseWrites);

    /**
     * Clients still cannot write, except those that share the address of the driver or a server.
     */
    static final Action ADMIT_DRIVER = Action.always("admit-driver", ClientAccess::admitDriver);

    /** A starting Nacos 1.4 would fail the writes that its peers forward. */
    static final Action CLOSE_HTTP = Action.unlessStarted("close-to-peers", allow(Access.DRIVER));

    static final Action OPEN_TO_PEERS = Action.always("open-to-peers", allow(Access.PEERS));

    /**
     * A starting member needs its peers. It would refuse clients, whose retries then reach it again
     * through a Service or a load balancer.
     */
    static final Action OPEN_MEMBER_TO_PEERS =
            Action.unlessStarted(OPEN_TO_PEERS.name(), allow(Access.PEERS));

    static final Action ADMIT =
            Action.always("admit-clients", restart -> restart.barrier().open(restart.node()));

    private static void closeBeforeStop(Restart restart)
            throws StepFailedException, InterruptedException {
        // a container that has already stopped has no network to filter
        if (!restart.barrier().restrict(restart.node(), Access.PEERS)
                && needsFilter(restart)
                && restart.resumedAt() == Stage.SERVING) {
            refuse(
                    restart,
                    List.of(
                            TrafficControl.noFilter(
                                    restart.node(),
                                    "the packet filter does not work",
                                    "remove the cause that the warning above names")));
        }
    }

    private static void requireFilter(Restart restart)
            throws StepFailedException, InterruptedException {
        if (needsFilter(restart)) {
            refuse(restart, restart.job().inspector().traffic().obstacles());
        }
    }

    private static boolean needsFilter(Restart restart) {
        return !restart.facts().goesBack()
                && restart.facts().has(RestartFacts.Condition.PACKET_FILTER)
                && !restart.gate().accepts(TrafficControl.NO_FILTER);
    }

    private static void refuse(Restart restart, List<Finding> obstacles)
            throws StepFailedException {
        if (!obstacles.isEmpty()) {
            throw new StepFailedException.UndoWouldNotHelp(
                    "%s was not stopped:\n%s"
                            .formatted(
                                    restart.node(),
                                    String.join("\n", CheckText.findings(obstacles))));
        }
    }

    private static void refuseWrites(Restart restart)
            throws StepFailedException, InterruptedException {
        for (NodeState node : restart.facts().cluster().nodes()) {
            // the files of other releases have every write up to the stop
            if (!restart.barrier().restrict(node.address(), Access.READ_ONLY)
                    && node.runsRelease(Trait.KEEPS_RECORDS_ONLY_IN_MEMORY)) {
                new WriteRefusal(restart, node.address()).begin();
            }
        }
    }

    private static void admitDriver(Restart restart)
            throws StepFailedException, InterruptedException {
        for (String node : restart.observer().addresses()) {
            if (restart.barrier().isRestricting(node)) {
                restart.barrier().restrict(node, Access.ONLY_PEERS);
            }
        }
    }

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

    @Override
    public void release(RunContext context, Occasion occasion)
            throws StepFailedException, InterruptedException {
        // the restart that a run resumes closes its server again
        if (occasion == Occasion.RESUME) {
            openAfterOutage(context);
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

    /** The rules of a run that was killed in an outage would refuse this run's writes too. */
    private static void openAfterOutage(RunContext context)
            throws StepFailedException, InterruptedException {
        if (context.observer().file().replacement().hasOutage()
                && context.job().has(Mark.STOPPED_AT)) {
            for (String node : context.observer().state().where(one -> !one.runs(Software.NONE))) {
                context.barrier().open(node);
            }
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
