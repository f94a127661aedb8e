package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
            observer.await(
                    server + " to pause its expiry checks",
                    () -> {
                        if (observer.cluster().checksAreOn(server)) {
                            job.update(progress -> progress.withPaused(server, true));
                            observer.cluster().setChecks(server, false);
                            observer.log().accept("  paused the expiry checks of " + server);
                        }
                        return List.of();
                    });
        }
    }

    /**
     * Pauses all nodes by the stored switch, the only one that reaches a server while it starts. A
     * starting Nacos 2.x loads the instances before it opens its HTTP port, hears no heartbeat
     * meanwhile, and would tell the others that its share has expired.
     */
    void beginForCluster() throws StepFailedException, InterruptedException {
        observer.await(
                "the cluster to pause its expiry checks",
                () -> {
                    String node = answering().get(0);
                    if (observer.cluster().checksAreOn(node)) {
                        job.update(progress -> progress.withPaused(CLUSTER, true));
                        observer.cluster().storeChecks(node, false);
                        observer.log().accept("  paused the expiry checks of " + CLUSTER);
                    }
                    return List.of();
                });
    }

    boolean isOn() {
        return !job.progress().paused().isEmpty();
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
        List<String> paused = job.progress().paused();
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
        List<String> nodes = answering();
        observer.cluster().storeChecks(nodes.get(0), true);
        for (String node : nodes) {
            if (!observer.cluster().checksAreOn(node)) {
                return List.of(node + " still has its checks off");
            }
        }
        observer.log().accept("  resumed the expiry checks of " + CLUSTER);
        return List.of();
    }

    /** The nodes that can store a switch. The one being replaced may be broken, and is left out. */
    private List<String> answering() throws IOException {
        String replaced = job.mark(JobProgress.NODE).orElse("");
        ClusterState cluster = observer.state();
        List<String> nodes = new ArrayList<>(cluster.runningBesides(Software.CATAMARAN, replaced));
        nodes.addAll(cluster.runningBesides(Software.NACOS_2, replaced));
        nodes.addAll(cluster.runningBesides(Software.NACOS_3, replaced));
        if (nodes.isEmpty()) {
            throw new IOException("no other node answers");
        }
        return nodes;
    }
}
