package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Condition;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A step that restarts a server, or its undo. This chooses the node, waits until it may be stopped,
 * and finds the facts and the stage for the {@link RestartRunner}.
 */
public final class RestartStep {

    private final RunContext context;
    private final Observer observer;
    private final RunningJob job;
    private final Gate gate;
    private final Watcher watcher;
    private final RestartRunner runner;

    public RestartStep(RunContext context) {
        this.context = context;
        observer = context.observer();
        job = context.job();
        gate = context.gate();
        watcher = context.watcher();
        runner = new RestartRunner(context);
    }

    /** Takes the current step. */
    public void run() throws IOException, StepFailedException, InterruptedException {
        stopUnsettledServers();
        if (job.step().kind() == Step.Kind.RESTORE) {
            watcher.expect(Expectation.OUTAGE);
            gate.takeBaselineFromAnyNode();
            runner.run(
                    facts(observer.addresses().get(0), observer.state()),
                    job.has(Mark.ALL_STOPPED) ? Stage.STOPPED : Stage.SERVING);
        } else if (isOffline()) {
            replaceAll();
        } else if (job.has(Mark.NODE) || chooseNode()) {
            restart(job.mark(Mark.NODE).orElseThrow());
        }
    }

    /** A server that starts or stops does not answer, but uses the home that a rollback changes. */
    private void stopUnsettledServers()
            throws IOException, StepFailedException, InterruptedException {
        for (String node :
                job.mark(Mark.UNSETTLED).map(all -> List.of(all.split(" "))).orElse(List.of())) {
            if (!coming().runs().or(leaving().runs()).test(observer.cluster().node(node))) {
                job.stopIfRunning(coming().stop(), node, false);
            }
        }
        job.clear(Mark.UNSETTLED);
    }

    /**
     * Takes the current step back, and returns what runs again.
     *
     * @param announce takes what is about to happen
     * @throws StepFailedException.NoReturn if that would do more harm
     */
    public String undo(Consumer<String> announce)
            throws IOException, StepFailedException, InterruptedException {
        String node = job.mark(Mark.NODE).orElseThrow();
        if (isOffline()) {
            if (!AllServers.hasBegun(job, observer, coming().start())) {
                AllServers.requireUnreached(context);
            }
            announce.accept("all servers return to " + coming().title());
            replaceAll();
            return "every server runs %s on its untouched data again".formatted(coming().title());
        }
        if (!job.hasRun(leaving().stop(), node)) {
            UndoGuard.requireStop(observer, job, gate, node);
        }
        announce.accept("stopping " + leaving().title() + " at " + node);
        watcher.expect(Expectation.replacing(node, Duration.ZERO));
        ClusterState cluster = observer.state();
        runner.run(facts(node, cluster), stage(cluster.node(node)));
        return "%s runs %s again".formatted(node, coming().title());
    }

    /**
     * Whether there is anything to undo. A stop that has failed may still have ended its server.
     */
    public boolean hasStoppedServer() {
        CommandName stop = ManagedServer.earlier(job.step()).stop();
        String node = job.mark(Mark.NODE).orElse("");
        return job.hasRun(stop, node)
                || (isOffline() && job.hasBegun(stop, node))
                || (job.hasBegun(stop, node) && observer.cluster().node(node).runs(Software.NONE));
    }

    private boolean isOffline() {
        return observer.file().replacement().stopsCluster();
    }

    /** The first node stands for all in the journal. Actions get one that answers, if any does. */
    private void replaceAll() throws IOException, StepFailedException, InterruptedException {
        String first = observer.addresses().get(0);
        if (!job.has(Mark.NODE)) {
            gate.awaitReady(job.step());
            gate.takeBaseline();
            job.set(Mark.NODE, first);
            job.share();
        }
        gate.takeBaselineFromAnyNode();
        ClusterState cluster = observer.state();
        if (purpose() == Purpose.ROLLBACK
                && (SingleServerData.wasUpgraded(job)
                        || !cluster.where(leaving().runs()).isEmpty())) {
            job.set(Mark.TARGET_STARTED);
        }
        String answering = cluster.where(leaving().runs()).stream().findFirst().orElse(first);
        try {
            runner.run(
                    facts(answering, cluster),
                    AllServers.resume(observer, job, cluster, leaving(), coming()));
        } catch (StepFailedException.RestartNeeded needed) {
            beginRepair(needed);
            for (String node : needed.nodes()) {
                job.repeat(coming().start(), node);
                job.stopIfRunning(coming().stop(), node, true);
            }
            replaceAll();
        }
    }

    private void beginRepair(StepFailedException.RestartNeeded needed) throws IOException {
        observer.say(String.valueOf(needed.getMessage()));
        watcher.alarm().unfollow();
        job.set(Mark.REPAIRS, job.number(Mark.REPAIRS) + 1);
    }

    private Purpose purpose() {
        if (job.has(Mark.UNDOING)) {
            return Purpose.UNDO;
        }
        if (job.spec().keepsRelease()) {
            return Purpose.RESTART;
        }
        return job.progress().rollback() ? Purpose.ROLLBACK : Purpose.UPGRADE;
    }

    private ManagedServer leaving() {
        return purpose() == Purpose.UPGRADE
                ? ManagedServer.earlier(job.step())
                : ManagedServer.later(job.step());
    }

    private ManagedServer coming() {
        return purpose() == Purpose.UPGRADE
                ? ManagedServer.later(job.step())
                : ManagedServer.earlier(job.step());
    }

    /** Returns false if no node is left. */
    private boolean chooseNode() throws IOException, StepFailedException, InterruptedException {
        List<String> done = new ArrayList<>();
        for (JobProgress.StepResult result : job.progress().done()) {
            // any other step ends a round of restarts
            if (result.node().isEmpty()) {
                done.clear();
            }
            done.add(result.node());
        }
        Predicate<NodeState> due =
                purpose() == Purpose.RESTART
                        ? one -> !done.contains(one.address())
                        : leaving().runs();
        List<String> order =
                new ArrayList<>(
                        job.step().has(Step.Property.IN_ROLL)
                                ? job.inspector().rollOrder()
                                : List.of());
        if (purpose() == Purpose.ROLLBACK) {
            Collections.reverse(order);
        }
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> obstacles(now, now.nextToReplace(due, order).orElse("")));
        Optional<String> node = cluster.nextToReplace(due, order);
        if (node.isEmpty() || purpose() != Purpose.ROLLBACK) {
            gate.takeBaseline();
        }
        if (node.isPresent()) {
            if (job.step().has(Step.Property.UPGRADES_NACOS)) {
                job.set(Mark.FROM, cluster.node(node.get()).version());
            }
            job.set(Mark.NODE, node.get());
            job.share();
        }
        return node.isPresent();
    }

    /**
     * Why this node must not be stopped now. One that is restarted as a repair need not be well.
     */
    private List<String> obstacles(ClusterState cluster, String node) {
        Step step = job.step();
        if (purpose() == Purpose.ROLLBACK || (purpose() == Purpose.RESTART && job.has(Mark.NODE))) {
            return cluster.unreadyBesides(node);
        }
        List<String> obstacles = new ArrayList<>(gate.unready(step, cluster));
        if (step.kind() == Step.Kind.NACOS2) {
            obstacles.addAll(cluster.membersNotIn(Set.of(Phase.FINALIZED)));
        } else if (step.kind() == Step.Kind.CATAMARAN) {
            cluster.hold().ifPresent(obstacles::add);
            if (obstacles.isEmpty() && cluster.running(Software.NACOS_1).size() == 1) {
                obstacles.addAll(ConfigRouting.membersWithoutCompanion(observer, cluster));
            }
        }
        return obstacles;
    }

    private void restart(String node)
            throws IOException, StepFailedException, InterruptedException {
        watcher.expect(Expectation.replacing(node, Duration.ZERO));
        gate.takeBaselineFromAnyNode();
        if (job.has(Mark.FAILED)) {
            // the operator has probably corrected the setting since
            beginAnew(node);
        }
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> mustStop(now.node(node)) ? obstacles(now, node) : List.of());
        if (mustStop(cluster.node(node))) {
            beginAnew(node);
        } else if (cluster.node(node).runs(Software.NONE) && job.has(Mark.ANSWERED)) {
            // the new server has ended since an earlier run started it
            job.forget(List.of(coming().start()), node);
        } else if (cluster.node(node).runs(Software.NONE)
                && job.hasRun(coming().start(), node)
                && !job.inspector().mayBeStarting(node)) {
            // it has ended during its start, and a full disk or a kill kept that from the journal
            job.repeat(coming().start(), node);
        }
        if (job.step().kind() == Step.Kind.RETURN
                && (mustStop(cluster.node(node)) || SingleServerData.wasUpgraded(job))) {
            job.set(Mark.TARGET_STARTED);
        }
        RestartFacts facts = facts(node, cluster);
        if (facts.stopsLastNacos1()) {
            watcher.expect(Expectation.replacing(node, job.writeGap()));
            observer.say(
                    "this is the last Nacos 1.x server: persistent writes may wait for about %d s"
                            .formatted(job.writeGap().toSeconds()));
        }
        try {
            runner.run(facts, stage(cluster.node(node)));
        } catch (StepFailedException.RestartNeeded needed) {
            beginRepair(needed);
            job.set(Mark.FAILED);
            restart(node);
        } catch (StepFailedException failed) {
            if (purpose() != Purpose.RESTART) {
                throw failed;
            }
            job.set(Mark.FAILED);
            throw new StepFailedException(
                    "%s\nNo other server was touched in this step. Correct the settings of %s; the next run restarts it first"
                            .formatted(failed.getMessage(), node));
        }
    }

    /** The server that leaves may have been started again since an earlier run stopped it. */
    private boolean mustStop(NodeState node) {
        return purpose() == Purpose.RESTART
                ? !job.hasRun(leaving().stop(), node.address())
                : leaving().runs().test(node);
    }

    private void beginAnew(String node) throws IOException {
        job.forgetCommands(node);
        job.clear(Mark.ANSWERED, Mark.STOPPED_AT, Mark.OUTAGE, Mark.FAILED);
        job.clear(Mark.LAST_WRITE, Mark.RECORDS_COMPARED);
    }

    /** Uses only marks that every release has written, so it also resumes their jobs. */
    private Stage stage(NodeState node) {
        boolean stopped = job.hasRun(leaving().stop(), node.address());
        if (!stopped && leaving().runs().test(node)) {
            return Stage.SERVING;
        }
        if (coming().runs().test(node) && (stopped || purpose() != Purpose.UNDO)) {
            return Stage.STARTED;
        }
        return job.hasBegun(leaving().stop(), node.address()) ? Stage.STOPPED : Stage.DOWN;
    }

    private RestartFacts facts(String node, ClusterState cluster) {
        UpgradeFile file = observer.file();
        boolean undoesStart = purpose() == Purpose.UNDO && job.hasBegun(leaving().start(), node);
        Set<Condition> conditions = EnumSet.allOf(Condition.class);
        conditions.removeIf(
                condition ->
                        !switch (condition) {
                            case PACKET_FILTER -> file.packetFilter();
                            case MEMBERS -> job.spec().strategy().hasMembers();
                            case OFFLINE -> isOffline();
                            case STOPPED_ADDRESS_REFUSES -> job.inspector().refusesWhileStopped();
                            case CONFIGS -> file.hasConfigs();
                            case COMPANION -> file.companion().isPresent();
                            case MYSQL -> job.usesMysql();
                            case OTHER_DATABASE -> job.spec().database() == JobSpec.Database.OTHER;
                            case NEW_TOKEN_SECRET ->
                                    gate.accepts(SecurityNotes.SECRET_CHANGED)
                                            || job.progress().restartsWithNewSecret();
                            case PAUSED_AUTHENTICATION ->
                                    job.progress().restartsWithoutAuthentication();
                            case TARGET_STARTED -> undoesStart || job.has(Mark.TARGET_STARTED);
                            case TARGET_SERVED -> job.has(Mark.UNDO_KEEPS_WRITES);
                        });
        return new RestartFacts(
                job.step(), purpose(), node, leaving(), coming(), cluster, conditions);
    }
}
