package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.RestartClient;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.TrafficControl.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Admits the peers of a Nacos 1.x server that has just started in a running cluster.
 *
 * <p>Nacos 1.4 writes through its leaderless old raft until its peers have reported their versions.
 * Those writes fail, and a peer that forwarded one can pass the long error on with status 200. So
 * the server refuses writes with a short 503 until it has changed its raft.
 */
record Nacos1Return(Restart restart, RestartClient client, TrafficControl traffic, String node) {

    private static final Duration LIMIT = TrafficControl.TIMEOUT.minusSeconds(5);

    static final Action LEAVE_OLD_RAFT =
            Action.always("leave-old-raft", restart -> of(restart).run());

    private static Nacos1Return of(Restart restart) {
        TrafficControl traffic = restart.job().inspector().traffic();
        return new Nacos1Return(restart, restart.client(), traffic, restart.node());
    }

    private void run() throws StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        restart.pause().begin(List.of(node));
        boolean refuses =
                !traffic.equals(TrafficControl.NONE)
                        && restart.cluster()
                                .node(node)
                                .runsRelease(NacosReleases::changesRaftAfterStart)
                        && observer.retry(node + " to refuse writes", LIMIT, this::refuseWrites);
        restart.barrier().restrict(node, Access.PEERS);
        if (refuses) {
            // Its lists may be behind until each service's next write, so they are not waited for.
            // A write reads the stored list through the raft, and so loses nothing.
            String risk = node + " takes writes before it was seen to change its raft";
            observer.awaitOrWarn(node + " to leave its old raft", LIMIT, this::hasLeft, risk);
            observer.retry(node + " to take writes", LIMIT, this::acceptWrites);
        }
    }

    private List<String> hasLeft() throws IOException {
        // replaying the stored switches overwrites those in memory
        client.refuseWrites(node, true);
        return client.hasLeftOldRaft(node) ? List.of() : List.of("it has not heard from all peers");
    }

    private boolean acceptWrites() throws IOException, InterruptedException {
        client.refuseWrites(node, false);
        return traffic.sendLater(node, "");
    }

    private boolean refuseWrites() throws IOException, InterruptedException {
        boolean endsByItself = traffic.sendLater(node, client.requestToAcceptWrites(node));
        if (endsByItself) {
            client.refuseWrites(node, true);
        }
        return endsByItself;
    }
}
