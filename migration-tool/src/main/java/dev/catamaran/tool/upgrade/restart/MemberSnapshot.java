package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the Nacos 1.4 leader send a new member its records as a snapshot. */
final class MemberSnapshot {

    private static final Duration SNAPSHOT_LIMIT = Duration.ofSeconds(20);

    /**
     * A leader sends a log all at once, so a long one times out, and can stall the member or
     * exhaust the leader's heap. A member that returns on an empty home needs the snapshot too.
     */
    static final Action SHORTEN_RAFT_LOGS =
            Action.unlessStarted("shorten-raft-logs", MemberSnapshot::shortenRaftLogs);

    /** Restarts a member that has got a log without its beginning. */
    static final Action AWAIT_RECORDS =
            Action.always("await-records", MemberSnapshot::awaitRecords);

    private MemberSnapshot() {}

    private static void shortenRaftLogs(Restart restart)
            throws StepFailedException, InterruptedException {
        ClusterState cluster = restart.facts().cluster();
        // a snapshot needs a write, which a cluster without a majority would refuse for good
        if (!cluster.unreadyBesides(restart.node()).isEmpty()) {
            return;
        }
        for (String server : restart.facts().nacos1Peers()) {
            if (cluster.node(server)
                    .release()
                    .map(Trait.KEEPS_RECORDS_IN_JRAFT::test)
                    .orElse(true)) {
                takeSnapshots(restart, server, () -> Optional.of(server));
            }
        }
    }

    /**
     * A Nacos leader sends a snapshot only in place of log entries that it has dropped, which are
     * those before its last snapshot but one.
     */
    private static void takeSnapshots(
            Restart restart, String who, Supplier<Optional<String>> lookup)
            throws StepFailedException, InterruptedException {
        RunningJob job = restart.job();
        Observer.Action snapshot =
                () -> {
                    String server =
                            lookup.get()
                                    .orElseThrow(() -> new IOException("no Nacos server leads"));
                    // a snapshot without a new entry is skipped
                    job.cluster().write(server, Canary.FIRST, "snapshot-" + restart.nowMs());
                    job.cluster().requestSnapshot(server);
                };
        job.perform(who + " to take a snapshot", snapshot);
        job.perform(who + " to take a snapshot", snapshot);
    }

    private static void awaitRecords(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        String node = restart.node();
        ClusterState cluster =
                observer.awaitState(
                        "every node to be ready",
                        now ->
                                now.awaitsSnapshot()
                                        ? List.of()
                                        : restart.gate().unready(restart.step(), now));
        Observer.Check hasRecords =
                () ->
                        observer.state().awaitsSnapshot()
                                ? List.of(node + " has no records")
                                : List.of();
        if (!cluster.awaitsSnapshot()
                || observer.poll("a snapshot", SNAPSHOT_LIMIT, hasRecords).isEmpty()) {
            return;
        }
        observer.say("the member has no records; asking the Nacos leader for a snapshot");
        restart.watcher().alarm().unfollow();
        ManagedServer member = ManagedServer.MEMBER;
        ServerProcess.stop(restart, member, node);
        takeSnapshots(restart, "the Nacos leader", () -> observer.state().nacosLeader());
        // moves the log that the member has received aside
        restart.once(CommandName.PREPARE_NACOS1);
        restart.job()
                .forget(List.of(member.stop(), CommandName.PREPARE_NACOS1, member.start()), node);
        ServerProcess.start(restart);
        ServerProcess.awaitAnswer(restart);
    }
}
