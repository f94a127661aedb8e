package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.security.SecurityProbe;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.impact.UsageClient;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.LoginClient;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.SwapClient;
import dev.catamaran.tool.upgrade.watch.Liveness;
import dev.catamaran.tool.upgrade.watch.Reading;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A running cluster, reached over HTTP. Used by one thread, and {@link #observe} by another. */
public final class HttpCluster implements ClusterClient, AutoCloseable {

    /** The driver repeats a whole reading, so a single call need not wait long. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    record Finding(String check, String evidence, String advice) {}

    private interface Call<T> {
        T at(NodeReader node) throws IOException;
    }

    private interface Action {
        void at(NodeReader node) throws IOException;
    }

    private final String contextPath;
    private final DriverLogin login;
    private final String adminToken;
    private final Map<String, NodeReader> nodes = new ConcurrentHashMap<>();
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();
    private volatile AdminClient.JobTokenSource jobToken = Optional::empty;
    private final int callsPerSecond;
    private final ClusterSampler sampler = new ClusterSampler(this::connect);

    /**
     * Connects to nobody yet.
     *
     * @param adminToken for the members' admin API; empty to use the login there too
     */
    public HttpCluster(String contextPath, Credentials credentials, String adminToken) {
        this(contextPath, DriverLogin.of(credentials), adminToken, UpgradeFile.DEFAULT_RATE_LIMIT);
    }

    /**
     * The same with a limit for each server. The watcher has a budget of its own, so that no gate
     * delays it.
     */
    public HttpCluster(
            String contextPath, DriverLogin login, String adminToken, int callsPerSecond) {
        this.callsPerSecond = callsPerSecond;
        this.contextPath = contextPath;
        this.login = login;
        this.adminToken = adminToken;
    }

    /** From now on, a call that a member refuses is repeated with the token from this source. */
    public void useJobToken(AdminClient.JobTokenSource source) {
        jobToken = source;
    }

    private NodeReader reader(String address) {
        return nodes.computeIfAbsent(address, this::connect);
    }

    private NodeReader connect(String address) {
        ServerAddress url = new ServerAddress("http://" + address, contextPath);
        LiveServer server = new LiveServer(url, login::credentials, PATIENCE, ANSWER_LIMIT);
        server.limitRate(callsPerSecond);
        LiveServer anonymous = new LiveServer(url, Credentials.NONE, PATIENCE);
        AdminClient admin = new AdminClient(server, adminToken, () -> jobToken.read());
        return new NodeReader(
                address, anonymous, server, admin, new AtomicReference<>(), this::reader);
    }

    /** Every failure names its server. */
    private <T> T at(String address, Call<T> call) throws IOException {
        try {
            return call.at(reader(address));
        } catch (IOException e) {
            throw new IOException(address + ": " + e.getMessage(), e);
        }
    }

    private void run(String address, Action action) throws IOException {
        at(
                address,
                node -> {
                    action.at(node);
                    return true;
                });
    }

    /** The addresses in a server's member list; for a standalone server, this address. */
    public Set<String> members(String address) throws IOException {
        return at(
                address,
                node -> node.identify().standalone() ? Set.of(address) : node.members().keySet());
    }

    @Override
    public SecurityState security(String address) throws IOException {
        return at(address, node -> SecurityProbe.read(node.server().locate(), tokenIfAny(node)));
    }

    /** A server without authentication may refuse every login. */
    private static String tokenIfAny(NodeReader node) throws IOException {
        try {
            return node.server().token();
        } catch (RefusedException refused) {
            return "";
        }
    }

    @Override
    public Duration tokenLifetime(String address) throws IOException {
        return at(address, node -> node.server().tokenLifetime());
    }

    @Override
    public void stopLoggingSecrets(String address) throws IOException {
        run(address, node -> node.api().setCoreLogLevel(Nacos3Settings.LEVEL_WITHOUT_SECRETS));
    }

    @Override
    public ContentClient content() {
        return new HttpContentClient(this::reader);
    }

    @Override
    public SwapClient swaps() {
        return new HttpSwapClient(this::reader);
    }

    @Override
    public UsageClient usage() {
        return new HttpUsageClient(this::reader);
    }

    @Override
    public List<Client> clients(List<String> addresses) throws IOException {
        return ClientReader.read(addresses.stream().map(this::reader).toList(), namespaces);
    }

    @Override
    public NodeState node(String address) {
        return reader(address).read();
    }

    @Override
    public Inventory inventory(String address) throws IOException {
        return inventory(address, key -> true);
    }

    private Inventory inventory(String address, Predicate<ServiceKey> wanted) throws IOException {
        Consumer<List<ServiceKey>> listed = sampler::sampleFrom;
        return at(address, node -> InventoryReader.read(node.server(), namespaces, wanted, listed));
    }

    @Override
    public SortedMap<String, Inventory> inventories(List<String> addresses) throws IOException {
        return readAtOnce(addresses, this::inventory);
    }

    @Override
    public SortedMap<String, Inventory> inventories(
            List<String> addresses, Set<ServiceKey> services) throws IOException {
        return readAtOnce(addresses, address -> inventory(address, services::contains));
    }

    @Override
    public SortedMap<String, Inventory> recordsInOutage(
            List<String> addresses, Optional<Set<ServiceKey>> services) throws IOException {
        Call<Inventory> reading =
                node -> {
                    node.server().liftRateLimit();
                    try {
                        return InventoryReader.readRecords(node.server(), namespaces, services);
                    } finally {
                        node.server().limitRate(callsPerSecond);
                    }
                };
        return readAtOnce(addresses, address -> at(address, reading));
    }

    private SortedMap<String, Inventory> readAtOnce(
            List<String> addresses, Parallel.Request<String, Inventory> reader) throws IOException {
        List<Inventory> read = Parallel.map(addresses, addresses.size(), reader);
        SortedMap<String, Inventory> reading = new TreeMap<>();
        for (int i = 0; i < read.size(); i++) {
            reading.put(addresses.get(i), read.get(i));
        }
        return reading;
    }

    @Override
    public Optional<String> companionProblem(String address) {
        try {
            run(address, node -> new ServerApi(node.anonymous()::probe).requireConfigsHealthy());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean checksAreOn(String address) throws IOException {
        return at(address, node -> switches(node).checksHealth());
    }

    @Override
    public void setChecks(String address, boolean on) throws IOException {
        run(
                address,
                node -> {
                    ServerApi api = switches(node);
                    boolean hidden = !node.isMember() && api.hidesSwitches();
                    if (hidden || api.checksHealth() != on) {
                        api.setHealthChecks(on);
                    }
                    if (!hidden && api.checksHealth() != on) {
                        throw new IOException("it did not take the switch check=" + on);
                    }
                });
    }

    /** Nacos 1.x must pause its checks while it still refuses all callers but its peers. */
    private static ServerApi switches(NodeReader node) throws IOException {
        return node.read().runs(Software.NACOS_1) ? new ServerApi(node::askAsPeer) : node.api();
    }

    @Override
    public Map<String, Liveness> liveness(Set<String> instances, Map<String, Set<String>> lists)
            throws IOException {
        return instances.isEmpty()
                ? Map.of()
                : new LivenessReader(this::reader, lists).read(instances);
    }

    @Override
    public RestartClient restarts() {
        return new HttpRestartClient(this::reader, contextPath, login.credentials());
    }

    @Override
    public LoginClient logins() {
        return new HttpLoginClient(this::reader, this, login);
    }

    @Override
    public OrderResult order(String member, Order order) throws IOException {
        return at(member, node -> node.admin().order(order));
    }

    @Override
    public List<String> preflight(String member) throws IOException {
        return Stream.of(at(member, node -> node.admin().get("/preflight", Finding[].class)))
                .map(one -> "%s: %s. Do: %s".formatted(one.check(), one.evidence(), one.advice()))
                .toList();
    }

    @Override
    public void write(String address, Canary canary, String value) throws IOException {
        run(address, node -> node.canary(canary).write(value));
    }

    @Override
    public Optional<String> read(String address, Canary canary) throws IOException {
        return at(address, node -> node.canary(canary).read());
    }

    @Override
    public void storeService(String address, Canary canary) throws IOException {
        // a reader's kind names only the API, which Nacos 1.x and 2.x share
        if (node(address).software() == Software.NACOS_1) {
            run(address, node -> node.canary(canary).storeService());
        }
    }

    @Override
    public void remove(String address, Canary canary) throws IOException {
        reader(address).canary(canary).remove();
    }

    @Override
    public void removeEarlierConfigs(String address) throws IOException {
        run(address, node -> CanaryCalls.removeEarlierConfigs(node.configs()));
    }

    @Override
    public void storeChecks(String address, boolean on) throws IOException {
        run(address, node -> node.api().storeHealthChecks(on));
    }

    @Override
    public Fingerprint fingerprint(String address, boolean withConfigs)
            throws IOException, InterruptedException {
        NodeReader node = reader(address);
        try {
            return new FingerprintReader(node.anonymous(), node.server(), node.kind(), node)
                    .read(withConfigs);
        } catch (IOException e) {
            throw new IOException(address + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void routeConfigWrites(String member, boolean toCompanion) throws IOException {
        Map<String, String> route = Map.of("writes", toCompanion ? "companion" : "auto");
        at(member, node -> node.admin().post("/upstream", route));
    }

    @Override
    public void requestSnapshot(String caller, String nacos) throws IOException {
        String raft = Member.parse(nacos).orElseThrow().raft();
        run(caller, node -> node.cluster().requestSnapshot(ClusterApi.GROUP_OF_1X, raft));
    }

    @Override
    public void snapshotRecords(String nacos) throws IOException {
        String raft = Member.parse(nacos).orElseThrow().raft();
        run(nacos, node -> node.cluster().snapshotRecords(raft));
    }

    @Override
    public Reading observe(List<String> addresses, List<Canary> canaries)
            throws InterruptedException {
        return sampler.read(addresses, canaries);
    }

    @Override
    public void close() {
        sampler.close();
        nodes.values().forEach(NodeReader::close);
    }
}
