package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Moves the raft leaders off a server before it stops, so that persistent writes need not wait for
 * an election.
 *
 * @param successors the next leader of each group that the server leads
 */
record LeaderTransfer(Restart restart, Map<String, String> successors) {

    /** A server acknowledges an ephemeral write one second before it replicates it. */
    private static final long REPLICATION_MS = 2_000;

    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(5);

    /** The longest time for which a Nacos server sends writes to a former raft leader. */
    private static final long LEADER_LOOKUP_MS = 10_500;

    /** Up to this many gRPC connections, one server is trusted to serve a whole cluster's. */
    private static final int GATHER_LIMIT = 1_000;

    /** A member passes writes on to a Nacos leader, so none fails as long as it keeps running. */
    static final Action OFF_MEMBER =
            Action.whileServing("move-leaders-off-member", LeaderTransfer::offMember)
                    .writing(Mark.LEADER_KNOWN_AT);

    static final Action AWAIT_LOOKUP =
            Action.whileServing(
                            "await-leader-lookup",
                            restart ->
                                    restart.pauseUntil(restart.job().number(Mark.LEADER_KNOWN_AT)))
                    .reading(Mark.LEADER_KNOWN_AT);

    /**
     * Persistent writes over gRPC cannot be delayed, and fail at a server that has not yet found
     * the new leader. So the leaders move while this server's clients still write over HTTP.
     */
    static final Action BEFORE_CLIENTS =
            Action.whileServing(
                    "move-leaders-early",
                    restart -> {
                        if (restart.barrier().canDelayWrites(restart.node())) {
                            plan(restart, restart.observer().state()).makeWhileWritesWait();
                        }
                    });

    /**
     * Where clients already write over gRPC, only the new leader itself fails none of their
     * persistent writes. So they all use that server until the others have found it.
     */
    static final Action WITH_CLIENTS =
            Action.whileServing("move-leaders-with-clients", LeaderTransfer::withClients);

    /**
     * Closing the port and moving the leaders each fail some writes, so they share their seconds.
     */
    static final Action HAND_OVER =
            Action.whileServing("hand-over", LeaderTransfer::handOver).reading(Mark.ISOLATED);

    /**
     * Among the servers of the earliest release, chooses the one that a roll replaces last, or else
     * the one with the most gRPC clients.
     */
    static LeaderTransfer plan(Restart restart, ClusterState cluster) {
        Map<String, String> successors = new TreeMap<>();
        List<String> order =
                restart.step().has(Step.Property.UPGRADES_NACOS)
                        ? restart.job().inspector().rollOrder()
                        : List.of();
        Optional<String> release =
                cluster.nextLeaderAfter(restart.node())
                        .map(oldest -> cluster.node(oldest).version());
        cluster.oldestFirstBesides(restart.node()).stream()
                .filter(peer -> release.equals(Optional.of(cluster.node(peer).version())))
                .max(
                        Comparator.<String>comparingInt(order::indexOf)
                                .thenComparingInt(peer -> connectionCount(restart, peer)))
                .ifPresent(
                        next ->
                                cluster.groupsLedBy(restart.node()).stream()
                                        .filter(cluster.node(next).leaders()::containsKey)
                                        .forEach(group -> successors.put(group, next)));
        return new LeaderTransfer(restart, successors);
    }

    private static int connectionCount(Restart restart, String server) {
        try {
            return restart.client().connections(server).size();
        } catch (IOException unfitToLead) {
            return -1;
        }
    }

    void make() {
        for (Map.Entry<String, String> group : successors.entrySet()) {
            try {
                move(restart, group.getKey(), group.getValue());
            } catch (IOException e) {
                restart.warn("persistent writes may wait for an election: " + e.getMessage());
            }
        }
    }

    private static void move(Restart restart, String group, String successor) throws IOException {
        restart.observer().say("moving the leader of %s to %s".formatted(group, successor));
        restart.client().transferLeader(restart.node(), group, successor);
    }

    private void makeWhileWritesWait() throws StepFailedException, InterruptedException {
        List<String> all = restart.observer().addresses();
        Observer.Action write = () -> restart.gate().canaries().writeThroughEveryOwner(all);
        if (!successors.isEmpty()) {
            restart.barrier().delayWrites(this::make, write.asCheck());
        }
    }

    private static void withClients(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        LeaderTransfer transfer = plan(restart, restart.observer().state());
        Optional<String> leader = transfer.successors.values().stream().findFirst();
        if (leader.isEmpty() || !restart.barrier().canDelayWrites(restart.node())) {
            return;
        }
        int clients = restart.drain().connections().values().stream().mapToInt(List::size).sum();
        if (clients == 0
                || clients > GATHER_LIMIT
                || restart.observer().inventory(leader.get()).persistent().isEmpty()) {
            return;
        }
        List<String> others = new ArrayList<>(restart.observer().addresses());
        others.removeAll(List.of(restart.node(), leader.get()));
        try {
            // a load balancer would otherwise send the moved clients there again
            for (String other : others) {
                restart.barrier().restrict(other, TrafficControl.Access.PEERS);
            }
            restart.drain().begin(all -> ClientMove.gathering(leader.get(), all));
            restart.drain().finish();
            transfer.makeWhileWritesWait();
        } finally {
            for (String other : others) {
                restart.barrier().open(other);
            }
        }
    }

    private static void offMember(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        ClusterState cluster = restart.observer().state();
        LeaderTransfer transfer = plan(restart, cluster);
        transfer.successors.values().retainAll(Membership.nacosPeers(cluster, restart.node()));
        if (transfer.successors.isEmpty()) {
            return;
        }
        if (restart.barrier().canDelayWrites(restart.node())) {
            transfer.makeWhileWritesWait();
        } else {
            transfer.make();
        }
        restart.job().set(Mark.LEADER_KNOWN_AT, restart.nowMs() + LEADER_LOOKUP_MS);
    }

    private static void handOver(Restart restart) throws StepFailedException, InterruptedException {
        if (restart.job().has(Mark.ISOLATED)) {
            return;
        }
        String node = restart.node();
        boolean closed = restart.barrier().restrict(node, TrafficControl.Access.DRIVER);
        if (!restart.barrier().filters(node) && !restart.facts().leaving().is(Software.NACOS_3)) {
            // it would acknowledge ephemeral writes that it has no time left to replicate
            closed = new WriteRefusal(restart, node).begin();
        }
        long replicatedAtMs = restart.nowMs() + (closed ? REPLICATION_MS : 0);
        Observer.Check moved =
                () -> {
                    ClusterState cluster = restart.observer().state();
                    Optional<String> successor = cluster.nextLeaderAfter(node);
                    if (successor.isEmpty()) {
                        return List.of();
                    }
                    for (String group : cluster.groupsLedBy(node)) {
                        move(restart, group, successor.get());
                    }
                    return cluster.where(other -> other.leaders().containsValue(node)).stream()
                            .map(other -> other + " still counts it as a leader")
                            .toList();
                };
        restart.observer()
                .awaitOrWarn(
                        node + " to hand over its raft groups",
                        TRANSFER_LIMIT,
                        moved,
                        "persistent writes may wait for an election when " + node + " stops");
        restart.pauseUntil(replicatedAtMs);
    }
}
