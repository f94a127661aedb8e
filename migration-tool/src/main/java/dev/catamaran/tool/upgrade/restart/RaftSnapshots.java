package dev.catamaran.tool.upgrade.restart;

import static java.util.function.Predicate.not;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.time.Duration;
import java.util.List;

/** Asks the servers of a Nacos cluster for raft snapshots. A failure is only a warning. */
public final class RaftSnapshots {

    /** gRPC tries an old address for 15 s, and several connections may have one. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /**
     * Has every server call the possible next leaders before writes depend on that. A server
     * forwards writes over a connection that stays idle while it leads, and that still has the old
     * address of a replaced container until a call fails there. A snapshot request is the only
     * harmless call that uses this connection.
     */
    static final Action RECONNECT =
            Action.whileServing("reconnect-to-next-leaders", RaftSnapshots::reconnect);

    private RaftSnapshots() {}

    /**
     * A restarted server reports ready with the data of its last snapshot, and applies its raft log
     * only when the leader has reached it. Nacos takes a snapshot every 30 minutes, so a server
     * that restarts soon after the upgrade could list no persistent instances at all.
     *
     * <p>The switches keep their earlier snapshot. That snapshot has the pause of the expiry
     * checks, which keeps a restarting server from marking live instances unhealthy.
     */
    public static void takeAtEveryServer(Observer observer, RunningJob job)
            throws StepFailedException, InterruptedException {
        for (String server : observer.addresses()) {
            Observer.Action snapshot = () -> job.cluster().snapshotRecords(server);
            observer.awaitOrWarn(
                    server + " to take raft snapshots",
                    LIMIT,
                    snapshot.asCheck(),
                    "after a restart within 30 minutes, %s may briefly list outdated instances"
                            .formatted(server));
        }
    }

    private static void reconnect(Restart restart)
            throws StepFailedException, InterruptedException {
        ClusterState cluster = restart.observer().state();
        if (cluster.groupsLedBy(restart.node()).isEmpty()) {
            return;
        }
        // before 2.2, the snapshot would also hold the records of 1.x
        List<String> candidates =
                cluster.where(
                        peer ->
                                !peer.address().equals(restart.node())
                                        && peer.runsRelease(not(Trait.READS_1X_STORE)));
        List<String> callers = cluster.where(server -> server.release().isPresent());
        Observer.Action calls =
                () -> {
                    for (String candidate : candidates) {
                        for (String caller : callers) {
                            restart.cluster().requestSnapshot(caller, candidate);
                        }
                    }
                };
        restart.observer()
                .awaitOrWarn(
                        "the servers to reach the next raft leader",
                        LIMIT,
                        calls.asCheck(),
                        "persistent writes may fail when the raft leaders move");
    }
}
