package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import java.io.IOException;
import java.util.List;

/**
 * Admits the peers of a Nacos 1.x server that has just started in a running cluster.
 *
 * <p>Nacos 1.4 writes through its leaderless old raft until its peers have reported their versions.
 * Those writes fail, and a peer that forwarded one can pass the long error on with status 200. So
 * the server refuses writes with a short 503 until it has changed its raft.
 */
record Nacos1Return(Restart restart, String node) {

    static final Action LEAVE_OLD_RAFT =
            Action.always(
                    "leave-old-raft", restart -> new Nacos1Return(restart, restart.node()).run());

    private void run() throws StepFailedException, InterruptedException {
        restart.pause().begin(List.of(node));
        WriteRefusal refusal = new WriteRefusal(restart, node);
        boolean refuses =
                restart.cluster().node(node).runsRelease(Trait.CHANGES_RAFT_AFTER_START)
                        && refusal.begin();
        restart.barrier().restrict(node, Access.PEERS);
        if (refuses) {
            // Its lists may be behind until each service's next write, so they are not waited for.
            // A write reads the stored list through the raft, and so loses nothing.
            String risk = node + " takes writes before it was seen to change its raft";
            restart.observer()
                    .awaitOrWarn(
                            node + " to leave its old raft",
                            WriteRefusal.LIMIT,
                            this::hasLeft,
                            risk);
            refusal.end();
        }
    }

    private List<String> hasLeft() throws IOException {
        // replaying the stored switches overwrites those in memory
        restart.client().refuseWrites(node, true);
        return restart.client().hasLeftOldRaft(node)
                ? List.of()
                : List.of("it has not heard from all peers");
    }
}
