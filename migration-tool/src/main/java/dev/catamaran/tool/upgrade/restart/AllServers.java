package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Stops and starts all servers of a cluster together, in an offline upgrade. */
final class AllServers {

    private static final long LAST_WRITES_MS = 1_000;
    private static final long RECONNECT_MS = 15_000;

    static final Action CLOSE = Action.always("close-everywhere", AllServers::close);

    /**
     * Lets the last writes reach both stores of Nacos 2.0, and empties the log of a cluster on
     * Derby. After an undo, Nacos 2.0 can answer "not found" for a config that it has replayed.
     */
    static final Action QUIESCE =
            Action.whileServing(
                    "finish-writes",
                    restart -> {
                        if (!restart.job().usesMysql()
                                || Trait.HAS_DOUBLE_WRITE.test(restart.step().from())) {
                            restart.pauseUntil(restart.nowMs() + LAST_WRITES_MS);
                        }
                        if (!restart.job().usesMysql()) {
                            // later changes are dated by this reading's canary
                            restart.content().saveLastServed(restart.node());
                            RaftSnapshots.takeAtEveryServer(restart.observer(), restart.job());
                        }
                    });

    static final Action STOP = Action.unlessStarted("stop-everywhere", AllServers::stop);

    /** A server on Derby opens its port only once a majority has started. */
    static final Action START =
            Action.always("start-everywhere", AllServers::start).writing(Mark.ANSWERED);

    /** From now on, some clients can write, so an undo would lose their writes. */
    static final Action END_UNDO = Action.always("end-undo", AllServers::noteReachable);

    static final Action ADMIT = Action.always(Restoration.ADMIT_CLIENTS.name(), AllServers::admit);

    static final Action ADOPT_HISTORY =
            Action.always(
                    "adopt-history",
                    restart -> {
                        if (!restart.job().usesExternalDatabase()) {
                            restart.content().adoptHistoryOf(restart.node());
                        }
                    });

    /**
     * Until gRPC clients have reconnected, their missing instances belong to the planned outage.
     */
    static final Action AWAIT_CLIENTS =
            Action.always(
                    "await-clients", restart -> restart.pauseUntil(restart.nowMs() + RECONNECT_MS));

    private AllServers() {}

    static Action command(CommandName command, Stage lastStage) {
        Action.Body body = restart -> restart.job().onceAtAllNodesTogether(command);
        return new Action(command.key() + "-everywhere", lastStage, body);
    }

    static boolean hasBegun(RunningJob job, Observer observer, CommandName command) {
        return observer.addresses().stream().anyMatch(node -> job.hasBegun(command, node));
    }

    /**
     * How far an earlier run has got. Until the next release has been started, a server that runs
     * again is stopped again, and the conversion is repeated.
     */
    static Stage resume(
            Observer observer,
            RunningJob job,
            ClusterState cluster,
            ManagedServer leaving,
            ManagedServer coming)
            throws IOException {
        if (hasBegun(job, observer, coming.start())
                || cluster.where(coming.runs().negate()).isEmpty()) {
            return Stage.STARTED;
        }
        List<String> running = cluster.where(leaving.runs());
        for (String node : running) {
            job.forget(List.of(leaving.stop()), node);
        }
        if (running.size() == cluster.nodes().size()) {
            return Stage.SERVING;
        }
        return hasBegun(job, observer, leaving.stop()) ? Stage.STOPPED : Stage.DOWN;
    }

    /** Fails if an undo could lose a write, since it returns to the data from before the stop. */
    static void requireUnreached(RunContext context) throws IOException, StepFailedException {
        RunningJob job = context.job();
        Observer observer = context.observer();
        ManagedServer target = ManagedServer.later(job.step());
        List<String> answering = observer.state().where(target.runs());
        // only the run that has started the target knows that its filter has never lapsed
        boolean mayHaveRun =
                !answering.isEmpty()
                        || (hasBegun(job, observer, target.start())
                                && !observer.addresses().stream()
                                        .allMatch(node -> job.hasRun(target.stop(), node)));
        if (job.has(Mark.REACHABLE)
                || (mayHaveRun && !context.barrier().hasKeptClientsFrom(answering))) {
            job.set(Mark.REACHABLE);
            throw new StepFailedException.NoReturn(
                    "The step was not undone: clients could reach the new servers, which may have"
                            + " acknowledged writes. catamaran upgrade rollback returns with those"
                            + " writes.");
        }
    }

    static void admit(Restart restart) throws StepFailedException, InterruptedException {
        for (String node : restart.observer().addresses()) {
            restart.barrier().open(node);
        }
    }

    private static void noteReachable(Restart restart) throws IOException, InterruptedException {
        if (restart.facts().is(RestartFacts.Purpose.UPGRADE)
                && !restart.job().has(Mark.REACHABLE)) {
            restart.job().set(Mark.REACHABLE);
            restart.job().share();
        }
    }

    private static void close(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        restart.watcher().expect(Expectation.OUTAGE);
        if (restart.resumedAt() == Stage.STARTED
                && restart.barrier().hasKeptClientsFrom(List.of())) {
            // this run restarts a server, and its rules are still in force
            return;
        }
        if (restart.resumedAt() == Stage.STARTED) {
            noteReachable(restart);
        }
        boolean undoes = restart.facts().is(RestartFacts.Purpose.UNDO);
        Access access = undoes ? Access.READ_ONLY : Access.ONLY_PEERS;
        for (NodeState node : restart.facts().cluster().nodes()) {
            // the rules of an earlier run have expired, and a second outage would help nobody
            if (restart.resumedAt() != Stage.STARTED
                    || !restart.facts().coming().runs().test(node)) {
                restart.barrier().restrict(node.address(), access);
            }
        }
    }

    private static void stop(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        ManagedServer server = restart.facts().leaving();
        restart.job().onceAtAllNodesTogether(server.stop());
        for (String node : observer.addresses()) {
            // a call to the address of a stopped container would wait for its timeout
            if (!restart.job().inspector().isStopped(node)) {
                observer.await(
                        "%s to stop at %s".formatted(server.title(), node),
                        observer.file().times().command(),
                        () ->
                                server.runs().test(observer.cluster().node(node))
                                        ? List.of("it still answers. Does a supervisor restart it?")
                                        : List.of());
            }
        }
    }

    private static void start(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        RunningJob job = restart.job();
        ManagedServer server = restart.facts().coming();
        // starting a running server changes nothing, and one may have ended since an earlier run
        for (String node : restart.facts().cluster().where(server.runs().negate())) {
            job.repeat(server.start(), node);
        }
        if (restart.resumedAt() != Stage.STARTED) {
            restart.barrier().watchForLapses();
        }
        if (restart.facts().is(RestartFacts.Purpose.UPGRADE)) {
            job.set(Mark.ANSWERED);
            if (job.usesExternalDatabase() && convertsDatabaseAtStart(restart)) {
                startLastAlone(restart, server);
            }
        }
        job.onceAtAllNodesTogether(server.start());
        // a new container or pod has no rules yet
        restart.barrier().renew();
        restart.watcher()
                .alarm()
                .follow(server.start(), observer.addresses().toArray(String[]::new));
        DerbyStart election = new DerbyStart(restart);
        Observer.Check answering = () -> silent(restart, server, election);
        Duration limit = observer.file().times().start();
        DerbyStart.repeatIfEnded(
                restart, () -> observer.await("every server to answer", limit, answering));
    }

    /** Nacos 2.x only copies betas and tags, and the driver has done that on MySQL. */
    private static boolean convertsDatabaseAtStart(Restart restart) {
        return !restart.job().usesMysql() || Trait.NACOS_3.test(restart.step().to());
    }

    /**
     * Lets one server convert the shared database, which it does before it opens its port. Servers
     * of 2.5 that start together insert the same betas into {@code config_info_gray}, and the error
     * handler of the slower one deadlocks. A StatefulSet can start only its last pod on its own.
     */
    private static void startLastAlone(Restart restart, ManagedServer server)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        String last = observer.addresses().get(observer.addresses().size() - 1);
        restart.job().once(server.start(), last);
        restart.barrier().renew();
        restart.watcher().alarm().follow(server.start(), last);
        observer.await(
                last + " to convert the database",
                observer.file().times().start(),
                () -> {
                    renewMissingRules(restart, List.of(last));
                    // without its peers, the server answers but does not become ready
                    NodeState node = observer.cluster().node(last);
                    noteIfOpen(restart, node);
                    return node.runs(server.software())
                            ? List.of()
                            : List.of(String.join("; ", node.problems()));
                });
    }

    private static void renewMissingRules(Restart restart, List<String> nodes) {
        if (!restart.barrier().closedNodes().containsAll(nodes)) {
            restart.barrier().renew();
        }
    }

    private static List<String> silent(Restart restart, ManagedServer server, DerbyStart election)
            throws IOException, InterruptedException {
        renewMissingRules(restart, restart.observer().addresses());
        List<String> silent = new ArrayList<>();
        ClusterState cluster = restart.observer().state();
        election.moveIfDue(cluster);
        for (NodeState node : cluster.nodes()) {
            if (!server.runs().test(node)) {
                silent.add(node.address() + ": " + String.join("; ", node.problems()));
            }
            noteIfOpen(restart, node);
        }
        return silent;
    }

    private static void noteIfOpen(Restart restart, NodeState node)
            throws IOException, InterruptedException {
        if (restart.facts().coming().runs().test(node)
                && !restart.barrier().closedNodes().contains(node.address())) {
            noteReachable(restart);
        }
    }
}
