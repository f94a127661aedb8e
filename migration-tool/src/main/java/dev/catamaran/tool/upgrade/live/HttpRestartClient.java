package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.ConfigCache;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.live.nacos.DistroClientReplicas;
import dev.catamaran.tool.live.nacos.EditExpiry;
import dev.catamaran.tool.live.nacos.InstanceListCache;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LegacyRaft;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServiceState;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Timer;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.RequestTimer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The calls around a restart, to running servers. */
record HttpRestartClient(
        Function<String, NodeReader> nodes, String contextPath, Credentials credentials)
        implements RestartClient {

    private static final int PARALLEL = 8;

    /** A server waits 3 s for each client that ignores the request to move. */
    private static final int PARALLEL_MOVES = 48;

    private static final int CONNECT_TIMEOUT_MS = 3_000;

    /** Long enough for a starting server to get its heartbeats, and well within five minutes. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(4);

    private LiveServer server(String address) {
        return nodes.apply(address).server();
    }

    private ServerApi api(String address) throws IOException {
        return nodes.apply(address).api();
    }

    @Override
    public boolean canConnect(String address) {
        Member member = Member.parse(address).orElseThrow();
        try (Socket socket = new Socket()) {
            var host = HostNames.resolve(member.host());
            socket.connect(new InetSocketAddress(host, member.port()), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public List<String> introducePeers(String address, List<String> peers) throws IOException {
        ClusterApi server = nodes.apply(address).cluster();
        List<String> unknown =
                nodes.apply(address).memberList(address).stream()
                        .filter(peer -> peer.version().isEmpty())
                        .map(ClusterApi.Node::address)
                        .filter(peers::contains)
                        .toList();
        for (String peer : unknown) {
            server.relayReportOf(nodes.apply(peer).cluster());
        }
        return unknown;
    }

    @Override
    public void probeStoppedPeer(String address, String peer) throws IOException {
        nodes.apply(address).cluster().probeOverHttp(peer);
    }

    @Override
    public boolean seesDown(String address, String peer) throws IOException {
        return "DOWN".equals(nodes.apply(address).members().get(peer));
    }

    @Override
    public boolean markUp(String address, String peer) throws IOException {
        return nodes.apply(address).cluster().markUp(peer);
    }

    @Override
    public void avoidUpstream(String member, String server) throws IOException {
        nodes.apply(member).admin().post("/upstream", Map.of("writes", "auto", "avoid", server));
    }

    @Override
    public Map<String, String> leaders(String address) throws IOException {
        return NodeReader.leaders(nodes.apply(address).self());
    }

    @Override
    public void transferLeader(String address, String group, String successor) throws IOException {
        String raft = Member.parse(successor).orElseThrow().raft();
        nodes.apply(address).cluster().transferLeader(group, raft);
    }

    @Override
    public List<String> connections(String address) throws IOException {
        return api(address).connections().stream().map(ServerApi.Connection::id).toList();
    }

    @Override
    public boolean hasOnlyJavaClients(String address) throws IOException {
        return api(address).connections().stream()
                .allMatch(one -> one.agent().startsWith("Nacos-Java-Client"));
    }

    @Override
    public void move(List<ClientMove> moves) throws IOException {
        Parallel.map(
                moves,
                PARALLEL_MOVES,
                move -> {
                    api(move.from()).moveClient(move.connection(), move.to());
                    return move;
                });
    }

    @Override
    public Set<String> replicas(String address, Set<String> connections) throws IOException {
        List<String> ids = nodes.apply(address).clients().ids().orElse(List.of());
        return ids.stream().filter(connections::contains).collect(Collectors.toSet());
    }

    @Override
    public List<InstanceRecord> registeredOverHttp(String address, List<InstanceRecord> instances)
            throws IOException {
        Optional<Set<String>> clients = nodes.apply(address).clients().ids().map(Set::copyOf);
        if (clients.isPresent()) {
            return instances.stream()
                    .filter(one -> clients.get().contains(one.key().address() + "#true"))
                    .toList();
        }
        // Nacos before 2.2 has no list of clients, but takes heartbeats only for HTTP clients
        Instances calls = nodes.apply(address).instances();
        return Parallel.map(
                        instances,
                        PARALLEL,
                        one -> calls.renew(one) ? List.of(one) : List.<InstanceRecord>of())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void dropReplicas(String address, Set<String> connections) throws IOException {
        new DistroClientReplicas(server(address)).drop(connections);
    }

    @Override
    public long instanceCount(String address) throws IOException {
        return api(address).instanceCount().orElse(0);
    }

    @Override
    public boolean pushesAreOn(String address) throws IOException {
        return !"false".equals(api(address).switches().get("pushEnabled"));
    }

    @Override
    public void setPushes(String address, boolean on) throws IOException {
        server(address).once(api(address).pushSwitch(on)).requireOk();
        if (pushesAreOn(address) != on && !api(address).hidesSwitches()) {
            throw new IOException(address + " did not take the switch pushEnabled=" + on);
        }
    }

    @Override
    public Timer timerToResumePushes(String address) throws IOException {
        return new Timer(
                Timer.PUSHES,
                TrafficControl.TIMEOUT,
                List.of(onTheWire(address, api(address).pushSwitch(true))));
    }

    @Override
    public Timer timerToResumeChecks(String address, boolean stored) throws IOException {
        // this also renews the token, which must outlast the timer
        Duration lifetime =
                credentials.isNone()
                        ? ChronoUnit.DAYS.getDuration()
                        : server(address).tokenLifetime();
        List<String> requests = new ArrayList<>();
        for (ServerCall call : api(address).checkResumptions(stored)) {
            requests.add(onTheWire(address, call));
        }
        return new Timer(
                Timer.CHECKS,
                Collections.min(List.of(LONGEST_PAUSE, lifetime.multipliedBy(2).dividedBy(3))),
                requests);
    }

    @Override
    public boolean sendLaterFromHere(String address, Timer timer)
            throws IOException, InterruptedException {
        Bash local =
                script ->
                        CommandProcess.capture(
                                        new ProcessBuilder("bash", "-s"),
                                        out -> out.write(script.getBytes(UTF_8)),
                                        TrafficControl.TIMEOUT)
                                .outOrFail("");
        return new RequestTimer(local, address).set(timer);
    }

    private String onTheWire(String address, ServerCall call) throws IOException {
        return call.onTheWire(server(address).locate(), server(address).token());
    }

    @Override
    public Runnable guardEdits(List<String> servers) throws IOException {
        for (String address : servers) {
            new EditExpiry(server(address)).requireAccess();
        }
        return EditWatchdog.start(contextPath, credentials, servers);
    }

    @Override
    public void keepEdits(List<String> servers, Collection<InstanceKey> instances)
            throws IOException {
        Parallel.map(
                servers,
                PARALLEL,
                address -> {
                    new EditExpiry(server(address)).cancel(instances);
                    return address;
                });
    }

    @Override
    public void expireEditsOfEnded(String address, Collection<InstanceKey> instances)
            throws IOException {
        Set<InstanceKey> ended = new HashSet<>(instances);
        List<ServiceKey> services =
                instances.stream().map(InstanceKey::service).distinct().toList();
        Catalog catalog = nodes.apply(address).catalog();
        for (ServiceState service : Parallel.map(services, PARALLEL, catalog::read)) {
            service.instances().forEach(one -> ended.remove(one.key()));
        }
        if (!ended.isEmpty()) {
            new EditExpiry(server(address)).schedule(ended);
        }
    }

    @Override
    public void rebuildLists(String address, List<ServiceKey> services) throws IOException {
        if (nodes.apply(address).read().runsNacos2OrLater()) {
            new InstanceListCache(server(address)).refresh(services);
            return;
        }
        for (ServiceKey service : services) {
            // Nacos 1.x stores the list anew even if it lacks the instance
            new Instances(server(address)::once)
                    .deregister(Instances.plain(service, "127.0.3.1", 9, false, Map.of()));
        }
    }

    @Override
    public void edit(String address, List<InstanceRecord> instances) throws IOException {
        for (InstanceRecord instance : instances) {
            InstanceWriter.asAdmin(nodes.apply(address)).write(Instances::edit, instance);
        }
    }

    @Override
    public void setHealth(String address, List<InstanceRecord> instances) throws IOException {
        NodeReader node = nodes.apply(address);
        // The call for health fails on Nacos 2.2 and 2.5, where a registration sets it. Nacos 1.x
        // ignores the health of a repeated registration, and with authentication it refuses
        // the call for health even to its admin.
        boolean isNacos1 = !instances.isEmpty() && node.read().runs(Software.NACOS_1);
        InstanceWriter writer =
                isNacos1
                        ? new InstanceWriter(node, at -> at::askAsPeer)
                        : InstanceWriter.asAdmin(node);
        Parallel.map(
                instances,
                PARALLEL,
                instance -> {
                    writer.write(
                            isNacos1 ? Instances::healthUpdate : Instances::registration, instance);
                    return instance;
                });
    }

    @Override
    public boolean removeIfSilent(String address, String instance, Duration silence)
            throws IOException {
        InstanceKey key = LivenessReader.parse(instance).orElse(null);
        if (key == null || !nodes.apply(address).read().runsNacos2OrLater()) {
            return false;
        }
        NodeReader owner = nodes.apply(nodes.apply(address).clients().ownerOf(key));
        if (!owner.read().runsNacos2OrLater() || !owner.clients().isSilent(key, silence)) {
            return false;
        }
        // an instance with a heartbeat interval of its own may not be due yet
        Optional<InstanceRecord> listed =
                owner.instances().list(key.service()).stream()
                        .filter(one -> one.key().equals(key) && one.ephemeral())
                        .filter(one -> !one.metadata().containsKey("preserved.heart.beat.interval"))
                        .findFirst();
        if (listed.isPresent()) {
            InstanceWriter.asAdmin(owner).write(Instances::removal, listed.get());
        }
        return listed.isPresent();
    }

    @Override
    public void register(String address, List<InstanceRecord> instances) throws IOException {
        Instances calls = nodes.apply(address).instances();
        // Nacos 1.x overwrites concurrent changes of one service
        Parallel.map(
                instances.stream().collect(Collectors.groupingBy(InstanceRecord::service)).values(),
                PARALLEL,
                ofService -> {
                    for (InstanceRecord instance : ofService) {
                        calls.register(instance);
                    }
                    return ofService;
                });
    }

    @Override
    public Map<ConfigKey, String> storedConfigs(String address) throws IOException {
        Map<ConfigKey, String> md5s = new HashMap<>();
        ConfigPages pages = nodes.apply(address).configs().pagesOfAllNamespaces();
        while (pages.hasNext()) {
            pages.next().stream()
                    .filter(row -> !row.shadow() && !row.key().group().equals(Canary.GROUP))
                    .forEach(row -> md5s.put(row.key(), row.md5()));
        }
        return md5s;
    }

    @Override
    public Set<ConfigKey> differingConfigs(String address, Map<ConfigKey, String> md5s)
            throws IOException {
        return nodes.apply(address).kind().has(Trait.LACKS_V1_API)
                ? ConfigCache.differingOverGrpc(server(address), md5s)
                : new ConfigCache(server(address)::once).differing(md5s);
    }

    @Override
    public boolean hasLeftOldRaft(String address) throws IOException {
        return new LegacyRaft(nodes.apply(address)::askAsPeer).hasStopped();
    }

    @Override
    public void refuseWrites(String address, boolean refuse) throws IOException {
        if (refusesWrites(address) != refuse) {
            server(address).once(writeLimit(address, refuse)).requireOk();
            if (refusesWrites(address) != refuse) {
                throw new IOException(address + " did not take the switch limitedUrlMap");
            }
        }
    }

    @Override
    public Timer timerToAcceptWrites(String address) throws IOException {
        return new Timer(
                Timer.WRITES,
                TrafficControl.TIMEOUT,
                List.of(onTheWire(address, writeLimit(address, false))));
    }

    private boolean refusesWrites(String address) throws IOException {
        return limitedUrls(address).containsKey(ServerApi.instanceWritePrefix(contextPath));
    }

    private Map<String, Integer> limitedUrls(String address) throws IOException {
        return new ServerApi(nodes.apply(address)::askAsPeer).limitedUrls();
    }

    /** The operator's own limits stay. */
    private ServerCall writeLimit(String address, boolean refuse) throws IOException {
        Map<String, Integer> limits = limitedUrls(address);
        String prefix = ServerApi.instanceWritePrefix(contextPath);
        limits.compute(prefix, (key, status) -> refuse ? 503 : null);
        return ServerApi.urlLimits(limits);
    }
}
