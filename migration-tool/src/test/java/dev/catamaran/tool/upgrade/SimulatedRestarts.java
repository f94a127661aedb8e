package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The gRPC clients, push switches, packet filters and config caches of a {@link SimulatedCluster}.
 * Whatever an application would notice is a violation.
 */
final class SimulatedRestarts implements RestartClient, TrafficControl {

    private static final ConfigKey CONFIG = new ConfigKey("", "G", "changed-during-a-start");
    static final InstanceKey EDITED =
            new InstanceKey(ServiceKey.of("public", "G", "edited"), "127.0.0.7", 80, "");

    private record Rule(Access access, long untilMs) {}

    private final SimulatedCluster cluster;

    /** The server of each connection. */
    final Map<String, String> connections = new TreeMap<>();

    /** The servers whose opening to clients a kill has interrupted. */
    final Set<String> opening = new HashSet<>();

    final Set<String> holdingPushes = new HashSet<>();
    final Set<String> refusingWrites = new HashSet<>();

    /** Servers of 2.0 that have started beside a later release, and replicate nothing to it. */
    final Set<String> lackingReports = new HashSet<>();

    /** The records that a returned Nacos 1.4 shows until its services are written again. */
    final Map<String, RegistryTable> staleLists = new HashMap<>();

    /** The Nacos server to which each member relays nothing. */
    final Map<String, String> avoided = new HashMap<>();

    final Set<ServiceKey> rebuilt = new HashSet<>();

    /** Each server with the stopped peer that it was told to probe. */
    final Set<List<String>> probed = new HashSet<>();

    /**
     * Server and connection of each replica that Nacos 2.2 will expire although its client lives.
     */
    final Set<List<String>> staleReplicas = new HashSet<>();

    /** How long the clients take to register again after a move. */
    long registrationMs = 4_000;

    final Map<String, Long> lostLeadAtMs = new HashMap<>();

    /** The length of each delay of writes. */
    final List<Long> delaysMs = new ArrayList<>();

    /** How long the peers take to count an isolated server as down. */
    long detectionMs = 4_000;

    boolean delaysWrites;
    long delayedUntilMs;
    private long delayedSinceMs = -1;
    private long retransmittedAtMs;

    /** Nacos 1.4 with a server identity lets no user set the health of an instance. */
    boolean refusesHealth;

    boolean hasFilter = true;

    boolean hasInstances = true;
    boolean losesInstancesAtAStop;
    boolean filterLocksOutDriver;
    boolean grpcIsBlocked;
    boolean dropsLoseTheirAnswers;
    boolean clientsIgnoreMoves;
    boolean offline = true;

    private final Map<String, Rule> rules = new HashMap<>();

    /** When each timer fires, by its server and name. */
    private final Map<List<String>, Long> timers = new HashMap<>();

    private final Set<String> timersThatStore = new HashSet<>();

    /** How long a server refuses logins after it has opened its port. */
    long refusesLoginsMs;

    /** Whether the nodes can run timers. Otherwise only the driver's machine can. */
    boolean nodesRunTimers = true;

    /** Instances that a starting server has put back, and that get no heartbeats. */
    final Set<String> silent = new HashSet<>();

    private final Map<String, Long> configsCurrentAtMs = new HashMap<>();
    final Map<String, Long> editsExpireAtMs = new HashMap<>();
    private final Map<String, Long> replicatedAtMs = new HashMap<>();
    private long registeredAgainAtMs;
    private boolean watchdogWaits;

    SimulatedRestarts(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    private List<String> nacosServers() {
        return cluster.machines.stream()
                .map(one -> one.address)
                .filter(one -> cluster.node(one).runsNacos2OrLater())
                .toList();
    }

    Access access(String address) {
        Rule rule = rules.get(address);
        return rule == null || rule.untilMs() <= cluster.nowMs() ? Access.EVERYONE : rule.access();
    }

    boolean takesWrites(String address) {
        return access(address) != Access.READ_ONLY && !refusingWrites.contains(address);
    }

    private boolean anyAcknowledgesRefusals() {
        return cluster.machines.stream().anyMatch(one -> one.version.equals("2.0.3"));
    }

    private boolean filters() {
        return hasFilter && !filterLocksOutDriver && cluster.machines.size() > 1;
    }

    List<InstanceRecord> registered() {
        if (!hasInstances) {
            return List.of();
        }
        return List.of(
                new InstanceRecord(
                        EDITED, 1, !offline, true, true, new TreeMap<>(), "", LegacyExtras.NONE));
    }

    void timePasses() {
        for (List<String> timer : List.copyOf(timers.keySet())) {
            if (timers.get(timer) <= cluster.nowMs()) {
                timers.remove(timer);
                fire(timer.get(0), timer.get(1));
            }
        }
        offline &=
                !editsExpireAtMs
                        .entrySet()
                        .removeIf(
                                due ->
                                        due.getValue() <= cluster.nowMs()
                                                && !cluster.settings.has(
                                                        due.getKey(),
                                                        TemporarySetting.EDIT_EXPIRY));
    }

    private void fire(String address, String timer) {
        switch (timer) {
            case Timer.PUSHES -> holdingPushes.remove(address);
            case Timer.WRITES -> refusingWrites.remove(address);
            default -> {
                Machine machine = cluster.machine(address);
                if (cluster.answers(machine)) {
                    machine.checks = true;
                    if (timersThatStore.contains(address)) {
                        cluster.applyStoredChecks(true);
                    }
                }
            }
        }
    }

    boolean hasTimers() {
        return timers.keySet().stream().anyMatch(timer -> timer.contains(Timer.CHECKS));
    }

    void driverDies() {
        if (watchdogWaits) {
            editsExpireAtMs.clear();
        }
        watchdogWaits = false;
    }

    void stops(Machine machine) {
        String address = machine.address;
        if (nacosServers().contains(address)
                && cluster.machines.size() > 1
                && !cluster.swaps.offline) {
            cluster.forbid(
                    machine == cluster.leader && !anyAcknowledgesRefusals(),
                    "a leader was stopped");
            cluster.forbid(
                    filters()
                            && access(address) != Access.DRIVER
                            && access(address) != Access.ISOLATED,
                    "a stopping server took writes");
            cluster.forbid(
                    !filters()
                            && access(address) == Access.EVERYONE
                            && machine.version.startsWith("2.")
                            && cluster.answers(machine)
                            && !refusingWrites.contains(address),
                    "a server without a filter took writes until its stop");
            List<String> others =
                    nacosServers().stream().filter(other -> !other.equals(address)).toList();
            connections(address).forEach(id -> reconnect(id, others.get(0)));
        }
        hasInstances &= !losesInstancesAtAStop;
        holdingPushes.remove(address);
        editsExpireAtMs.remove(address);
        refusingWrites.remove(address);
        cluster.settings.stops(address);
        configsCurrentAtMs.remove(address);
    }

    void starts(Machine machine) {
        if (machine.version.startsWith("2.0.")
                && !cluster.swaps.offline
                && cluster.machines.stream().anyMatch(one -> one.version.startsWith("2.5."))) {
            lackingReports.add(machine.address);
        }
        cluster.forbid(
                filters() && access(machine.address) == Access.EVERYONE,
                "clients reached a starting server");
        if (machine.process != Software.CATAMARAN) {
            cluster.forbid(
                    // an offline upgrade admits no write until all servers answer
                    filters()
                            && !cluster.swaps.offline
                            && machine.version.startsWith("3.")
                            && access(machine.address) != Access.HTTP_PEERS
                            && access(machine.address) != Access.STARTING,
                    "peers forwarded writes to a Nacos 3.x before its HTTP port was open");
            configsCurrentAtMs.put(machine.address, machine.answersAtMs + 8_000);
        }
    }

    private void reconnect(String id, String server) {
        cluster.forbid(!holdingPushes.containsAll(nacosServers()), "consumers saw a client leave");
        connections.remove(id);
        connections.put(id + "'", server);
        nacosServers().stream()
                .filter(
                        one ->
                                !one.equals(server)
                                        && cluster.machine(one).version.startsWith("2.2."))
                .forEach(one -> staleReplicas.add(List.of(one, id + "'")));
        registeredAgainAtMs = cluster.nowMs() + registrationMs;
        nacosServers().forEach(one -> editsExpireAtMs.putIfAbsent(one, cluster.nowMs() + 60_000));
    }

    boolean servesOldConfigs(String address) {
        return configsCurrentAtMs.getOrDefault(address, 0L) > cluster.nowMs();
    }

    @Override
    public boolean restrict(String address, Access access) {
        if (hasFilter) {

            cluster.forbid(
                    access(address) == Access.DRIVER
                            && access == Access.PEERS
                            && cluster.node(address).runs(Software.NACOS_1)
                            && cluster.node(address).version().startsWith("1.4.")
                            && !hasLeftOldRaft(address)
                            && !refusingWrites.contains(address),
                    "writes were forwarded to the old raft");
            boolean ownersChange =
                    access != access(address)
                            && (access == Access.ISOLATED
                                    || (access(address) == Access.STARTING
                                            && access == Access.PEERS));
            cluster.forbid(
                    ownersChange && delayedUntilMs <= cluster.nowMs(),
                    "the owners changed while writes flowed");
            setAccess(address, access);
        }
        return hasFilter;
    }

    /** As with iptables, an expired rule stays in the list until somebody removes it. */
    @Override
    public boolean isRestricted(String address) {
        return rules.containsKey(address) && rules.get(address).access() != Access.EVERYONE;
    }

    @Override
    public boolean canDelayWrites(String address) {
        return delaysWrites;
    }

    @Override
    public void delayWrites(Duration time) {
        cluster.forbid(time.toSeconds() > 6, "a delay would outlive a killed driver by over 6 s");
        if (time.isZero() && delayedSinceMs < 0) {
            return;
        }
        // the delay of a killed driver has ended by itself
        long endedMs = Math.min(cluster.nowMs(), delayedUntilMs);
        delayedUntilMs = cluster.nowMs() + time.toMillis();
        if (time.isZero()) {
            delaysMs.add(cluster.nowMs() - delayedSinceMs);
            retransmittedAtMs = 2 * endedMs - delayedSinceMs;
            delayedSinceMs = -1;
        } else if (delayedSinceMs < 0) {
            cluster.forbid(
                    cluster.nowMs() < retransmittedAtMs, "a write waited through two delays");
            delayedSinceMs = cluster.nowMs();
        }
    }

    @Override
    public boolean seesDown(String address, String peer) {
        return access(peer) == Access.ISOLATED && cluster.nowMs() >= delayedSinceMs + detectionMs;
    }

    @Override
    public boolean markUp(String address, String peer) {
        return access(peer) == Access.PEERS;
    }

    void setAccess(String address, Access access) {
        rules.put(address, new Rule(access, cluster.nowMs() + TIMEOUT.toMillis()));
    }

    @Override
    public boolean sendLater(String address, Timer timer) {
        return nodesRunTimers && sendLaterFromHere(address, timer);
    }

    @Override
    public boolean sendLaterFromHere(String address, Timer timer) {
        timers.compute(
                List.of(address, timer.name()),
                (key, earlier) ->
                        timer.requests().isEmpty()
                                ? null
                                : cluster.nowMs() + timer.delay().toMillis());
        if (timer.requests().contains("store")) {
            timersThatStore.add(address);
        }
        return true;
    }

    @Override
    public boolean filters(String address) {
        return hasFilter;
    }

    @Override
    public List<Finding> obstacles() {
        return hasFilter
                ? List.of()
                : List.of(TrafficControl.noFilter("", "nft is missing", "install it"));
    }

    @Override
    public boolean canConnect(String address) {
        return !cluster.node(address).runs(Software.NONE)
                && !(filterLocksOutDriver && access(address) != Access.EVERYONE);
    }

    @Override
    public List<String> introducePeers(String address, List<String> peers) throws IOException {
        return lackingReports.remove(cluster.reach(address).address) ? peers : List.of();
    }

    @Override
    public void probeStoppedPeer(String address, String peer) throws IOException {
        cluster.forbid(
                canConnect(peer) && access(peer) != Access.ISOLATED,
                "a running server was reported");
        probed.add(List.of(cluster.reach(address).address, peer));
    }

    @Override
    public void avoidUpstream(String member, String server) throws IOException {
        avoided.put(cluster.reach(member).address, server);
    }

    @Override
    public Map<String, String> leaders(String address) throws IOException {
        cluster.reach(address);
        return Map.of(cluster.swaps.shownGroup(), cluster.leader.address);
    }

    @Override
    public void transferLeader(String address, String group, String successor) throws IOException {
        if (group.equals("nacos_config")) {
            cluster.reach(address);
            cluster.swaps.transferConfigLeader(successor);
            return;
        }
        cluster.forbid(anyAcknowledgesRefusals(), "a former leader's refusal was acknowledged");
        cluster.leader = cluster.reach(successor);
        lostLeadAtMs.put(address, cluster.nowMs());
    }

    @Override
    public List<String> connections(String address) {
        return connections.keySet().stream()
                .filter(id -> connections.get(id).equals(address))
                .toList();
    }

    @Override
    public void move(List<ClientMove> moves) {
        if (!clientsIgnoreMoves) {
            cluster.change(
                    "moves", () -> moves.forEach(move -> reconnect(move.connection(), move.to())));
        }
    }

    @Override
    public Set<String> replicas(String address, Set<String> ids) {
        return ids.stream()
                .filter(id -> connections.containsKey(id) && !lacksReplicas(address))
                .collect(Collectors.toSet());
    }

    @Override
    public List<InstanceRecord> registeredOverHttp(String address, List<InstanceRecord> instances) {
        // in a simulation with connections, they own all instances
        return connections.isEmpty() ? instances : List.of();
    }

    private boolean lacksReplicas(String address) {
        return replicatedAtMs.getOrDefault(address, 0L) > cluster.nowMs();
    }

    @Override
    public void dropReplicas(String address, Set<String> ids) throws IOException {
        if (!ids.isEmpty()) {
            cluster.forbid(!holdingPushes.contains(address), "consumers saw a replica go");
            cluster.forbid(
                    connections(address).stream().anyMatch(ids::contains),
                    "a client's instances were ended");
            ids.forEach(id -> staleReplicas.remove(List.of(address, id)));
            replicatedAtMs.put(address, cluster.nowMs() + 5_000);
            editsExpireAtMs.putIfAbsent(address, cluster.nowMs() + 60_000);
            if (dropsLoseTheirAnswers) {
                throw new IOException("no answer");
            }
        }
    }

    @Override
    public long instanceCount(String address) throws IOException {
        cluster.reach(address);
        return cluster.ephemeral.size() - (cluster.nowMs() < registeredAgainAtMs ? 1L : 0L);
    }

    @Override
    public boolean pushesAreOn(String address) throws IOException {
        return !holdingPushes.contains(cluster.reach(address).address);
    }

    @Override
    public void setPushes(String address, boolean on) throws IOException {
        cluster.reach(address);
        cluster.forbid(
                on && (cluster.nowMs() < registeredAgainAtMs || lacksReplicas(address)),
                "consumers missed moving clients");
        cluster.change(
                "pushes " + on,
                () -> {
                    if (on) {
                        holdingPushes.remove(address);
                    } else {
                        holdingPushes.add(address);
                    }
                });
    }

    @Override
    public Timer timerToResumePushes(String address) {
        return new Timer(Timer.PUSHES, TIMEOUT, List.of("resume"));
    }

    @Override
    public Timer timerToResumeChecks(String address, boolean stored) throws IOException {
        if (!cluster.answers(cluster.machine(address))) {
            throw new IOException(address + " does not answer");
        }
        if (cluster.nowMs() < cluster.machine(address).answersAtMs + refusesLoginsMs) {
            throw new IOException("the login was refused");
        }
        return new Timer(Timer.CHECKS, Duration.ofMinutes(4), List.of(stored ? "store" : "set"));
    }

    @Override
    public void setHealth(String address, List<InstanceRecord> instances) throws IOException {
        for (InstanceRecord instance : instances) {
            if (!takesWrites(cluster.reach(address).address)) {
                throw new IOException("connection reset");
            }
            if (refusesHealth) {
                throw new RefusedException("PUT /v1/ns/health/instance answered 403");
            }
            cluster.setUncheckedHealth(instance.healthy());
        }
    }

    @Override
    public boolean removeIfSilent(String address, String instance, Duration silence) {
        return silent.contains(instance) && cluster.ephemeral.remove(instance);
    }

    @Override
    public Runnable guardEdits(List<String> servers) throws IOException {
        keepEdits(servers, List.of());
        watchdogWaits = true;
        return () -> watchdogWaits = false;
    }

    @Override
    public void keepEdits(List<String> servers, Collection<InstanceKey> instances)
            throws IOException {
        if (grpcIsBlocked) {
            throw new IOException("no route to 9848");
        }
        if (instances.contains(EDITED)) {
            cluster.forbid(!holdingPushes.containsAll(servers), "consumers saw an instance twice");
            servers.forEach(editsExpireAtMs::remove);
        }
    }

    @Override
    public void expireEditsOfEnded(String address, Collection<InstanceKey> instances)
            throws IOException {
        cluster.reach(address);
    }

    @Override
    public void rebuildLists(String address, List<ServiceKey> services) throws IOException {
        cluster.reach(address);
        rebuilt.addAll(services);
        if (!refusingWrites.contains(address) && !services.isEmpty()) {
            staleLists.remove(address);
        }
    }

    @Override
    public void edit(String address, List<InstanceRecord> instances) {
        instances.forEach(one -> offline = !one.enabled());
    }

    @Override
    public void register(String address, List<InstanceRecord> instances) {
        hasInstances |= !instances.isEmpty();
        edit(address, instances);
    }

    @Override
    public Map<ConfigKey, String> storedConfigs(String address) throws IOException {
        cluster.reach(address);
        return Map.of(CONFIG, "md5");
    }

    @Override
    public Set<ConfigKey> differingConfigs(String address, Map<ConfigKey, String> md5s)
            throws IOException {
        return servesOldConfigs(cluster.reach(address).address)
                ? Set.copyOf(md5s.keySet())
                : Set.of();
    }

    @Override
    public boolean hasLeftOldRaft(String address) {
        return cluster.machine(address).answersAtMs + 6_000 <= cluster.nowMs();
    }

    @Override
    public void refuseWrites(String address, boolean refuse) throws IOException {
        cluster.reach(address);
        cluster.forbid(!refuse && !hasLeftOldRaft(address), "the old raft got writes");
        cluster.change(
                "refusal " + refuse,
                () -> {
                    if (refuse) {
                        refusingWrites.add(address);
                    } else {
                        refusingWrites.remove(address);
                    }
                });
    }

    @Override
    public Timer timerToAcceptWrites(String address) {
        return new Timer(Timer.WRITES, TIMEOUT, List.of("accept"));
    }

    @Override
    public boolean hasOnlyJavaClients(String address) {
        return registrationMs <= 4_000;
    }
}
