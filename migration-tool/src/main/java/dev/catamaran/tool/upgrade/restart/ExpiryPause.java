package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.barrier.Timers;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pauses the expiry checks of Nacos servers, which otherwise delete live instances when a server
 * comes or goes. A pause is recorded before it begins, so that any later run of the job ends it,
 * and timers end it if no run does. Checks that the operator has turned off are left alone.
 */
public record ExpiryPause(Observer observer, RunningJob job, Timers timers) {

    /** Short, because a run that is ending waits for it. */
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(20);

    /** Nacos looks for expired instances every 5 s. */
    private static final Duration EXPIRY_ROUND = Duration.ofSeconds(6);

    /** Within this time, every live instance sends a heartbeat to its new owner. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(15);

    private static final Held STORED = new Held.StoredChecks();

    /**
     * Pauses all nodes by the stored switch, the only one that reaches a server while it starts. A
     * starting Nacos 2.x loads the instances before it opens its HTTP port, hears no heartbeat
     * meanwhile, and would tell the others that its share has expired.
     */
    static final Action PAUSE =
            Action.always("pause-expiry", restart -> restart.pause().beginForCluster());

    /** An undo must not wait for a cluster that the harm keeps from writing. */
    static final Action TRY_PAUSE =
            Action.always("try-pause-expiry", restart -> restart.pause().beginIfPossible());

    static final Action PAUSE_1X_PEERS =
            Action.always(
                    "pause-expiry-at-1x",
                    restart -> restart.pause().begin(restart.facts().nacos1Peers()));

    /**
     * Pauses the servers that an outage will stop. The packet filter refuses heartbeats from then
     * on, so they would soon push ever shorter lists, which consumers keep for the whole outage.
     */
    static final Action PAUSE_BEFORE_OUTAGE =
            Action.whileServing(
                    "pause-for-outage",
                    restart -> {
                        RestartFacts facts = restart.facts();
                        restart.pause().begin(facts.cluster().where(facts.leaving().runs()));
                    });

    static final Action TRY_PAUSE_BEFORE_OUTAGE =
            PAUSE_BEFORE_OUTAGE.orWarn(restart -> "consumers may lack instances during the outage");

    /**
     * Has the server put the stored pause into a snapshot, which its successor loads at once. That
     * one applies its raft log only when the leader has reached it, which can take over 15 s at a
     * new IP address. Before 2.2, the same raft group also holds the records of 1.x.
     */
    static final Action SNAPSHOT =
            Action.whileServing(
                    "snapshot-pause", restart -> restart.pause().saveForNextStart(restart.node()));

    static final Action INCLUDE_SERVER =
            Action.always("extend-pause", restart -> restart.pause().awaitIncluded(restart.node()));

    /** A longer pause would keep ended instances listed for longer than Nacos does. */
    static final Action AWAIT_HEARTBEATS =
            Action.always("await-heartbeats", ExpiryPause::awaitHeartbeats)
                    .reading(Mark.READY_SINCE);

    static final Action RESUME = Action.always("resume-expiry", restart -> restart.pause().end());

    /** Lets the resumed checks run once, so that the gate sees what they do. */
    static final Action RESUME_AND_WATCH =
            Action.always("resume-and-watch-expiry", restart -> restart.pause().endAndWatch());

    public static final Hold HOLD =
            new Hold() {
                @Override
                public String name() {
                    return "health-checks";
                }

                @Override
                public String description() {
                    return "Health checks are off at";
                }

                @Override
                public boolean isSwitch() {
                    return true;
                }

                @Override
                public boolean isInForce(
                        Observer observer, PlatformInspector platform, NodeState node)
                        throws IOException {
                    return !observer.cluster().checksAreOn(node.address());
                }

                /**
                 * Some releases do not show a stored switch, so 2.x and 3.x always count as paused.
                 */
                @Override
                public List<Held> adopt(
                        ClusterState cluster, List<String> found, List<String> possible) {
                    return possible.stream()
                            .filter(
                                    one ->
                                            found.contains(one)
                                                    || cluster.node(one).runsNacos2OrLater())
                            .map(
                                    one ->
                                            cluster.node(one).runs(Software.NACOS_1)
                                                    ? new Held.Checks(one)
                                                    : STORED)
                            .distinct()
                            .toList();
                }

                @Override
                public void release(RunContext context, Occasion occasion)
                        throws IOException, StepFailedException, InterruptedException {
                    ExpiryPause pause =
                            new ExpiryPause(context.observer(), context.job(), context.timers());
                    if (occasion == Occasion.FAILURE && pause.isOn()) {
                        pause.settle();
                    }
                    if (occasion != Occasion.RESUME) {
                        pause.end();
                    } else if (pause.isOn()) {
                        // the timers of a killed run must not fire while its restart goes on
                        pause.guard();
                    }
                }
            };

    private static void awaitHeartbeats(Restart restart)
            throws StepFailedException, InterruptedException {
        Duration settle = restart.observer().file().times().settle();
        Duration wait = Collections.min(List.of(HEARTBEAT_TIMEOUT, settle));
        restart.gate().stayReady(restart.step(), restart.job().number(Mark.READY_SINCE), wait);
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

    /** Pauses running servers, each in its memory alone. */
    void begin(List<String> servers) throws StepFailedException, InterruptedException {
        for (String server : servers) {
            job.perform(
                    server + " to pause its expiry checks",
                    () -> {
                        if (observer.cluster().checksAreOn(server)) {
                            job.setHeld(new Held.Checks(server), true);
                            timers.guardChecks(List.of(server), false);
                            job.cluster().setChecks(server, false);
                            observer.say("paused the expiry checks of " + server);
                        }
                    });
        }
    }

    private void beginForCluster() throws StepFailedException, InterruptedException {
        observer.await("the cluster to pause its expiry checks", this::pauseCluster);
    }

    private void awaitIncluded(String server) throws StepFailedException, InterruptedException {
        if (isOnForCluster() || paused().contains(server)) {
            timers.guardChecks(List.of(server), isOnForCluster());
        }
        job.perform(server + " to pause its expiry checks", () -> include(server));
    }

    private void beginIfPossible() throws StepFailedException, InterruptedException {
        if (!isOnForCluster()) {
            observer.awaitOrWarn(
                    "the cluster to pause its expiry checks",
                    EXPIRY_ROUND,
                    this::pauseCluster,
                    "the expiry checks may be running");
        }
    }

    private void guard() {
        timers.guardChecks(isOnForCluster() ? observer.addresses() : paused(), isOnForCluster());
    }

    private List<String> pauseCluster() throws IOException {
        List<String> nodes = answering();
        if (observer.cluster().checksAreOn(nodes.get(0))) {
            job.setHeld(STORED, true);
            guard();
            job.cluster().storeChecks(nodes.get(0), false);
            observer.say("paused the expiry checks of the cluster");
        }
        if (isOnForCluster()) {
            setInMemory(nodes, false);
        }
        return List.of();
    }

    /** Nacos 2.2.0 to 2.4.0 never apply a stored switch, so each server gets it in memory too. */
    private void setInMemory(List<String> nodes, boolean on) throws IOException {
        for (String node : nodes) {
            job.cluster().setChecks(node, on);
        }
        Optional<String> replaced =
                job.mark(Mark.NODE)
                        .filter(node -> observer.cluster().node(node).problems().isEmpty());
        if (replaced.isPresent()) {
            job.cluster().setChecks(replaced.get(), on);
        }
    }

    private void saveForNextStart(String server) throws StepFailedException, InterruptedException {
        Observer.Action snapshot = () -> job.cluster().requestSnapshot(server);
        observer.awaitOrWarn(
                server + " to take a raft snapshot",
                EXPIRY_ROUND,
                snapshot.asCheck(),
                "the next server at %s may expire instances while it starts".formatted(server));
    }

    /** Extends the pause to a server that has started since it began. */
    void include(String server) throws IOException {
        if (isOnForCluster() || paused().contains(server)) {
            job.cluster().setChecks(server, false);
        }
    }

    private boolean isOnForCluster() {
        return job.progress().holds().contains(STORED);
    }

    /** The servers that are paused in their memory alone. */
    private List<String> paused() {
        return job.holds(Held.Checks.class).stream().map(Held.Checks::server).toList();
    }

    boolean isOn() {
        return job.progress().pausesChecks();
    }

    private void endAndWatch() throws IOException, StepFailedException, InterruptedException {
        if (isOn()) {
            end();
            observer.pause(
                    observer.file().times().settle().isZero() ? Duration.ZERO : EXPIRY_ROUND);
        }
    }

    /** Restores every server that can be reached, and fails if one is left. */
    void end() throws IOException, StepFailedException, InterruptedException {
        timers.stopRenewals();
        List<Held> resumed = new ArrayList<>();
        List<String> left = new ArrayList<>();
        for (String server : paused()) {
            if (observer.poll(server + " to resume its checks", RESTORE_LIMIT, () -> resume(server))
                    .isEmpty()) {
                resumed.add(new Held.Checks(server));
            } else {
                left.add(server);
            }
        }
        if (isOnForCluster()) {
            if (observer.poll(
                            "the cluster to resume its checks", RESTORE_LIMIT, this::resumeCluster)
                    .isEmpty()) {
                resumed.add(STORED);
            } else {
                left.add("the cluster");
            }
        }
        if (isOn() && left.isEmpty()) {
            timers.cancelChecks();
        }

        // only now, so that a broken journal keeps no server paused
        for (Held held : resumed) {
            job.setHeld(held, false);
        }
        if (!left.isEmpty()) {
            throw new StepFailedException(
                    "the expiry checks of %s may still be paused. Timers resume them within five minutes. So does the next run, or %s"
                            .formatted(
                                    String.join(", ", left),
                                    isOnForCluster()
                                            ? "setting Nacos's switch check to true"
                                            : "a restart of the server"));
        }
    }

    private List<String> resume(String server) throws IOException {
        Software software = observer.cluster().node(server).software();
        if (software != Software.CATAMARAN && !(software == Software.NONE && isStopped(server))) {
            boolean wasPaused = !observer.cluster().checksAreOn(server);
            job.cluster().setChecks(server, true);
            if (wasPaused) {
                observer.say("resumed the expiry checks of " + server);
            }
        }
        return List.of();
    }

    /** Whether an outage stops this server, which ends a pause in its memory. */
    private boolean isStopped(String server) {
        return Stream.of(CommandName.STOP_OLD, CommandName.STOP_NEW, CommandName.STOP_SAME)
                .anyMatch(stop -> job.hasBegun(stop, server));
    }

    private List<String> resumeCluster() throws IOException {
        if (!job.holds(Held.Pushes.class).isEmpty()) {
            // a server stores all the switches in its memory
            return List.of("storing a switch now could hold the pushes for good");
        }
        List<String> nodes = answering();
        job.cluster().storeChecks(nodes.get(0), true);
        setInMemory(nodes, true);
        observer.say("resumed the expiry checks of the cluster");
        return List.of();
    }

    /** The nodes that can store a switch. The one being replaced may be broken, and is left out. */
    private List<String> answering() throws IOException {
        String replaced = job.mark(Mark.NODE).orElse("");
        List<String> nodes = observer.state().oldestFirstBesides(replaced);
        if (nodes.isEmpty()) {
            throw new IOException("no other node answers");
        }
        return nodes;
    }
}
