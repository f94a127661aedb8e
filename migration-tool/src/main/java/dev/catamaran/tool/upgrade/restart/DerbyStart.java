package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gets the servers of a cluster on Derby through their start, in which they read all configs
 * through raft.
 *
 * <p>A server that has missed its cluster's election must be woken. Nacos's {@code
 * EmbeddedDumpService} waits for the next announcement of a leader, even if the server already
 * knows one, and the server opens its HTTP port only afterwards.
 *
 * <p>From outside, such a server looks like one that is writing its config files, and an
 * announcement makes that one erase them. So each wait is twice as long as the last, and {@link
 * ConfigReads} finds a server that was disturbed nevertheless.
 */
final class DerbyStart {

    /** Counted from the first answer of a server that has started at the same time. */
    private static final long FIRST_WAIT_TOGETHER_MS = 15_000;

    /** Counted from the start of a server whose peers run. */
    private static final long FIRST_WAIT_ALONE_MS = 60_000;

    private static final int MAX_REPAIRS = 2;

    private record Transfer(String through, String successor) {}

    private final Restart restart;
    private long waitMs;
    private long dueAtMs = Long.MAX_VALUE;

    DerbyStart(Restart restart) {
        this.restart = restart;
        long first =
                restart.facts().stopsAllServers() ? FIRST_WAIT_TOGETHER_MS : FIRST_WAIT_ALONE_MS;
        this.waitMs = first << (2 * restart.job().number(Mark.REPAIRS));
    }

    /** Whether the servers are a cluster that keeps its configs in Derby. */
    private static boolean isNeeded(ClusterState cluster) {
        return cluster.nodes().stream()
                .anyMatch(node -> node.leaders().containsKey(DerbySnapshot.GROUP));
    }

    /** Whether a server that had a bad start gets another one. */
    static boolean mayRepeat(Restart restart, ClusterState cluster) {
        boolean usesDerby =
                restart.facts().has(RestartFacts.Condition.OFFLINE)
                        ? !restart.job().usesExternalDatabase()
                        : isNeeded(cluster);
        return usesDerby && restart.job().number(Mark.REPAIRS) < MAX_REPAIRS;
    }

    /**
     * Waits for started servers, and asks for another start of one that ends meanwhile. If its
     * first read takes more than 2 s, a server asks the leader instead. It looks the leader up only
     * every 5 to 10 s, and {@code EmbeddedDumpService} ends the process if it knows none yet.
     */
    static void repeatIfEnded(Restart restart, RunningJob.Work wait)
            throws IOException, StepFailedException, InterruptedException {
        try {
            wait.run();
        } catch (StepFailedException.ServerEnded ended) {
            if (!mayRepeat(restart, restart.facts().cluster())) {
                throw ended;
            }
            restart.job().store().log(String.valueOf(ended.getMessage()));
            throw new StepFailedException.RestartNeeded(
                    ended.node() + " has ended during its start, and is started again",
                    List.of(ended.node()));
        }
    }

    /** The same check for one starting server, which also moves the leader when that is due. */
    Observer.Check whileUnmet(Observer.Check sign) {
        if (!isNeeded(restart.facts().cluster())) {
            return sign;
        }
        return () -> {
            List<String> problems = sign.problems();
            if (!problems.isEmpty()) {
                moveIfDue(restart.observer().state());
            }
            return problems;
        };
    }

    /** Moves the leader whenever a server has stayed silent for a wait beside the others. */
    void moveIfDue(ClusterState cluster) {
        Optional<Transfer> transfer = plan(cluster);
        if (transfer.isEmpty()) {
            return;
        }
        dueAtMs = Math.min(dueAtMs, restart.nowMs() + waitMs);
        if (restart.nowMs() < dueAtMs) {
            return;
        }
        waitMs *= 2;
        dueAtMs = restart.nowMs() + waitMs;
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
    private Optional<Transfer> plan(ClusterState cluster) {
        ManagedServer server = restart.facts().coming();
        List<String> silent = cluster.where(server.runs().negate());
        List<String> answering = cluster.where(server.runs());
        // a server that has started alone stays in its warm-up, and answers only its cluster API
        List<String> reachable =
                answering.isEmpty() ? cluster.running(server.software()) : answering;
        for (String through : silent.isEmpty() ? List.<String>of() : reachable) {
            String leader = leaderAt(cluster.node(through));
            if (!leader.isEmpty()) {
                return Stream.concat(reachable.stream(), silent.stream())
                        .filter(node -> !node.equals(leader))
                        .findFirst()
                        .map(successor -> new Transfer(through, successor));
            }
        }
        return Optional.empty();
    }

    /** Empty if the node knows none, or cannot be asked. */
    private String leaderAt(NodeState node) {
        try {
            Map<String, String> leaders =
                    node.version().isEmpty()
                            ? restart.client().leaders(node.address())
                            : node.leaders();
            return leaders.getOrDefault(DerbySnapshot.GROUP, "");
        } catch (IOException askedAgain) {
            return "";
        }
    }
}
