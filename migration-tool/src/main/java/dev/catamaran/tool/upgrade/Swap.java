package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.UndoPlan;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Swaps the Nacos server of one node for another release, forwards or back. The later release works
 * on a copy of the data, so the earlier one can return to files that it can read. What a swap does
 * next follows from what answers, so it can be entered again at any point.
 */
record Swap(
        Observer observer,
        RunningJob job,
        Gate gate,
        Watcher watcher,
        RestartSequence sequence,
        Step step) {

    /** The mark with the time at which a single server was told to stop. */
    private static final String STOPPED_AT = "stopped at";

    /**
     * The mark with the seconds until it served again, which a resumed step must not count anew.
     */
    static final String OUTAGE = "outage";

    /** Marks that the records of a single server were saved before its stop. */
    private static final String CARRYING = "carrying";

    /**
     * Marks that the database of a single server must not replace the one from before its upgrade.
     */
    private static final String LOST_CONTENT = "lost content";

    /** Marks that an undo carries the writes of a half-started single server back. */
    private static final String UNDO_CARRIES = "undo carries";

    private ManagedServer old() {
        String release = job.mark(JobProgress.FROM).orElse(step.from());
        return new ManagedServer(
                release.isEmpty() ? "the old server" : "Nacos " + release,
                node -> node.runsBefore(step.to()),
                CommandName.START_OLD,
                CommandName.STOP_OLD,
                isNacos3(release));
    }

    private ManagedServer next() {
        return new ManagedServer(
                "Nacos " + step.to(),
                node -> node.runsAtLeast(step.to()),
                CommandName.START_NEW,
                CommandName.STOP_NEW,
                isNacos3(step.to()));
    }

    private static boolean isNacos3(String release) {
        return NacosReleases.is(release, NacosReleases::isNacos3);
    }

    private ManagedServer leaving() {
        return step.swapsForward() ? old() : next();
    }

    private ManagedServer coming() {
        return step.swapsForward() ? next() : old();
    }

    private boolean isSingle() {
        return observer.file().way() == Way.SINGLE;
    }

    /** Takes the step, and returns what its summary should add. */
    String run() throws IOException, StepFailedException, InterruptedException {
        if (step.crossesTo3x() && !isSingle()) {
            watcher.reloadConfigsOf2x();
        }
        if (job.mark(JobProgress.NODE).isEmpty() && !chooseNode()) {
            return "";
        }
        String node = job.mark(JobProgress.NODE).orElseThrow();
        watcher.expect(new Expectation(Optional.of(node), Duration.ZERO));
        gate.takeBaselineFromAnyNode();
        // the server may have been started again since an earlier run stopped it
        NodeState now =
                observer.awaitState(
                                "every node to be ready",
                                cluster ->
                                        leaving().runs().test(cluster.node(node))
                                                ? obstacles(cluster, node)
                                                : List.of())
                        .node(node);
        if (leaving().runs().test(now)) {
            job.forgetCommands(node);
            job.clearMark(JobProgress.ANSWERED);
            job.clearMark(STOPPED_AT);
            job.clearMark(OUTAGE);
            prepareStop(node);
        } else if (now.runs(Software.NONE) && job.mark(JobProgress.ANSWERED).isPresent()) {
            job.forget(List.of(coming().start()), node);
        }
        ExpiryPause pause = new ExpiryPause(observer, job);
        if (!isSingle()) {
            pause.beginForCluster();
        }
        if (!coming().runs().test(now)) {
            job.once(CommandName.BEFORE_NODE, node);
            if (isSingle() && job.mark(STOPPED_AT).isEmpty()) {
                if (!step.swapsForward()) {
                    saveContent(node);
                }
                sequence.closeSingle(node);
                saveRecords(node);
                job.markTime(STOPPED_AT);
            }
            if (step.kind() == Step.Kind.ROLL_BACK) {
                repairAtPeer();
            }
            sequence.stop(leaving(), node);
            if (step.swapsForward()) {
                job.once(CommandName.PREPARE_NEW, node);
            } else if ((job.mark(CARRYING).isPresent() || wasUpgraded())
                    && job.mark(LOST_CONTENT).isEmpty()) {
                // the database of a server that has never worked may be the fault
                job.once(CommandName.RETURN_DERBY, node);
            }
            sequence.start(coming(), node);
        }
        job.setMark(JobProgress.ANSWERED, "yes");
        watcher.follow(coming().start(), node);
        if (isSingle()) {
            gate.awaitReady(step);
            if (!step.swapsForward()) {
                repairContent(node);
            }
            sequence.reopenSingle(node);
        }
        if (job.mark(STOPPED_AT).isPresent() && job.mark(OUTAGE).isEmpty()) {
            long millis =
                    observer.ticker().nowMs() - Long.parseLong(job.mark(STOPPED_AT).orElseThrow());
            job.setMark(OUTAGE, Long.toString((millis + 999) / 1000));
        }
        String summary =
                job.mark(OUTAGE).map("; no server answered for %s s"::formatted).orElse("");
        if (step.kind() == Step.Kind.RETURN) {
            String release = observer.cluster().node(node).version();
            job.update(progress -> progress.withReleases(release, step.to()));
            // the old home has the lock of the job that stopped its server
            observer.perform(
                    "the old lock to be removed",
                    () -> observer.cluster().remove(node, Canary.LOCK));
            summary += job.mark(CARRYING).isPresent() ? carryBack(node) : "";
        }
        admit(coming(), node);
        if (step.kind() == Step.Kind.ROLL_BACK) {
            repairContent(node);
        }
        pause.endAndWatch();
        return summary;
    }

    /**
     * Whether a single server that goes back has passed its gate, in this job or an earlier one.
     */
    private boolean wasUpgraded() {
        return step.kind() == Step.Kind.RETURN
                && (job.progress().done().isEmpty()
                        || job.progress().steps().stream().anyMatch(Step::swapsForward));
    }

    /**
     * Before a single server goes back, makes its configs readable for the old release, and records
     * them.
     */
    private void saveContent(String node)
            throws IOException, StepFailedException, InterruptedException {
        ContentGate content = gate.content(step);
        if (!observer.poll(node + " to answer", Duration.ZERO, job.answersAs(next(), node))
                .isEmpty()) {
            if (wasUpgraded()) {
                observer.warn(
                        "if the old server uses Derby and cannot open that database, put"
                                + " data/derby-data-before-N in its place");
                content.recordDifferences(
                        node,
                        List.of(
                                next().title()
                                        + " did not answer, so its content was not compared, and"
                                        + " its persistent writes stay in its data"));
            }
        } else if (content.findsLoss(node)) {
            content.recordDifferences(
                    node,
                    List.of(
                            next().title()
                                    + " has lost content. If it uses Derby, that database returns"
                                    + " as it was before the upgrade"));
            job.setMark(LOST_CONTENT, "yes");
        } else {
            // the old server must not start on outdated configs; failures are retried later
            content.repairDefaultNamespace(node);
            content.saveLastServed(node);
        }
    }

    /**
     * Clients that leave Nacos 3.x must find its configs at the 2.x servers. Failures are retried
     * later.
     */
    private void repairAtPeer() throws IOException, StepFailedException, InterruptedException {
        List<String> peers =
                step.crossesTo3x() ? observer.state().running(Software.NACOS_2) : List.of();
        if (!peers.isEmpty()) {
            gate.content(step).repairDefaultNamespace(peers.get(0));
        }
    }

    /** Covers the last writes of Nacos 3.x, and a server of it that could not be asked. */
    private void repairContent(String node)
            throws IOException, StepFailedException, InterruptedException {
        if (next().isNacos3() && !observer.cluster().node(node).runs(Software.NACOS_3)) {
            ContentGate content = gate.content(step);
            content.recordDifferences(node, content.repairDefaultNamespace(node));
        }
    }

    private void admit(ManagedServer server, String node)
            throws IOException, StepFailedException, InterruptedException {
        sequence.admit(server, node, step);
        if (!isSingle()) {
            new DoubleWrite(observer).keepClosed();
        }
    }

    /** Returns false if no node is left to swap. */
    private boolean chooseNode() throws IOException, StepFailedException, InterruptedException {
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> obstacles(now, now.nextToReplace(leaving().runs()).orElse("")));
        Optional<String> node = cluster.nextToReplace(leaving().runs());
        if (node.isEmpty() || step.swapsForward()) {
            gate.takeBaseline();
        }
        if (node.isPresent()) {
            if (step.swapsForward()) {
                job.setMark(JobProgress.FROM, cluster.node(node.get()).version());
            }
            job.setMark(JobProgress.NODE, node.get());
        }
        return node.isPresent();
    }

    /**
     * The server that goes back may be the very reason for the rollback, so it need not be well.
     */
    private List<String> obstacles(ClusterState cluster, String node) {
        return step.swapsForward() ? gate.unready(step, cluster) : cluster.unreadyBesides(node);
    }

    private void prepareStop(String node)
            throws IOException, StepFailedException, InterruptedException {
        if (!step.swapsForward()) {
            return;
        }

        job.once(CommandName.BACKUP_RUNNING, node);
        if (step.number() <= 1 && step.crossesTo3x() && job.usesMysql()) {
            // an undone Nacos 3 has left copies of configs, which have fallen behind since
            job.once(CommandName.SCHEMA, node);
        }
    }

    /** For the way back, and for Nacos 1.3.1 and 1.3.2, whose files lack the records. */
    private void saveRecords(String node)
            throws IOException, StepFailedException, InterruptedException {
        try {
            Duration limit =
                    step.swapsForward() ? observer.file().times().gate() : Duration.ofSeconds(10);
            job.store().saveCarried(observer.inventory(node, limit).records(), node);
            job.setMark(CARRYING, "yes");
        } catch (StepFailedException unreadable) {
            if (step.swapsForward()) {
                throw unreadable;
            }
            observer.log()
                    .accept(
                            "  %s cannot be read, so the persistent writes since the upgrade stay in its home: %s"
                                    .formatted(next().title(), unreadable.getMessage()));
        }
    }

    /** Gives the old server what was written to the new one. */
    private String carryBack(String node)
            throws IOException, StepFailedException, InterruptedException {
        RegistryTable wanted = job.store().carried();
        RegistryTable now = observer.inventory(node).records();
        RecordChanges instances = RecordChanges.ofInstances(now, wanted);
        RecordChanges settings = RecordChanges.ofSettings(now, wanted);
        observer.perform(
                node + " to take the records",
                () -> {
                    observer.cluster().swaps().write(node, instances);
                    observer.cluster().swaps().write(node, settings);
                });
        job.clearMark(CARRYING);
        return "; %d records were carried back".formatted(instances.size() + settings.size());
    }

    /** Takes a forward step back. */
    Undo.Result undo(String node, Consumer<String> announce)
            throws IOException, StepFailedException, InterruptedException {
        if (!job.hasRun(CommandName.STOP_NEW, node)) {
            Optional<String> obstacle =
                    UndoPlan.obstacleToSwap(
                            observer.state(),
                            node,
                            step,
                            job.mark(JobProgress.ANSWERED).isPresent() || peersHaveSeen(node));
            if (obstacle.isPresent() && !saveHalfStarted(node)) {
                return new Undo.Result(false, "The step was not undone: " + obstacle.get() + ".");
            }
        }
        announce.accept("stopping " + next().title() + " at " + node);
        watcher.expect(new Expectation(Optional.of(node), Duration.ZERO));
        ExpiryPause pause = new ExpiryPause(observer, job);
        if (!isSingle()) {
            pause.beginIfPossible();
        }
        repairAtPeer();
        sequence.stop(next(), node);
        if (!job.hasBegun(CommandName.START_OLD, node) && peersHaveSeen(node)) {
            job.forget(List.of(CommandName.STOP_NEW, CommandName.START_NEW), node);
            return new Undo.Result(
                    false,
                    "%s at %s was stopped, but its peers have seen it, and would lock %s out. Go on with the upgrade."
                            .formatted(next().title(), node, old().title()));
        }
        boolean carries = job.mark(UNDO_CARRIES).isPresent();
        if (carries) {
            job.once(CommandName.RETURN_DERBY, node);
        }
        sequence.start(old(), node);
        if (carries && job.mark(CARRYING).isPresent()) {
            gate.awaitReady(step);
            repairContent(node);
            carryBack(node);
        }
        admit(old(), node);
        if (!isSingle()) {
            repairContent(node);
        }
        pause.end();
        job.once(CommandName.AFTER_NODE, node);
        return new Undo.Result(
                true, "The step was undone: %s runs %s again.".formatted(node, old().title()));
    }

    /**
     * Saves the records of a single server whose start failed after it had opened its ports.
     * Returns false unless it shows all that the old server had, since only then does an undo lose
     * nothing.
     */
    private boolean saveHalfStarted(String node) throws IOException, InterruptedException {
        if (job.mark(UNDO_CARRIES).isPresent()) {
            return true;
        }
        if (!isSingle()
                || !job.mark(Undo.CAUSE).orElse("").contains(StartupProgress.HALF_STARTED)) {
            return false;
        }
        try {
            Inventory now = observer.inventory(node, Duration.ofSeconds(10));
            if (!job.store().baseline().missingFrom(List.of(now)).persistent().isEmpty()
                    || gate.content(step).findsLoss(node)) {
                observer.warn(
                        next().title()
                                + " lacks data of the old server, so its writes cannot be told"
                                + " apart");
                return false;
            }
            job.store().saveCarried(now.records(), node);
        } catch (StepFailedException unreadable) {
            observer.warn(next().title() + " cannot be read: " + unreadable.getMessage());
            return false;
        }
        job.setMark(UNDO_CARRIES, "yes");
        return true;
    }

    /**
     * The last Nacos 3.x ends the way back as soon as its peers hear of it, which can be before it
     * answers the driver.
     */
    private boolean peersHaveSeen(String node) throws StepFailedException, InterruptedException {
        if (step.kind() != Step.Kind.LAST_ROLL || !step.crossesTo3x()) {
            return false;
        }
        for (String peer : observer.state().runningBesides(Software.NACOS_3, node)) {
            if (isNacos3(
                    observer.retry(
                            "the member list of " + peer,
                            Duration.ofSeconds(30),
                            () -> observer.cluster().swaps().listedRelease(peer, node)))) {
                return true;
            }
        }
        return false;
    }
}
