package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.barrier.ClientBarrier;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes the peers count a server as down or up at a moment that the driver chooses. While they
 * disagree about that, they disagree about the owners of instances, and HTTP writes fail.
 */
final class Membership {

    /** A server replicates an ephemeral write one second after it has acknowledged it. */
    private static final long REPLICATION_MS = 1_100;

    /** The longest pause between a server's attempts to reconnect to a peer over gRPC. */
    private static final long RECONNECTION_MS = 5_000;

    /** With the default threshold, a peer's first three failures make a server an owner again. */
    private static final Duration FOUR_FAILED_REPORTS = Duration.ofSeconds(10);

    static final Action ISOLATE =
            Action.whileServing("isolate", Membership::isolate)
                    .reading(Mark.DRAINED)
                    .writing(Mark.ISOLATED);

    /** The peers would otherwise forward HTTP writes to the stopped server for up to 16 s. */
    static final Action REPORT_STOP =
            Action.unlessStopped(
                    "report-stop", restart -> reportStop(restart, restart.observer().state()));

    static final Action CLOSE_FOR_START =
            Action.unlessStarted("close-for-start", restart -> closeForStart(restart, Access.PEERS))
                    .writing(Mark.WAITING_PEERS);

    /** Nacos 3.x answers over gRPC long before its HTTP port opens, and would count as up. */
    static final Action CLOSE_FOR_3X_START =
            Action.unlessStarted(
                            "close-grpc-for-start",
                            restart -> closeForStart(restart, Access.HTTP_PEERS))
                    .writing(Mark.WAITING_PEERS);

    static final Action JOIN =
            Action.unlessStarted("join", Membership::join).reading(Mark.WAITING_PEERS);

    static final Action INTRODUCE_PEERS =
            Action.always("introduce-peers", Membership::introducePeers);

    private Membership() {}

    /** Members take every write themselves, so only Nacos servers need to agree on the owners. */
    static List<String> nacosPeers(ClusterState cluster, String node) {
        return cluster.where(peer -> peer.release().isPresent() && !peer.address().equals(node));
    }

    /** Has the peers count the running server as down while writes wait; a stop takes too long. */
    private static void isolate(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        String node = restart.node();
        restart.job().clear(Mark.ISOLATED);
        // the peers of an isolated server would not hear that its last gRPC clients have left
        if (!restart.job().has(Mark.DRAINED) || !restart.barrier().canDelayWrites(node)) {
            return;
        }
        ClusterState cluster = restart.observer().state();
        List<String> peers = nacosPeers(cluster, node);
        if (peers.isEmpty()) {
            return;
        }
        LeaderTransfer transfer = LeaderTransfer.plan(restart, cluster);
        ClientBarrier.MembershipChange leave =
                () -> {
                    long replicatedAtMs = restart.nowMs() + REPLICATION_MS;
                    transfer.make();
                    restart.pauseUntil(replicatedAtMs);
                    restart.barrier().restrict(node, Access.ISOLATED);
                    reportStop(restart, cluster);
                };
        Observer.Check noticed =
                () -> {
                    for (String peer : peers) {
                        if (!restart.client().seesDown(peer, node)) {
                            return List.of(peer + " still forwards to " + node);
                        }
                    }
                    // a server looks up the new leader only every 5 to 10 s
                    restart.gate()
                            .canaries()
                            .writeThroughEveryOwner(
                                    transfer.successors().isEmpty() ? List.of() : peers);
                    return List.of();
                };
        restart.barrier().delayWrites(leave, noticed);
        restart.job().set(Mark.ISOLATED);
    }

    /** Has the peers try the server's closed port at once, and not only at their next report. */
    private static void reportStop(Restart restart, ClusterState cluster) {
        for (String peer :
                cluster.where(
                        one -> one.runsNacos2OrLater() && !one.address().equals(restart.node()))) {
            try {
                restart.client().probeStoppedPeer(peer, restart.node());
            } catch (IOException e) {
                restart.warn("%s may notice the stop late: %s".formatted(peer, e.getMessage()));
            }
        }
    }

    /** Hides the server from its peers until {@link #JOIN}, if writes can be delayed for that. */
    private static void closeForStart(Restart restart, Access otherwise)
            throws IOException, StepFailedException, InterruptedException {
        String node = restart.node();
        // after a kill, the server may have joined already
        boolean joinsLater =
                !restart.job().hasBegun(restart.facts().coming().start(), node)
                        && restart.barrier().canDelayWrites(node);
        List<String> peers = joinsLater ? nacosPeers(restart.observer().state(), node) : List.of();
        restart.job().set(Mark.WAITING_PEERS, String.join(" ", peers));
        restart.barrier().restrict(node, peers.isEmpty() ? otherwise : Access.STARTING);
    }

    /** Has the peers count the started server as up while writes wait. */
    private static void join(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        String waiting = restart.job().mark(Mark.WAITING_PEERS).orElse("");
        if (waiting.isEmpty()) {
            return;
        }
        awaitOpenPort(restart);
        String node = restart.node();
        List<String> peers = List.of(waiting.split(" "));
        AtomicLong reconnectedAtMs = new AtomicLong();
        ClientBarrier.MembershipChange open =
                () -> {
                    restart.barrier().restrict(node, Access.PEERS);
                    reconnectedAtMs.set(restart.nowMs() + RECONNECTION_MS);
                };
        Observer.Check reached =
                () -> {
                    List<String> problems = new ArrayList<>();
                    for (String peer : peers) {
                        if (!restart.client().markUp(peer, node)
                                && restart.nowMs() < reconnectedAtMs.get()) {
                            problems.add(peer + " has not reached " + node);
                        }
                    }
                    // a cold server's first write can outlast the 2 s that a forwarding peer waits
                    restart.gate().canaries().writeThroughEveryOwner(peers.subList(0, 1));
                    return problems;
                };
        restart.barrier().delayWrites(open, reached);
    }

    /**
     * A server's reports begin 5 s after its port opens, and its first answer can take that long.
     */
    private static void awaitOpenPort(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        String node = restart.node();
        RestartClient client = restart.client();
        // a port that is open from the start is Docker's proxy
        Observer.Check listens =
                client.canConnect(node)
                        ? ServerProcess.answers(restart)
                        : () ->
                                client.canConnect(node)
                                        ? List.of()
                                        : List.of("its HTTP port is closed");
        if (!restart.settings().serversWith(TemporarySetting.FAILURE_THRESHOLD).isEmpty()) {
            restart.observer().poll(node + " to answer", FOUR_FAILED_REPORTS, listens);
            restart.settings().restore(TemporarySetting.FAILURE_THRESHOLD);
        }
        ServerProcess.awaitStart(restart, listens);
    }

    /**
     * Nacos 2.0 replicates nothing to a peer whose report it has not had. Later releases report
     * over gRPC, which it does not understand, so they would drop its instances after three
     * minutes.
     */
    private static void introducePeers(Restart restart)
            throws StepFailedException, InterruptedException {
        Observer.Check known =
                () -> {
                    ClusterState cluster = restart.observer().state();
                    NodeState started = cluster.node(restart.node());
                    if (started.release().isEmpty()) {
                        return started.problems();
                    }
                    List<String> later =
                            cluster.where(
                                    peer ->
                                            peer.runs(Software.NACOS_2)
                                                    && started.runsBefore(peer.version()));
                    return later.isEmpty()
                            ? List.of()
                            : restart.client().introducePeers(restart.node(), later).stream()
                                    .map(peer -> "it has no report of " + peer)
                                    .toList();
                };
        restart.await(restart.node() + " to know its peers", known);
    }
}
