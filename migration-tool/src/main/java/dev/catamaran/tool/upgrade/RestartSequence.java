package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.TrafficControl.Access;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import dev.catamaran.tool.upgrade.settings.TemporarySettings;
import dev.catamaran.tool.upgrade.watch.Expectation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Takes a server out of its cluster and brings one in, so that applications notice neither. Every
 * step, undo and rollback calls {@link #stop}, {@link #start} and {@link #admit}, between the
 * beginning and the end of an {@link ExpiryPause}. Each can be entered again after a kill.
 */
final class RestartSequence {

    /** A server acknowledges an ephemeral write one second before it replicates it. */
    private static final Duration REPLICATION = Duration.ofSeconds(2);

    /** The same without a margin, which the call that then isolates the server adds. */
    private static final Duration REPLICATION_WHILE_DELAYED = Duration.ofMillis(1_100);

    /** The longest pause between a server's attempts to reconnect to a peer over gRPC. */
    private static final Duration RECONNECTION = Duration.ofSeconds(5);

    private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(5);

    /** The longest time for which a Nacos server sends writes to a former raft leader. */
    private static final Duration LEADER_LOOKUP = Duration.ofMillis(10_500);

    /** Nacos reads its users and roles every 15 s. */
    private static final Duration TOKEN_LIMIT = Duration.ofSeconds(20);

    /** With the default threshold, a peer's first three failures make a server an owner again. */
    private static final Duration FOUR_FAILED_REPORTS = Duration.ofSeconds(10);

    private final Observer observer;
    private final RunningJob job;
    private final Gate gate;
    private final Watcher watcher;
    private final TrafficControl traffic;
    private final ClientFence fence;
    private final ConnectionDrain drain;
    private final TemporarySettings settings;
    private Set<ConfigKey> configsBeforeStop = Set.of();
    private EphemeralSnapshot snapshot = EphemeralSnapshot.NONE;

    RestartSequence(
            Gate gate, Watcher watcher, TrafficControl traffic, TemporarySettings settings) {
        this.settings = settings;
        this.observer = gate.observer();
        this.job = gate.job();
        this.gate = gate;
        this.watcher = watcher;
        this.traffic = traffic;
        this.fence = new ClientFence(observer, traffic);
        watcher.discount(fence);
        this.drain =
                new ConnectionDrain(
                        observer,
                        watcher,
                        new PushHold(observer, job, traffic),
                        gate.accepted().contains(Edits.CHANGED));
    }

    ClientFence fence() {
        return fence;
    }

    ConnectionDrain drain() {
        return drain;
    }

    /** A single server's clients have nowhere else to go. */
    private boolean isCluster() {
        return observer.file().way() != Way.SINGLE;
    }

    private boolean isUndo() {
        return job.mark(Undo.CAUSE).isPresent();
    }

    /**
     * Before a single server stops: notes its instances, and keeps clients away until {@link
     * #reopenSingle}.
     */
    void closeSingle(String node) throws StepFailedException, InterruptedException {
        // only a packet filter opens by itself if the driver dies, and these clients have no other
        // server
        if (observer.file().packetFilter()) {
            EphemeralSnapshot registered = EphemeralSnapshot.readFrom(observer, node);
            // also without instances, since a starting server refuses every login for 5 s
            snapshot = fence.restrict(node, Access.PEERS) ? registered : EphemeralSnapshot.NONE;
        }
    }

    /** Gives a started single server those instances, and admits its clients. */
    void reopenSingle(String node) throws StepFailedException, InterruptedException {
        if (!snapshot.instances().isEmpty() && fence.renew()) {
            snapshot.restore(observer, node);
        }
        snapshot = EphemeralSnapshot.NONE;
        if (observer.file().packetFilter()) {
            fence.open(node);
        }
    }

    /** Moves leaders and clients off a server, and stops it. */
    void stop(ManagedServer server, String node)
            throws IOException, StepFailedException, InterruptedException {
        job.once(CommandName.BEFORE_NODE, node);
        if (isCluster() && !job.hasRun(server.stop(), node)) {
            fence.restrict(node, Access.PEERS);
            configsBeforeStop = new CatchUp(observer, gate, node).configs();
            if (server.runs().test(observer.cluster().node(node))) {
                long leadersKnownAtMs = server.isMember() ? moveLeadersOffMember(node) : 0;
                moveLeadersBeforeClients(node);
                boolean vacated = vacate(node);
                settings.lowerFailureThreshold(observer.state(), node);
                if (!isUndo()) {
                    observer.pause(Duration.ofMillis(leadersKnownAtMs - observer.ticker().nowMs()));
                    new ExpiryPause(observer, job).saveForNextStart(node);
                    // the drain has taken time, and a second stop could cost the majority
                    observer.awaitState(
                            "the other nodes to be ready", cluster -> cluster.unreadyBesides(node));
                }
                // the peers of an isolated server would not hear that its last gRPC clients have
                // left
                if (vacated && delaysWrites(node)) {
                    leave(node);
                } else if (!server.isMember()) {
                    // a member hands over its last writes and its raft groups by itself
                    handOver(node);
                }
            }
        }
        boolean stopsNow = !job.hasRun(server.stop(), node);
        job.stop(server, node);
        settings.serverStopped(node);
        // without a refusal, the peers would only begin their count of failures anew
        if (stopsNow && !server.isMember() && !server.isNacos1() && job.refusesWhileStopped()) {
            hastenDetection(observer.state(), node);
        }
        try {
            // clients that ignored the request to move have lost their connections only now
            drain.finish();
        } catch (StepFailedException.UndoWouldNotHelp failed) {
            // ending the run here would leave the node without a server, and the gate checks again
            observer.warn(String.valueOf(failed.getMessage()));
        }
    }

    /** Until its peers count a stopped server as down, they forward HTTP writes to it. */
    private void hastenDetection(ClusterState cluster, String node) {
        List<String> peers = new ArrayList<>(cluster.runningBesides(Software.NACOS_2, node));
        peers.addAll(cluster.runningBesides(Software.NACOS_3, node));
        for (String peer : peers) {
            try {
                observer.cluster().restarts().probeStoppedPeer(peer, node);
            } catch (IOException e) {
                observer.warn("%s may notice the stop late: %s".formatted(peer, e.getMessage()));
            }
        }
    }

    /** Returns whether all gRPC clients have left. */
    private boolean vacate(String node)
            throws IOException, StepFailedException, InterruptedException {
        try {
            if (drain.begin(connections -> ClientMove.draining(node, connections))) {
                drain.finish();
                return true;
            }
        } catch (StepFailedException failed) {
            // a server that is being taken back may be too broken to help
            if (!isUndo() && !job.progress().rollback()) {
                throw failed;
            }
            observer.warn("%s stops without a drain: %s".formatted(node, failed.getMessage()));
        }
        return false;
    }

    /** Members take every write themselves, so only Nacos servers need to agree on the owners. */
    private static List<String> nacosPeers(ClusterState cluster, String node) {
        return cluster.where(peer -> peer.release().isPresent() && !peer.address().equals(node));
    }

    private boolean delaysWrites(String node) {
        return fence.canDelayWrites(node) && !nacosPeers(observer.state(), node).isEmpty();
    }

    /**
     * Has the peers count a running server as down while writes wait. A stop would take too long
     * for that.
     */
    private void leave(String node) throws StepFailedException, InterruptedException {
        ClusterState cluster = observer.state();
        List<String> peers = nacosPeers(cluster, node);
        Map<String, String> transfers = transfers(cluster, node);
        fence.delayWrites(
                () -> {
                    long replicatedAtMs =
                            observer.ticker().nowMs() + REPLICATION_WHILE_DELAYED.toMillis();
                    transfer(node, transfers);
                    observer.pause(Duration.ofMillis(replicatedAtMs - observer.ticker().nowMs()));
                    fence.restrict(node, Access.ISOLATED);
                    hastenDetection(cluster, node);
                },
                () -> {
                    for (String peer : peers) {
                        if (!observer.cluster().restarts().seesDown(peer, node)) {
                            return List.of(peer + " still forwards to " + node);
                        }
                    }
                    if (!transfers.isEmpty()) {
                        // a server looks up the new leader only every 5 to 10 s
                        writeThroughEveryOwner(peers);
                    }
                    return List.of();
                });
    }

    /**
     * A member passes writes on to a Nacos leader, so none fails while the Nacos servers still take
     * the member for their leader. Returns the time until which it must therefore run.
     */
    private long moveLeadersOffMember(String node)
            throws StepFailedException, InterruptedException {
        ClusterState cluster = observer.state();
        Map<String, String> transfers = transfers(cluster, node);
        transfers.values().retainAll(nacosPeers(cluster, node));
        if (isUndo() || transfers.isEmpty()) {
            return 0;
        }
        if (fence.canDelayWrites(node)) {
            transferWhileWritesWait(node, transfers);
        } else {
            transfer(node, transfers);
        }
        return observer.ticker().nowMs() + LEADER_LOOKUP.toMillis();
    }

    private void transferWhileWritesWait(String node, Map<String, String> transfers)
            throws StepFailedException, InterruptedException {
        fence.delayWrites(
                () -> transfer(node, transfers),
                () -> {
                    writeThroughEveryOwner(observer.file().addresses());
                    return List.of();
                });
    }

    /**
     * Persistent writes over gRPC cannot be delayed, and fail at a server that has not yet found
     * the new leader. An old server's clients still use HTTP, and the server that was last replaced
     * has no clients.
     */
    private void moveLeadersBeforeClients(String node)
            throws StepFailedException, InterruptedException {
        if (isUndo() || !fence.canDelayWrites(node)) {
            return;
        }
        ClusterState cluster = observer.state();
        List<String> overHttp =
                cluster.where(
                        one ->
                                one.release()
                                        .filter(
                                                release ->
                                                        !NacosReleases
                                                                .takesPersistentWritesOverGrpc(
                                                                        release))
                                        .isPresent());
        Map<String, String> transfers = transfers(cluster, node);
        if (overHttp.contains(node)
                && overHttp.size() < cluster.nodes().size()
                && !transfers.isEmpty()) {
            transferWhileWritesWait(node, transfers);
        }
    }

    /**
     * The next leader of each group that this server leads. Among equals, it has the most gRPC
     * clients.
     */
    private Map<String, String> transfers(ClusterState cluster, String node) {
        Map<String, String> transfers = new TreeMap<>();
        cluster.nextLeaderAfter(node)
                .flatMap(
                        oldest ->
                                cluster.oldestFirstBesides(node).stream()
                                        .filter(
                                                peer ->
                                                        cluster.node(peer)
                                                                .version()
                                                                .equals(
                                                                        cluster.node(oldest)
                                                                                .version()))
                                        .max(Comparator.comparingInt(this::connectionCount)))
                .ifPresent(
                        next ->
                                cluster.groupsLedBy(node).stream()
                                        .filter(cluster.node(next).leaders()::containsKey)
                                        .forEach(group -> transfers.put(group, next)));
        return transfers;
    }

    private int connectionCount(String server) {
        try {
            return observer.cluster().restarts().connections(server).size();
        } catch (IOException unfitToLead) {
            return -1;
        }
    }

    private void transfer(String node, Map<String, String> transfers) {
        transfers.forEach(
                (group, next) -> {
                    try {
                        moveLeader(node, group, next);
                    } catch (IOException e) {
                        observer.warn(
                                "persistent writes may wait for an election: " + e.getMessage());
                    }
                });
    }

    /** Has the peers count a started server as up while writes wait. */
    private void join(String node, List<String> peers)
            throws StepFailedException, InterruptedException {
        AtomicLong reconnectedAtMs = new AtomicLong();
        fence.delayWrites(
                () -> {
                    fence.restrict(node, Access.PEERS);
                    reconnectedAtMs.set(observer.ticker().nowMs() + RECONNECTION.toMillis());
                },
                () -> {
                    List<String> problems = new ArrayList<>();
                    for (String peer : peers) {
                        if (!observer.cluster().restarts().markUp(peer, node)
                                && observer.ticker().nowMs() < reconnectedAtMs.get()) {
                            problems.add(peer + " has not reached " + node);
                        }
                    }
                    // a cold server's first write can outlast the 2 s that a forwarding peer waits
                    writeThroughEveryOwner(peers.subList(0, 1));
                    return problems;
                });
    }

    /** The canaries have consecutive addresses, so each server owns one. */
    private void writeThroughEveryOwner(List<String> peers) throws IOException {
        for (Canary canary : Canary.ofGate(observer.file())) {
            if (canary.kind() == Canary.Kind.PERSISTENT) {
                for (String peer : peers) {
                    observer.cluster().write(peer, canary, "owners");
                }
            }
        }
    }

    /**
     * Closing the port and moving the leaders each fail some writes, so they share their seconds.
     */
    private void handOver(String node) throws StepFailedException, InterruptedException {
        boolean closed = fence.restrict(node, Access.DRIVER);
        long replicatedAtMs = observer.ticker().nowMs() + REPLICATION.toMillis();
        moveLeaders(node);
        if (closed) {
            observer.pause(Duration.ofMillis(replicatedAtMs - observer.ticker().nowMs()));
        }
    }

    private void moveLeaders(String node) throws StepFailedException, InterruptedException {
        observer.awaitOrWarn(
                node + " to hand over its raft groups",
                TRANSFER_LIMIT,
                () -> {
                    ClusterState cluster = observer.state();
                    Optional<String> successor = cluster.nextLeaderAfter(node);
                    if (successor.isEmpty()) {
                        return List.of();
                    }
                    for (String group : cluster.groupsLedBy(node)) {
                        moveLeader(node, group, successor.get());
                    }
                    return cluster.where(other -> other.leaders().containsValue(node)).stream()
                            .map(other -> other + " takes it for a leader")
                            .toList();
                },
                "persistent writes may wait for an election when " + node + " stops");
    }

    private void moveLeader(String node, String group, String successor) throws IOException {
        observer.log().accept("  moving the leader of %s to %s".formatted(group, successor));
        observer.cluster().restarts().transferLeader(node, group, successor);
    }

    /** Starts a server out of its clients' reach, and waits for its first answer. */
    void start(ManagedServer server, String node)
            throws IOException, StepFailedException, InterruptedException {
        Observer.Check answers = job.answersAs(server, node);
        // after a kill, the server may have joined already
        List<String> waitingPeers =
                isCluster()
                                && !server.isMember()
                                && !server.isNacos1()
                                && !job.hasBegun(server.start(), node)
                                && fence.canDelayWrites(node)
                        ? nacosPeers(observer.state(), node)
                        : List.of();
        if (server.isMember()) {
            // a member refuses what it cannot answer yet, and holds the writes that must wait
            fence.open(node);
        } else if (!waitingPeers.isEmpty()) {
            fence.restrict(node, Access.STARTING);
        } else if (isCluster() && server.isNacos3()) {
            // It answers its peers over gRPC long before its HTTP port opens. They would count it
            // as up, and forward HTTP writes to it.
            fence.restrict(node, Access.HTTP_PEERS);
        } else if (isCluster()) {
            fence.restrict(node, server.isNacos1() ? Access.DRIVER : Access.PEERS);
        }
        if (server.start() == CommandName.START_NACOS2) {
            avoidUpstream(node);
        }
        job.start(server.start(), server.stop(), node, answers);
        fence.renew();
        watcher.follow(server.start(), node);
        if (!waitingPeers.isEmpty()) {
            // Its own reports begin 5 s after its port opens, and its first answer can take that
            // long.
            // A port that is open from the start is Docker's proxy.
            RestartClient client = observer.cluster().restarts();
            Observer.Check listens =
                    client.canConnect(node)
                            ? answers
                            : () ->
                                    client.canConnect(node)
                                            ? List.of()
                                            : List.of("its HTTP port is closed");
            if (!settings.serversWith(TemporarySetting.FAILURE_THRESHOLD).isEmpty()) {
                observer.poll(node + " to answer", FOUR_FAILED_REPORTS, listens);
                settings.restore(TemporarySetting.FAILURE_THRESHOLD);
            }
            job.awaitStart(server.start(), node, listens);
            join(node, waitingPeers);
        }
        job.awaitStart(server.start(), node, answers);
        // with a threshold of 0, a peer that has not reconnected yet would count the server as down
        settings.restore(TemporarySetting.FAILURE_THRESHOLD);
    }

    /**
     * Lets clients reach a started server once it serves correctly, and waits for the settle time.
     */
    void admit(ManagedServer server, String node, Step step)
            throws IOException, StepFailedException, InterruptedException {
        job.finishStart(server.start(), node);
        boolean joins = isCluster() && !server.isMember();
        watcher.follow(server.start(), node);
        ExpiryPause pause = new ExpiryPause(observer, job);
        if (joins && server.isNacos1()) {
            pause.begin(List.of(node));
            new Nacos1Return(observer, traffic, fence, node).run();
        } else if (joins) {
            introducePeers(node);
            fence.restrict(node, Access.PEERS);
        }
        observer.await(
                "every node to be ready",
                () -> {
                    if (joins) {
                        helpStartingServer(node, pause);
                    }
                    return gate.unready(step, observer.state());
                });
        long readySinceMs = observer.ticker().nowMs();
        watcher.expect(Expectation.CALM);
        if (joins) {
            observer.perform(node + " to pause its expiry checks", () -> pause.include(node));
            new CatchUp(observer, gate, node).await(configsBeforeStop);
        } else if (!isCluster()) {
            if (isUndo()) {
                reopenSingle(node);
            }
            new CatchUp(observer, gate, node).refreshLists();
            gate.restoreEdits(node);
        }
        if (!isUndo()) {
            if (step.swapsForward()
                    || (job.progress().restarts()
                            && !gate.accepted().contains(SecurityNotes.SECRET_CHANGED))) {
                requireTokens(node);
            }
            gate.requireFingerprint(readySinceMs);
        }
        if (step.kind() == Step.Kind.NACOS2) {
            avoidUpstream("");
        }
        // a packet filter could refuse the probe itself, so it opens first
        boolean filtered = observer.file().packetFilter();
        if (joins && filtered) {
            fence.open(node);
        }
        if (!server.isMember()) {
            job.awaitProbes(node);
        }
        if (joins && !filtered) {
            fence.open(node);
        }
        gate.settle(step, readySinceMs);
    }

    /**
     * Nacos 2.0 replicates nothing to a peer whose report it has not had. Later releases report
     * over gRPC, which it does not understand, so they would drop its instances after three
     * minutes.
     */
    private void introducePeers(String node) throws StepFailedException, InterruptedException {
        observer.await(
                node + " to know its peers",
                () -> {
                    ClusterState cluster = observer.state();
                    NodeState started = cluster.node(node);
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
                            : observer.cluster().restarts().introducePeers(node, later).stream()
                                    .map(peer -> "it has no report of " + peer)
                                    .toList();
                });
    }

    /** The fence admits members, which would relay their clients' config reads through it. */
    private void avoidUpstream(String server) throws StepFailedException, InterruptedException {
        if (observer.file().hasConfigs()) {
            observer.perform(
                    "the members to change their config upstream",
                    () -> {
                        for (String member : observer.state().running(Software.CATAMARAN)) {
                            observer.cluster().restarts().avoidUpstream(member, server);
                        }
                    });
        }
    }

    /** The reload matters to clients that no fence keeps away. */
    private void helpStartingServer(String node, ExpiryPause pause) {
        try {
            if (observer.file().hasConfigs()) {
                observer.cluster().swaps().reloadConfigs(node);
            }
            pause.include(node);
        } catch (IOException stillStarting) {
            // both are repeated and read back once it is ready
        }
    }

    private void requireTokens(String node) throws StepFailedException, InterruptedException {
        observer.await(
                "the logins of applications to hold",
                TOKEN_LIMIT,
                () -> {
                    List<String> problems = new ArrayList<>();
                    for (String other : observer.file().peersOf(node)) {
                        if (!observer.cluster().swaps().takesTokenOf(node, other)) {
                            problems.add(
                                    "%s refuses the tokens of %s. Compare their token secrets"
                                            .formatted(node, other));
                        }
                    }
                    if (!problems.isEmpty() && job.progress().restarts()) {
                        problems.add(
                                "Put the old secret back, or turn logins off. To lock applications"
                                        + " out until they log in again, add --accept "
                                        + SecurityNotes.SECRET_CHANGED);
                    }
                    return problems;
                });
    }

    /** Takes the temporary settings back, as a run ends. */
    void restoreSettings() throws InterruptedException {
        settings.restore(TemporarySetting.FAILURE_THRESHOLD);
        if (settings.serversWith(TemporarySetting.EDIT_EXPIRY).isEmpty()
                && settings.serversWith(TemporarySetting.CLIENT_EXPIRY).isEmpty()) {
            return;
        }
        observer.log().accept("  restoring the expiry times");
        try {
            // whatever the raised times have put off would happen at once
            drain.cancelPendingExpiry();
        } catch (IOException | StepFailedException e) {
            observer.warn("check your weights and offline flags in a minute: " + e.getMessage());
            abandon().forEach(observer::warn);
        }
        settings.restore(TemporarySetting.CLIENT_EXPIRY);
        settings.restore(TemporarySetting.EDIT_EXPIRY);
    }

    /** Resumes pushes and admits clients, as a run ends. Returns what could not be done. */
    List<String> abandon() {
        List<String> problems = new ArrayList<>();
        try {
            drain.finish();
        } catch (IOException | StepFailedException | InterruptedException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        try {
            fence.openAll();
        } catch (StepFailedException | InterruptedException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        return problems;
    }
}
