package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.TrafficControl.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Admits the peers of a Nacos 1.x server that has just started in a running cluster.
 *
 * <p>Nacos 1.4 writes through its leaderless old raft until its peers have reported their versions.
 * Those writes fail, and a peer that forwarded one can pass the long error on with status 200. So
 * the server refuses writes with a short 503 until it has changed its raft .
 */
record Nacos1Return(Observer observer, TrafficControl traffic, ClientFence fence, String node) {

    private static final Duration LIMIT = TrafficControl.TIMEOUT.minusSeconds(5);

    private RestartClient client() {
        return observer.cluster().restarts();
    }

    void run() throws StepFailedException, InterruptedException {
        boolean refuses =
                !traffic.equals(TrafficControl.NONE)
                        && NacosReleases.is(
                                observer.cluster().node(node).version(),
                                NacosReleases::changesRaftAfterStart)
                        && observer.retry(node + " to refuse writes", LIMIT, this::refuseWrites);
        fence.restrict(node, Access.PEERS);
        if (!refuses) {
            return;
        }
        // Its lists may be behind until each service's next write, so they are not waited for here.
        // A write reads the stored list through the raft, and so loses nothing.
        observer.awaitOrWarn(
                node + " to leave its old raft",
                LIMIT,
                () -> {
                    // replaying the stored switches overwrites those in memory
                    client().refuseWrites(node, true);
                    return client().hasLeftOldRaft(node)
                            ? List.of()
                            : List.of("it has not heard from all peers");
                },
                node + " takes writes before it was seen to change its raft");
        observer.retry(
                node + " to take writes",
                LIMIT,
                () -> {
                    client().refuseWrites(node, false);
                    return traffic.sendLater(node, "");
                });
    }

    private boolean refuseWrites() throws IOException, InterruptedException {
        boolean endsByItself = traffic.sendLater(node, client().requestToAcceptWrites(node));
        if (endsByItself) {
            client().refuseWrites(node, true);
        }
        return endsByItself;
    }
}
