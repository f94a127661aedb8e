package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Wakes a starting server on Derby that has missed its cluster's election. Nacos's {@code
 * EmbeddedDumpService} waits for the next announcement of a leader, even if the server already
 * knows one, and the server opens its HTTP port only afterwards.
 */
final class DerbyLeaderMove {

    private static final long INTERVAL_MS = 15_000;

    private record Transfer(String through, String successor) {}

    private final Restart restart;
    private long dueAtMs = Long.MAX_VALUE;

    DerbyLeaderMove(Restart restart) {
        this.restart = restart;
    }

    /** Moves the leader whenever a server has stayed silent for an interval beside the others. */
    void holdIfDue(ClusterState cluster, ManagedServer server) {
        Optional<Transfer> transfer = plan(cluster, server);
        if (transfer.isEmpty()) {
            return;
        }
        dueAtMs = Math.min(dueAtMs, restart.nowMs() + INTERVAL_MS);
        if (restart.nowMs() < dueAtMs) {
            return;
        }
        dueAtMs = restart.nowMs() + INTERVAL_MS;
        String successor = transfer.get().successor();
        restart.observer()
                .say(
                        "moving the leader of %s to %s, in case a starting server missed its election"
                                .formatted(DerbySnapshot.GROUP, successor));
        try {
            restart.client()
                    .transferLeader(transfer.get().through(), DerbySnapshot.GROUP, successor);
        } catch (IOException e) {
            restart.observer().say("the leader has not moved, which is retried: " + e.getMessage());
        }
    }

    /** A silent server can lead too, since its raft group already runs. */
    private static Optional<Transfer> plan(ClusterState cluster, ManagedServer server) {
        List<String> silent = cluster.where(server.runs().negate());
        List<String> answering = cluster.where(server.runs());
        for (String through : answering) {
            String leader = cluster.node(through).leaders().getOrDefault(DerbySnapshot.GROUP, "");
            if (!leader.isEmpty() && !silent.isEmpty()) {
                return Stream.concat(answering.stream(), silent.stream())
                        .filter(node -> !node.equals(leader))
                        .findFirst()
                        .map(successor -> new Transfer(through, successor));
            }
        }
        return Optional.empty();
    }
}
