package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Replaces the server of one node. What it does next follows from what answers there, so it can be
 * entered again at any point.
 */
record Replacement(
        Observer observer,
        RunningJob job,
        Gate gate,
        Watcher watcher,
        RestartSequence sequence,
        Step step) {

    private static final Duration SNAPSHOT_LIMIT = Duration.ofSeconds(20);

    private Software to() {
        return switch (step.kind()) {
            case CATAMARAN -> Software.CATAMARAN;
            case NACOS2 -> Software.NACOS_2;
            case NACOS1 -> Software.NACOS_1;
            default -> throw new IllegalArgumentException(step + " is no replacement");
        };
    }

    private Software from() {
        return to() == Software.CATAMARAN ? Software.NACOS_1 : Software.CATAMARAN;
    }

    void run() throws IOException, StepFailedException, InterruptedException {
        if (job.mark(JobProgress.NODE).isEmpty()) {
            Optional<String> next =
                    observer.awaitState("every node to be ready", this::obstacles)
                            .nextToReplace(from());
            gate.takeBaseline();
            if (next.isEmpty()) {
                return;
            }
            job.setMark(JobProgress.NODE, next.get());
        }
        String node = job.mark(JobProgress.NODE).orElseThrow();
        boolean lastNacos1 =
                from() == Software.NACOS_1
                        && observer.state().runningBesides(Software.NACOS_1, node).isEmpty();
        Duration gap = lastNacos1 ? job.writeGap() : Duration.ZERO;
        watcher.expect(new Expectation(Optional.of(node), gap));
        gate.takeBaselineFromAnyNode();
        ExpiryPause pause = new ExpiryPause(observer, job);
        // the old server may have been started again since an earlier run stopped it
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> now.node(node).runs(from()) ? obstacles(now) : List.of());
        // a snapshot needs a write, which a cluster without a majority would refuse for good
        if (to() == Software.CATAMARAN
                && !cluster.node(node).runs(to())
                && cluster.unreadyBesides(node).isEmpty()) {
            shortenRaftLogs(cluster, node);
        }
        if (cluster.node(node).runs(from())) {
            job.forgetCommands(node);
            job.clearMark(JobProgress.ANSWERED);
            for (CommandName early : step.beforeStop()) {
                job.once(early, node);
            }
            if (lastNacos1) {
                observer.log()
                        .accept(
                                "  this is the last Nacos 1.x server: persistent writes may wait for about %d s"
                                        .formatted(gap.toSeconds()));
                gate.routeConfigWrites(true);
            }
        } else if (cluster.node(node).runs(Software.NONE)
                && job.mark(JobProgress.ANSWERED).isPresent()) {
            // the new server has ended since an earlier run started it
            job.forget(List.of(step.start()), node);
        }
        if (to() == Software.NACOS_2) {
            pause.beginForCluster();
        } else {
            pause.begin(cluster.runningBesides(Software.NACOS_1, node));
        }
        if (!cluster.node(node).runs(to())) {
            swap(node);
        }
        job.setMark(JobProgress.ANSWERED, "yes");
        watcher.follow(step.start(), node);
        if (to() == Software.CATAMARAN && waitsForSnapshot(node)) {
            restartAfterSnapshots(node);
        }
        if (to() == Software.CATAMARAN) {
            gate.awaitReady(step);
            observer.file().companion().ifPresent(companion -> reloadConfigs(companion.address()));
        }
        sequence.admit(ManagedServer.of(to()), node, step);
        pause.endAndWatch();
    }

    /**
     * The companion hears of changes only through members. Its own scan misses the earlier ones
     * where Java and the database have different time zones, as in the official images.
     */
    private void reloadConfigs(String companion) {
        try {
            observer.cluster().swaps().reloadConfigs(companion);
        } catch (IOException e) {
            observer.warn(
                    "the companion did not reload its configs, and may serve old ones: %s. Restart it before the last Nacos 1.x server stops"
                            .formatted(e.getMessage()));
        }
    }

    private void swap(String node) throws IOException, StepFailedException, InterruptedException {
        sequence.stop(ManagedServer.of(from()), node);
        for (CommandName between : step.whileStopped()) {
            job.once(between, node);
        }
        sequence.start(ManagedServer.of(to()), node);
    }

    /** Waits until the member is ready, or has waited too long for a snapshot to be under way. */
    private boolean waitsForSnapshot(String node) throws StepFailedException, InterruptedException {
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now -> now.awaitsSnapshot() ? List.of() : gate.unready(step, now));
        return cluster.awaitsSnapshot()
                && !observer.poll(
                                "a snapshot",
                                SNAPSHOT_LIMIT,
                                () ->
                                        observer.state().awaitsSnapshot()
                                                ? List.of(node + " has no records")
                                                : List.of())
                        .isEmpty();
    }

    /**
     * Makes every Nacos 1.4 server send a new member a snapshot instead of its whole log. A leader
     * sends a log all at once, so a long one times out, and can stall the member or exhaust the
     * leader's heap. A member that returns on an empty home needs the snapshot too.
     */
    private void shortenRaftLogs(ClusterState cluster, String leaving)
            throws StepFailedException, InterruptedException {
        for (String server : cluster.runningBesides(Software.NACOS_1, leaving)) {
            if (cluster.node(server)
                    .release()
                    .map(NacosReleases::keepsRecordsInJRaft)
                    .orElse(true)) {
                takeSnapshots(server, () -> Optional.of(server));
            }
        }
    }

    /**
     * A Nacos leader sends a snapshot only in place of log entries that it has dropped, which are
     * those before its last snapshot but one.
     */
    private void takeSnapshots(String who, Supplier<Optional<String>> lookup)
            throws StepFailedException, InterruptedException {
        for (int i = 0; i < 2; i++) {
            observer.perform(
                    who + " to take a snapshot",
                    () -> {
                        String server =
                                lookup.get()
                                        .orElseThrow(
                                                () -> new IOException("no Nacos server leads"));
                        // a snapshot without a new entry is skipped
                        observer.cluster()
                                .write(
                                        server,
                                        Canary.ofGate(observer.file()).get(0),
                                        "snapshot-" + observer.ticker().nowMs());
                        observer.cluster().requestSnapshot(server);
                    });
        }
    }

    private void restartAfterSnapshots(String node)
            throws IOException, StepFailedException, InterruptedException {
        observer.log()
                .accept("  the member has no records; asking the Nacos leader for a snapshot");
        watcher.unfollow();
        job.stop(ManagedServer.of(to()), node);
        takeSnapshots("the Nacos leader", () -> observer.state().nacosLeader());
        // moves the log that the member has received aside
        job.once(CommandName.PREPARE_NACOS1, node);
        job.forget(
                List.of(CommandName.STOP_CATAMARAN, CommandName.PREPARE_NACOS1, step.start()),
                node);
        sequence.start(ManagedServer.of(to()), node);
    }

    /** Why no server may be stopped now. */
    private List<String> obstacles(ClusterState cluster) {
        if (to() == Software.NACOS_1) {
            return rollbackObstacles(cluster);
        }
        List<String> obstacles = new ArrayList<>(gate.unready(step, cluster));
        if (to() == Software.NACOS_2) {
            obstacles.addAll(cluster.membersNotIn(Set.of(Phase.FINALIZED)));
        } else {
            cluster.hold().ifPresent(obstacles::add);
            if (obstacles.isEmpty() && cluster.running(from()).size() == 1) {
                obstacles.addAll(membersWithoutCompanion(cluster));
            }
        }
        return obstacles;
    }

    /**
     * The member that goes back may be the very reason for the rollback, so it need not be well.
     */
    private List<String> rollbackObstacles(ClusterState cluster) {
        Optional<String> leaving =
                job.mark(JobProgress.NODE).or(() -> cluster.nextToReplace(from()));
        return leaving.map(cluster::unreadyBesides).orElse(List.of());
    }

    /** Members that were started without the upstream show it only when the last Nacos is gone. */
    private List<String> membersWithoutCompanion(ClusterState cluster) {
        List<String> findings = new ArrayList<>();
        if (observer.file().companion().isPresent()) {
            for (String member : cluster.running(Software.CATAMARAN)) {
                try {
                    observer.cluster().preflight(member).stream()
                            .filter(finding -> finding.startsWith("last-config-server"))
                            .forEach(finding -> findings.add(member + ": " + finding));
                } catch (IOException e) {
                    findings.add(String.valueOf(e.getMessage()));
                }
            }
        }
        return findings;
    }
}
