package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.gate.Watcher;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Moves gRPC clients between servers without consumers noticing. Nacos drops a client's instances
 * with its connection, and the client needs some seconds to register them again. So pushes are held
 * from {@link #begin} to {@link #finish}, which also keeps the edits of those instances.
 */
public final class ConnectionDrain {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);
    private static final Duration MOVE_LIMIT = Duration.ofSeconds(8);

    /** A Java client that has no other server reconnects without a pause until this one stops. */
    private static final Duration MOVE_STALL = Duration.ofSeconds(4);

    /** A Java client registers again within 3 s, and its server replicates that 1 s later. */
    private static final Duration REGISTRATION = Duration.ofSeconds(5);

    /** A member keeps a moved connection's instances for 15 s. */
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(15);

    /** Three rounds of the verification that restores a missing replica. */
    private static final Duration REPLICATION_LIMIT = Duration.ofSeconds(15);

    /** For slower clients. It is short because applications that have ended never return. */
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(4);

    /** The Python SDK repeats its registrations only every 30 s. */
    private static final Duration RETURN_LIMIT_OF_OTHER_SDKS = Duration.ofSeconds(30);

    static final Action MOVE_CLIENTS =
            Action.whileServing(
                            "move-clients",
                            restart -> {
                                restart.job().clear(Mark.DRAINED);
                                if (restart.drain()
                                        .begin(all -> ClientMove.draining(restart.node(), all))) {
                                    restart.drain().finish();
                                    restart.job().set(Mark.DRAINED);
                                }
                            })
                    .writing(Mark.DRAINED);

    static final Action TRY_MOVE_CLIENTS =
            MOVE_CLIENTS.orWarn(restart -> restart.node() + " stops without a drain");

    /** Clients that ignored the request to move have lost their connections only with the stop. */
    static final Action FINISH =
            Action.unlessStarted(
                    "await-dropped-clients",
                    restart -> {
                        try {
                            restart.drain().finish();
                        } catch (StepFailedException.UndoWouldNotHelp failed) {
                            // ending here would leave no server at the node; the gate checks again
                            restart.warn(String.valueOf(failed.getMessage()));
                        }
                    });

    private final Observer observer;
    private final Watcher watcher;
    private final PushHold hold;
    private final Gate gate;

    // what begin has found, for finish
    private final Set<String> moved = new HashSet<>();
    private final Set<String> earlier = new HashSet<>();
    private final Map<String, Long> instanceCounts = new TreeMap<>();
    private List<InstanceRecord> instances = List.of();
    private Runnable stopWatchdog = () -> {};
    private long heldSinceMs;
    private Duration returnLimit = RETURN_LIMIT;

    ConnectionDrain(Observer observer, Watcher watcher, PushHold hold, Gate gate) {
        this.observer = observer;
        this.watcher = watcher;
        this.hold = hold;
        this.gate = gate;
    }

    private RestartClient client() {
        return hold.client();
    }

    private interface Question<T> {
        T at(String server) throws IOException;
    }

    private <T> T ask(String what, String server, Question<T> question)
            throws StepFailedException, InterruptedException {
        return observer.retry(what + " of " + server, CALL_LIMIT, () -> question.at(server));
    }

    private List<String> nacosServers() {
        return observer.state().where(NodeState::runsNacos2OrLater);
    }

    /** The connections of clients at each server that takes gRPC. */
    Map<String, List<String>> connections() throws StepFailedException, InterruptedException {
        Map<String, List<String>> connections = new TreeMap<>();
        for (String server : observer.state().oldestFirstBesides("")) {
            connections.put(server, ask("the connections", server, client()::connections));
        }
        return connections;
    }

    /**
     * Holds pushes, and moves clients until the plan asks for no more or the time is up.
     *
     * @param plan chooses the moves from each server's connections
     * @return whether no move is left; some SDKs ignore the request
     */
    boolean begin(Function<Map<String, List<String>>, List<ClientMove>> plan)
            throws IOException, StepFailedException, InterruptedException {
        List<String> servers = nacosServers();
        // members alone need no help, and your own commands give no means to hold pushes safely
        List<ClientMove> first =
                servers.isEmpty() || hold.traffic().equals(TrafficControl.NONE)
                        ? List.of()
                        : plan.apply(connections());
        if (first.isEmpty()) {
            return true;
        }
        instances = observer.inventory(first.get(0).to()).registered();
        returnLimit = RETURN_LIMIT;
        for (String source : first.stream().map(ClientMove::from).distinct().toList()) {
            if (!ask("the clients", source, client()::hasOnlyJavaClients)) {
                returnLimit = RETURN_LIMIT_OF_OTHER_SDKS;
            }
        }
        connections().values().forEach(earlier::addAll);
        guardEdits(servers);
        heldSinceMs = observer.nowMs();
        if (!hold.begin(servers)) {
            observer.warn(
                    "pushes are not held, because a node cannot run the timer that would resume"
                            + " them. Consumers may miss instances for some seconds");
        } else {
            watcher.expect(watcher.expected().withHeldPushes());
            observer.say("holding pushes while %d gRPC clients move".formatted(first.size()));
        }
        for (String server : servers) {
            instanceCounts.put(server, ask("the metrics", server, client()::instanceCount));
        }
        AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
        AtomicLong progressMs = new AtomicLong();
        observer.poll(
                "clients to move",
                MOVE_LIMIT,
                () -> {
                    long readMs = observer.nowMs();
                    int count = move(plan);
                    if (count < left.getAndSet(count)) {
                        progressMs.set(readMs);
                    }
                    return count == 0 || readMs - progressMs.get() >= MOVE_STALL.toMillis()
                            ? List.of()
                            : List.of(count + " are left");
                });
        return left.get() == 0;
    }

    /** Returns how many clients still had to move. */
    private int move(Function<Map<String, List<String>>, List<ClientMove>> plan)
            throws IOException, StepFailedException, InterruptedException {
        extendHold();
        List<ClientMove> moves = plan.apply(connections());
        // each connection is asked once; behind a load balancer its client may return with a new
        // one
        List<ClientMove> unasked =
                moves.stream().filter(one -> !moved.contains(one.connection())).toList();
        client().move(unasked);
        unasked.forEach(one -> moved.add(one.connection()));
        return moves.size();
    }

    private void guardEdits(List<String> servers) throws StepFailedException, InterruptedException {
        awaitForEdits(() -> stopWatchdog = client().guardEdits(servers));
    }

    private void awaitForEdits(Observer.Action call)
            throws StepFailedException, InterruptedException {
        List<String> problems =
                observer.poll("the servers to keep operators' edits", CALL_LIMIT, call.asCheck());
        if (!problems.isEmpty() && !gate.accepts(Edits.CHANGED)) {
            throw new StepFailedException.UndoWouldNotHelp(
                    "Nacos deletes the weights and offline flags of instances whose clients move, and the driver cannot prevent that: %s. Let the driver reach each server's gRPC port, or add --accept %s"
                            .formatted(problems.get(0), Edits.CHANGED));
        }
    }

    private void extendHold() throws StepFailedException, InterruptedException {
        if (observer.nowMs() - heldSinceMs > TrafficControl.TIMEOUT.toMillis() / 2) {
            heldSinceMs = observer.nowMs();
            hold.extend();
        }
    }

    /** Waits for the moved clients, and ends the hold, also one that a killed run has left. */
    public void finish() throws IOException, StepFailedException, InterruptedException {
        if (instanceCounts.isEmpty() && hold.servers().isEmpty()) {
            stopWatchdog.run();
            return;
        }
        List<String> servers = nacosServers();
        try {
            if (!servers.isEmpty()) {
                awaitClients(servers);
                keepEdits(servers);
            }
        } catch (StepFailedException.UndoWouldNotHelp failed) {
            release();
            throw failed;
        }
        release();
        List<InstanceKey> edited =
                instances.stream().filter(Edits::isEdited).map(InstanceRecord::key).toList();
        if (!edited.isEmpty() && !servers.isEmpty()) {
            // the lists follow within a second; a kept edit would apply to the next user of its
            // address
            observer.pause(Duration.ofSeconds(1));
            awaitForEdits(() -> client().expireEditsOfEnded(servers.get(0), edited));
        }
    }

    /**
     * Renews stale replicas and cancels the scheduled deletions of edits, while pushes are held.
     */
    void cancelPendingExpiry() throws IOException, StepFailedException, InterruptedException {
        List<String> servers = nacosServers();
        guardEdits(servers);
        heldSinceMs = observer.nowMs();
        try {
            hold.begin(servers);
        } finally {
            finish();
        }
    }

    private void awaitClients(List<String> servers)
            throws StepFailedException, InterruptedException {
        observer.pause(REGISTRATION);
        observer.poll(
                "the old connections to be removed",
                REMOVAL_LIMIT,
                () -> {
                    extendHold();
                    Set<String> closed = new HashSet<>(moved);
                    connections().values().forEach(open -> open.forEach(closed::remove));
                    for (String server : servers) {
                        if (!client().replicas(server, closed).isEmpty()) {
                            return List.of(server + " still has one");
                        }
                    }
                    return List.of();
                });
        observer.poll(
                "the clients to register again",
                returnLimit,
                () -> {
                    extendHold();
                    for (String server : servers) {
                        if (client().instanceCount(server)
                                < instanceCounts.getOrDefault(server, 0L)) {
                            return List.of(server + " has fewer instances than before");
                        }
                    }
                    return List.of();
                });
    }

    private void keepEdits(List<String> servers)
            throws IOException, StepFailedException, InterruptedException {
        if (instanceCounts.isEmpty()) {
            // the timers of a killed run may have fired, and consumers must not see these
            // registrations
            heldSinceMs = observer.nowMs();
            hold.begin(servers);
        }
        if (!hold.servers().isEmpty()) {
            renewReplicas();
        }
        extendHold();
        awaitForEdits(
                () -> {
                    if (instanceCounts.isEmpty()) {
                        // the run that began the hold was killed
                        instances = observer.cluster().inventory(servers.get(0)).registered();
                    }
                    client().keepEdits(
                                    servers, instances.stream().map(InstanceRecord::key).toList());
                });
    }

    /**
     * Some releases would expire their replicas of the new connections later, when nothing hides
     * that from consumers or keeps the edits. A replica that is sent after the registrations lasts.
     */
    private void renewReplicas() throws StepFailedException, InterruptedException {
        List<String> servers = observer.state().where(ConnectionDrain::expiresReplicas);
        Map<String, Set<String>> dropped = new TreeMap<>();
        Set<String> done = new HashSet<>();
        Observer.Check replicated =
                () -> {
                    extendHold();
                    List<String> problems = new ArrayList<>();
                    for (String server : servers) {
                        Set<String> awaited = newConnectionsBesides(server);
                        Set<String> ofServer =
                                dropped.computeIfAbsent(server, key -> new HashSet<>());
                        if (!done.contains(server)) {
                            Set<String> replicas = client().replicas(server, awaited);
                            // noted first, since a call that fails may have dropped some
                            ofServer.addAll(replicas);
                            client().dropReplicas(server, replicas);
                            done.add(server);
                        }
                        awaited.retainAll(ofServer);
                        if (!client().replicas(server, awaited).equals(awaited)) {
                            problems.add(server + " lacks the replicas of some moved clients");
                        }
                    }
                    return problems;
                };
        observer.poll("the moved clients to be replicated", REPLICATION_LIMIT, replicated)
                .forEach(observer::warn);
    }

    private static boolean expiresReplicas(NodeState node) {
        return node.runsRelease(Trait.KEEPS_FIRST_CLIENT_REVISION);
    }

    private Set<String> newConnectionsBesides(String server)
            throws StepFailedException, InterruptedException {
        Map<String, List<String>> all = connections();
        all.remove(server);
        Set<String> ids = idsOf(all);
        ids.removeAll(earlier);
        return ids;
    }

    private static Set<String> idsOf(Map<String, List<String>> connections) {
        Set<String> ids = new HashSet<>();
        connections.values().forEach(ids::addAll);
        return ids;
    }

    private void release() throws IOException, StepFailedException, InterruptedException {
        boolean wasHeld = !hold.servers().isEmpty();
        stopWatchdog.run();
        moved.clear();
        earlier.clear();
        instanceCounts.clear();
        watcher.expect(watcher.expected().withResumedPushes());
        hold.end();
        if (wasHeld) {
            observer.say("resumed pushes");
        }
    }

    /**
     * Spreads the gRPC clients after a roll, since the last server has none and Nacos moves none.
     * Returns what the step's summary should add.
     */
    public String rebalance() throws IOException, StepFailedException, InterruptedException {
        List<Integer> before = counts();
        // planned once, since a load balancer may send the clients anywhere
        List<ClientMove> moves = ClientMove.balancing(connections());
        begin(
                now -> {
                    Set<String> open = idsOf(now);
                    return moves.stream().filter(move -> open.contains(move.connection())).toList();
                });
        finish();
        return "; gRPC connections at each server: %s before, %s now".formatted(before, counts());
    }

    private List<Integer> counts() throws StepFailedException, InterruptedException {
        return connections().values().stream().map(List::size).toList();
    }
}
