package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Pauses the expiry checks of Nacos servers, which otherwise delete live instances when a server
 * comes or goes. A pause is recorded before it begins, so that any later run of the job ends it;
 * checks that the operator has turned off are left alone.
 */
record ExpiryPause(Observer observer, RunningJob job) {

    /** Short, because a run that is ending waits for it. */
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(20);

    /** Nacos looks for expired instances every 5 s. */
    private static final Duration EXPIRY_ROUND = Duration.ofSeconds(6);

    /** Stands in the job's list of paused servers for the switch that the cluster stores. */
    private static final String CLUSTER = "the cluster";

    /** Pauses running Nacos 1.x servers, each in its memory alone. */
    void begin(List<String> servers) throws StepFailedException, InterruptedException {
        for (String server : servers) {
            observer.perform(
                    server + " to pause its expiry checks",
                    () -> {
                        if (observer.cluster().checksAreOn(server)) {
                            job.update(progress -> progress.withPaused(server, true));
                            observer.cluster().setChecks(server, false);
                            observer.log().accept("  paused the expiry checks of " + server);
                        }
                    });
        }
    }

    /**
     * Pauses all nodes by the stored switch, the only one that reaches a server while it starts. A
     * starting Nacos 2.x loads the instances before it opens its HTTP port, hears no heartbeat
     * meanwhile, and would tell the others that its share has expired.
     */
    void beginForCluster() throws StepFailedException, InterruptedException {
        observer.await("the cluster to pause its expiry checks", this::pauseCluster);
    }

    /** The same for an undo, which must not wait for a cluster that the harm keeps from writing. */
    void beginIfPossible() throws StepFailedException, InterruptedException {
        if (!isOnForCluster()) {
            observer.awaitOrWarn(
                    "the cluster to pause its expiry checks",
                    EXPIRY_ROUND,
                    this::pauseCluster,
                    "the expiry checks may be running");
        }
    }

    private List<String> pauseCluster() throws IOException {
        List<String> nodes = answering();
        if (observer.cluster().checksAreOn(nodes.get(0))) {
            job.update(progress -> progress.withPaused(CLUSTER, true));
            observer.cluster().storeChecks(nodes.get(0), false);
            observer.log().accept("  paused the expiry checks of " + CLUSTER);
        }
        if (isOnForCluster()) {
            setInMemory(nodes, false);
        }
        return List.of();
    }

    /** Nacos 2.2.0 to 2.4.0 never apply a stored switch, so each server gets it in memory too. */
    private void setInMemory(List<String> nodes, boolean on) throws IOException {
        for (String node : nodes) {
            observer.cluster().setChecks(node, on);
        }
        Optional<String> replaced =
                job.mark(JobProgress.NODE)
                        .filter(node -> observer.cluster().node(node).problems().isEmpty());
        if (replaced.isPresent()) {
            observer.cluster().setChecks(replaced.get(), on);
        }
    }

    /**
     * Has a server that is about to stop put the stored pause into a snapshot, which its successor
     * loads at once. That one applies its raft log only when the leader has reached it, which can
     * take over 15 s at a new IP address. Before 2.2, the same raft group also holds the records of
     * 1.x, so it is left alone.
     */
    void saveForNextStart(String server) {
        NodeState node = observer.cluster().node(server);
        if (node.runsNacos2OrLater()
                && !NacosReleases.is(node.version(), NacosReleases::reads1xStore)) {
            try {
                observer.cluster().requestSnapshot(server);
            } catch (IOException e) {
                observer.warn(
                        "the next server at %s may expire instances while it starts: %s"
                                .formatted(server, e.getMessage()));
            }
        }
    }

    /** Extends the pause to a server that has started since it began. */
    void include(String server) throws IOException {
        if (isOnForCluster() || paused().contains(server)) {
            observer.cluster().setChecks(server, false);
        }
    }

    private boolean isOnForCluster() {
        return paused().contains(CLUSTER);
    }

    private List<String> paused() {
        return job.progress().pausedSwitches().stream()
                .filter(entry -> !entry.startsWith(PushHold.PREFIX))
                .toList();
    }

    boolean isOn() {
        return !paused().isEmpty();
    }

    /** Ends a pause, and lets the resumed checks run once, so that the gate sees what they do. */
    void endAndWatch() throws IOException, StepFailedException, InterruptedException {
        if (isOn()) {
            end();
            observer.pause(
                    observer.file().times().settle().isZero() ? Duration.ZERO : EXPIRY_ROUND);
        }
    }

    /** Restores every server that can be reached, and fails if one is left. */
    void end() throws IOException, StepFailedException, InterruptedException {
        List<String> paused = paused();
        List<String> left = new ArrayList<>();
        for (String server : paused) {
            if (!observer.poll(
                            server + " to resume its checks", RESTORE_LIMIT, () -> resume(server))
                    .isEmpty()) {
                left.add(server);
            }
        }
        // only now, so that a broken journal keeps no server paused
        for (String server : paused) {
            job.update(progress -> progress.withPaused(server, left.contains(server)));
        }
        if (!left.isEmpty()) {
            throw new StepFailedException(
                    "the expiry checks of %s may still be paused. The next run restores them, and so does %s"
                            .formatted(
                                    String.join(", ", left),
                                    left.contains(CLUSTER)
                                            ? "setting Nacos's switch check to true"
                                            : "a restart of the server"));
        }
    }

    private List<String> resume(String server) throws IOException {
        if (server.equals(CLUSTER)) {
            return resumeCluster();
        }
        Software software = observer.cluster().node(server).software();
        if (software != Software.CATAMARAN && software != Software.NACOS_2) {
            observer.cluster().setChecks(server, true);
            observer.log().accept("  resumed the expiry checks of " + server);
        }
        return List.of();
    }

    private List<String> resumeCluster() throws IOException {
        if (paused().size() < job.progress().pausedSwitches().size()) {
            // a server stores all the switches in its memory
            return List.of("storing a switch now could hold the pushes for good");
        }
        List<String> nodes = answering();
        observer.cluster().storeChecks(nodes.get(0), true);
        setInMemory(nodes, true);
        observer.log().accept("  resumed the expiry checks of " + CLUSTER);
        return List.of();
    }

    /** The nodes that can store a switch. The one being replaced may be broken, and is left out. */
    private List<String> answering() throws IOException {
        String replaced = job.mark(JobProgress.NODE).orElse("");
        List<String> nodes = observer.state().oldestFirstBesides(replaced);
        if (nodes.isEmpty()) {
            throw new IOException("no other node answers");
        }
        return nodes;
    }
}
