package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;
import static dev.catamaran.it.upgrade.ExpectedInstances.REPLICATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The applications of every scenario. They are a process of their own, because they have their own
 * network namespace. The process writes an {@link Observation} per line, and reads requests from
 * standard input: {@code audit}, {@code probe STAGE}, or one of the constants from {@link #GRPC}
 * on.
 */
final class Workload {

    static final String CLIENT_1 = "1.4.7";
    static final String CLIENT_2 = "2.5.2";

    /** An SDK that speaks gRPC, and keeps a token that a server has refused. */
    static final String CLIENT_2_2 = "2.2.3";

    static final List<String> SERVERS =
            List.of(System.getProperty("workload.servers", "").split(",", -1));

    /** What the clients are given: the servers, or a load balancer in front of them. */
    static final List<String> ENDPOINTS =
            List.of(System.getProperty("workload.endpoints", "").split(",", -1));

    /** Where the servers reach the applications. */
    static final String IP = System.getProperty("workload.ip", "");

    static final int STEADY_INSTANCES = 60;
    static final String OBSERVATIONS = "observations.jsonl";
    static final String STARTED = "started";
    static final String GRPC = "add gRPC applications";
    static final String UPDATE_SDKS = "update the SDKs of 1.x";
    static final String EDIT = "edit instances and services";
    static final String LOG_IN = "renew the admin's token";
    static final String RESET_WEIGHT = "reset an edited weight";
    static final String END_WRITES = "end the writes";
    static final String BEGIN_HEAVY = "begin the heavy period";
    static final String END_HEAVY = "end the heavy period";

    /** Their hashes are consecutive, so every server owns some whether two or three are up. */
    static final List<String> SERVICES =
            List.of("app-0", "app-1", "app-2", "app-3", "app-4", "app-5");

    static final List<String> STORES = List.of("store-0", "store-1", "store-2");

    /**
     * Servers check persistent instances on their own loopback, where 8080 is the console of 3.x.
     */
    static final int STORE_PORT = 7070;

    static final String CONFIG = "application.yaml";
    private static final Duration CHANGE_PAUSE = Duration.ofSeconds(5);

    /** Of each protocol, so that a small registry gets a persistent write every 100 ms. */
    private static final long SMALL_WRITE_PAUSE_MS = 200;

    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /** Several periods of the full synchronisation of Nacos 1.x. */
    private static final Duration AUDIT_LIMIT = Duration.ofSeconds(60);

    private record Instance(String service, String ip) {}

    private final Recorder clock = new Recorder();
    private final PrintWriter observations;
    private final List<NacosApi> servers;
    private final List<NacosApi> endpoints;
    private Probes probes;
    private volatile Sdks sdks;

    private final List<Instance> steady = new ArrayList<>();
    private final ExpectedInstances expected = new ExpectedInstances();
    private final List<OperatorEdits> edits = new ArrayList<>();
    private final Map<String, List<NacosClient.Instance>> consumerView = new ConcurrentHashMap<>();
    private final Queue<Instance> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicLong published = new AtomicLong();
    private final AtomicLong delivered = new AtomicLong();

    /** Each acknowledged value of the config, by the time of its acknowledgement. */
    private final NavigableMap<Long, Long> publishedAt = new ConcurrentSkipListMap<>();

    private final AtomicLong deliveredByGrpc = new AtomicLong();

    /** Only what an audit has found is deregistered, since that could otherwise hide a loss. */
    private final Queue<Instance> audited = new ConcurrentLinkedQueue<>();

    private final Queue<Instance> deregistered = new ConcurrentLinkedQueue<>();
    private final Timeline timeline = new Timeline();
    private final Scenario row;
    private final boolean heavy;

    /** A small registry has one gRPC instance, which is the only one that is redeployed. */
    private final boolean small;

    private final Duration writePause;
    private final Path folder;
    private final Map<String, String> login;
    private volatile GrpcApplications grpc;
    private volatile boolean pollsGrpc;
    private volatile boolean writing = true;
    private final List<Deployments> deployments = new ArrayList<>();
    private HeavyLoad heavyLoad;
    private int writes;
    private int grpcWrites;
    private long lastSample;

    /** Arguments: the folder, and the scenario's line. */
    public static void main(String[] arguments) throws IOException {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Path folder = Path.of(arguments[0]);
        try (PrintWriter out =
                        new PrintWriter(Files.newBufferedWriter(folder.resolve(OBSERVATIONS)));
                Background background = new Background()) {
            Workload applications = new Workload(folder, Scenario.parse(arguments[1]), out);
            applications.start(background);
            applications.serveRequests(background);
        }
    }

    private Workload(Path folder, Scenario row, PrintWriter observations) throws IOException {
        this.observations = observations;
        this.row = row;
        servers = SERVERS.stream().map(row::observer).toList();
        endpoints = ENDPOINTS.stream().map(row::observer).toList();
        heavy = row.has("heavy");
        small = row.has("small");
        writePause = Duration.ofMillis(small ? SMALL_WRITE_PAUSE_MS : heavy ? 500 : 2_000);
        boolean logins = row.hasLogins();
        if (logins) {
            servers.forEach(Logins::awaitGrants);
        }
        logIn();
        this.folder = folder;
        login = logins ? Logins.clientSettings(Logins.APPLICATION) : Map.of();
        sdks = Sdks.connect(beginsWithHttp() ? CLIENT_1 : CLIENT_2, folder, login);
    }

    private boolean beginsWithHttp() {
        return !row.isGrpcOnly() || row.updatesSdks();
    }

    private void registerSteady(boolean overHttp) throws IOException {
        NacosClient client = sdks.provider();
        for (int i = 0; i < steady.size(); i++) {
            if (!overHttp && i % SERVICES.size() == 0) {
                // a gRPC client has one instance in a service
                client = client.another(ENDPOINTS);
            }
            NacosClient provider = client;
            Instance instance = steady.get(i);
            Map<String, String> metadata =
                    i == 0 && row.acceptsAnyParameter() ? Probes.longMetadata("steady") : Map.of();
            untilAcknowledged(
                    () ->
                            provider.registerEphemeral(
                                    instance.service(), instance.ip(), PORT, metadata));
        }
    }

    private void subscribe() throws IOException {
        for (String service : SERVICES) {
            sdks.consumer()
                    .subscribe(
                            service,
                            instances -> {
                                consumerView.put(service, instances);
                                heard(Observation.HTTP, service, instances);
                            });
        }
        sdks.listener().listen(CONFIG, value -> heard(delivered, value));
    }

    /**
     * Replaces every client of 1.x, as a deployment does: the new ones start before the old end.
     */
    private void updateSdks() throws IOException {
        Sdks old = sdks;
        Sdks updated = Sdks.connect(CLIENT_2, folder, login);
        updated.warmUp("first-publish");
        sdks = updated;
        registerSteady(false);
        deployments.get(0).finish();
        // the servers replicate the new registrations, and the calls under way end
        clock.idle(REPLICATION);
        for (Instance instance : steady) {
            old.provider().deregisterEphemeral(instance.service(), instance.ip(), PORT);
        }
        // until then, a list shows each instance once for each of its clients
        clock.idle(REPLICATION);
        old.close();
        subscribe();
    }

    private void start(Background background) throws IOException {
        for (int i = 0; i < row.steadyInstances(); i++) {
            steady.add(instance(SERVICES, 11, i));
        }
        registerSteady(beginsWithHttp());
        steady.forEach(one -> registeredSteady(one.service(), one.ip(), Observation.HTTP));
        subscribe();
        sdks.warmUp(CONFIG);
        UncheckedInstances.register(servers);
        await("the consumer to see every instance")
                .atMost(START_LIMIT)
                .until(() -> missingAtConsumer().isEmpty());
        if (heavy) {
            heavyLoad = new HeavyLoad(servers, login, timeline, deployments, background, folder);
            heavyLoad.start(sdks.provider());
        }
        lastSample = clock.now();
        background.repeat(Duration.ofMillis(250), this::sampleConsumer);
        if (!small && beginsWithHttp()) {
            deploy(background, Observation.HTTP, List.of(sdks.provider()));
        }
        background.repeat(CHANGE_PAUSE, this::publish);
        if (row.has(Securing.OPTION)) {
            // the test's own calls need a valid token too; a server that restarts gives none
            background.repeat(Duration.ofSeconds(20), this::renewToken);
        }
        background.repeat(writePause, this::writePersistent);
        List<NacosApi> read =
                row.hasNginx()
                        ? Stream.concat(servers.stream(), endpoints.stream()).toList()
                        : endpoints;
        // members' lists have stricter rules, and a balancer does not tell whose list it returns
        List<NacosApi> listed = row.isStaged() ? servers : read;
        listed.forEach(
                server ->
                        background.repeat(
                                Duration.ofMillis(heavy ? 400 : 1_000), () -> poll(server)));
        read.forEach(server -> background.repeat(Duration.ofSeconds(1), () -> readConfig(server)));
    }

    private void deploy(Background background, String protocol, List<NacosClient> clients) {
        Deployments added = new Deployments(protocol, clients, row, expected, timeline);
        deployments.add(added);
        background.repeat(
                small ? CHANGE_PAUSE.multipliedBy(2) : CHANGE_PAUSE.dividedBy(heavy ? 2 : 1),
                () -> added.nextUnlessPaused(background).ifPresent(this::write));
    }

    private void registeredSteady(String service, String ip, String protocol) {
        long now = clock.now();
        expected.registeredSteady(ip, now);
        timeline.registered(service, ip, protocol, new Span(now, now));
    }

    private void heard(String consumer, String service, List<NacosClient.Instance> list) {
        long now = clock.now();
        check(consumer, "", now, list);
        if (heavy) {
            timeline.heard(consumer, service, list);
        }
    }

    private void heard(AtomicLong last, Optional<String> value) {
        if (last.getAndSet(Long.parseLong(value.orElse("0"))) > 0 && value.isEmpty()) {
            observe(
                    Kind.CONFIG_WRONG,
                    clock.now(),
                    "",
                    CONFIG,
                    List.of("a listener got 'not found'"));
        }
    }

    /** Returns false if no audited instance is left. */
    private boolean deregisterPersistent(NacosClient writer) {
        synchronized (audited) {
            Instance oldest = audited.poll();
            if (oldest == null) {
                return false;
            }
            acknowledged.remove(oldest);
            if (attempt(() -> writer.deregister(oldest.service(), oldest.ip(), STORE_PORT))
                    .isEmpty()) {
                deregistered.add(oldest);
            }
            return true;
        }
    }

    static void untilAcknowledged(Recorder.Call call) {
        await().atMost(START_LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(call::run);
    }

    private void serveRequests(Background background) throws IOException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String request = STARTED; request != null; request = requests.readLine()) {
            long from = clock.now();
            if (request.equals("audit")) {
                audit();
            } else if (request.startsWith("probe ")) {
                probe(request.substring("probe ".length()));
            } else if (request.equals(GRPC)) {
                startGrpc(background);
            } else if (request.equals(UPDATE_SDKS)) {
                updateSdks();
            } else if (request.equals(LOG_IN)) {
                logIn();
            } else if (request.equals(EDIT)) {
                edit();
            } else if (request.equals(RESET_WEIGHT)) {
                edits.get(0).resetWeight(servers.get(0));
            } else if (request.equals(END_WRITES)) {
                writing = false;
            } else if (request.equals(BEGIN_HEAVY)) {
                heavyLoad.begin(sdks.provider());
            } else if (request.equals(END_HEAVY)) {
                heavyLoad.end();
            }
            background.assertNoFailure();
            observe(Kind.DONE, from, "", request, List.of());
        }
    }

    private void startGrpc(Background background) throws IOException {
        pollsGrpc = true;
        grpc =
                new GrpcApplications(
                        folder,
                        login,
                        row.has("small") ? 0 : STEADY_INSTANCES / SERVICES.size(),
                        CONFIG,
                        value -> heard(deliveredByGrpc, value),
                        (service, ip) -> registeredSteady(service, ip, Observation.GRPC),
                        (service, list) -> heard(Observation.GRPC, service, list));
        List<NacosClient> clients =
                List.of(
                        grpc.newClient(),
                        grpc.newClient(),
                        row.has(Securing.OPTION)
                                ? NacosClient.connect(
                                        CLIENT_2_2, ENDPOINTS, folder.resolve("grpc-2.2"), login)
                                : grpc.newClient());
        deploy(background, Observation.GRPC, clients);
        background.repeat(
                small ? writePause : Duration.ofSeconds(2),
                () -> writePersistentBy(clients.get(0)));
        if (heavy) {
            heavyLoad.addGrpc(grpc.newClient());
        }
    }

    /** Whether an audit's finding is the weight or the offline flag of a gRPC instance. */
    static boolean isEditOfGrpcInstance(String lost) {
        return lost.startsWith("weight of 127.14.") || lost.startsWith("offline flag of 127.17.");
    }

    /**
     * Edits three services of each protocol, and waits until every server and consumer has that.
     */
    private void edit() throws IOException {
        for (int n = 1; n <= 3; n++) {
            OperatorEdits ofHttp =
                    new OperatorEdits(steady.get(n).service(), "127.16.0." + n, steady.get(n).ip());
            OperatorEdits ofGrpc =
                    new OperatorEdits(
                            GrpcApplications.SERVICES.get(n),
                            "127.17.0." + n,
                            GrpcApplications.steadyIp(n, n));
            ofHttp.apply(row.isGrpcOnly() ? grpc.newClient() : sdks.provider(), servers.get(0));
            ofGrpc.apply(grpc.newClient(), servers.get(0));
            edits.addAll(List.of(ofHttp, ofGrpc));
        }
        List<String> offline = edits.stream().map(one -> one.offlineIp() + ":" + PORT).toList();
        await("the edits to spread")
                .atMost(START_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .during(REPLICATION)
                .untilAsserted(
                        () -> {
                            servers.forEach(server -> assertThat(lostEdits(server)).isEmpty());
                            assertThat(Stream.concat(httpView().stream(), grpc.view().stream()))
                                    .noneMatch(
                                            one ->
                                                    one.enabled()
                                                            && offline.contains(one.address()));
                        });
        edits.forEach(one -> expected.takenOffline(one.offlineIp(), clock.now()));
    }

    private List<String> lostEdits(NacosApi server) {
        return edits.stream().flatMap(one -> one.lostAt(server).stream()).toList();
    }

    private static Instance instance(List<String> services, int network, int number) {
        return new Instance(
                services.get(number % services.size()), ExpectedInstances.ip(network, number));
    }

    private List<NacosClient.Instance> httpView() {
        return consumerView.values().stream().flatMap(List::stream).toList();
    }

    /** Records what a consumer's or a server's list must not show. */
    private void check(String source, String role, long time, List<NacosClient.Instance> list) {
        expected.unexpected(list, time)
                .forEach((kind, ips) -> observe(kind, time, source, role, ips));
    }

    private List<String> missingAtConsumer() {
        Set<String> seen = new HashSet<>();
        httpView().stream()
                .filter(one -> one.healthy() && one.enabled())
                .forEach(one -> seen.add(one.address()));
        return steady.stream()
                .map(Instance::ip)
                .filter(ip -> !seen.contains(ip + ":" + PORT))
                .toList();
    }

    private void sampleConsumer() {
        long from = lastSample;
        lastSample = clock.now();
        observe(Kind.CONSUMER_SAMPLE, from, "", "", missingAtConsumer());
        check(Observation.HTTP, "", lastSample, httpView());
        if (grpc != null) {
            observe(Kind.GRPC_SAMPLE, from, "", "", grpc.missing());
            check(Observation.GRPC, "", lastSample, grpc.view());
        }
    }

    private void publish() {
        if (!writing) {
            return;
        }
        long from = clock.now();
        List<String> errors =
                attempt(
                        () -> {
                            sdks.publisher().publish(CONFIG, Long.toString(from));
                            published.set(from);
                            publishedAt.put(clock.now(), from);
                        });
        if (!errors.isEmpty()) {
            errors.addAll(serversWithoutAnAddress());
        }
        observe(Kind.CONFIG_PUBLISH, from, "", CONFIG, errors);
    }

    /** The config client tries no other server after an unknown host, and does not say so. */
    private static List<String> serversWithoutAnAddress() {
        return ENDPOINTS.stream()
                .map(server -> server.substring(0, server.lastIndexOf(':')))
                .filter(host -> new InetSocketAddress(host, 0).isUnresolved())
                .map(host -> "no DNS record for " + host)
                .toList();
    }

    /** Tries one server after the other, as a client that knows all of them does. */
    private void writePersistent() {
        if (!writing) {
            return;
        }
        long from = clock.now();
        int number = writes++;
        List<NacosClient> writers = sdks.writers();
        if (heavy && number % 5 < 2 && deregisterPersistent(writers.get(number % writers.size()))) {
            return;
        }
        Instance next = instance(STORES, 21, number);
        List<String> errors = new ArrayList<>();
        String acknowledgedBy = "";
        for (int i = 0; i < writers.size() && acknowledgedBy.isEmpty(); i++) {
            // Every service is written through every server.
            int index = (number + number / STORES.size() + i) % writers.size();
            try {
                writers.get(index).register(next.service(), next.ip(), STORE_PORT, Map.of());
                acknowledgedBy = ENDPOINTS.get(index);
            } catch (IOException e) {
                errors.add(ENDPOINTS.get(index) + ": " + e.getMessage());
            }
        }
        boolean ok = !acknowledgedBy.isEmpty();
        write(
                new Observation(
                        Kind.PERSISTENT_WRITE,
                        from,
                        clock.now(),
                        acknowledgedBy,
                        next.ip(),
                        ok,
                        errors));
        if (ok) {
            acknowledged.add(next);
        }
    }

    /** The SDK of 2.x sends this over gRPC to Nacos 2.3 and later, and over HTTP before. */
    private void writePersistentBy(NacosClient client) {
        if (!writing) {
            return;
        }
        long from = clock.now();
        Instance next = instance(STORES, 24, grpcWrites++);
        List<String> errors =
                attempt(() -> client.register(next.service(), next.ip(), STORE_PORT, Map.of()));
        observe(Kind.PERSISTENT_WRITE, from, Observation.GRPC, next.ip(), errors);
        if (errors.isEmpty()) {
            acknowledged.add(next);
        }
    }

    /** Records which live instances a server lacks. A refusal is no list: clients try elsewhere. */
    private void poll(NacosApi server) {
        long from = clock.now();
        String role;
        try {
            role = role(server);
            timeline.answered(server.address(), role, from);
        } catch (IOException down) {
            timeline.silent(server.address(), clock.now());
            return;
        }
        List<String> missing;
        try {
            Set<Instance> healthy = list(server, role, SERVICES);
            if (pollsGrpc) {
                healthy.addAll(list(server, role, GrpcApplications.SERVICES));
            }
            missing = expected.missing(healthy.stream().map(Instance::ip).collect(toSet()), from);
        } catch (IOException refused) {
            long now = clock.now();
            write(
                    new Observation(
                            Kind.LISTING, from, now, server.address(), role, false, List.of()));
            return;
        }
        observe(Kind.LISTING, from, server.address(), role, missing);
        List<String> steadyMissing = missing.stream().filter(expected::isSteady).toList();
        if (!steadyMissing.isEmpty()) {
            observe(Kind.STEADY_MISSING, from, server.address(), role, steadyMissing);
        }
        if (heavy) {
            attempt(() -> list(server, role, STORES));
        }
    }

    /** A refusal is no answer: clients try elsewhere. */
    private void readConfig(NacosApi server) {
        long from = clock.now();
        Map.Entry<Long, Long> due = publishedAt.floorEntry(from - REPLICATION.toMillis());
        try {
            NacosApi.Reply reply =
                    server.get(
                            "/v1/cs/configs", Map.of("dataId", CONFIG, "group", "DEFAULT_GROUP"));
            if (due != null && (reply.isOk() || reply.status() == 404)) {
                String text = reply.text().strip();
                boolean right = text.matches("\\d{1,18}") && Long.parseLong(text) >= due.getValue();
                observe(
                        Kind.CONFIG_READ,
                        from,
                        server.address(),
                        CONFIG,
                        right ? List.of() : List.of(reply + " in place of " + due.getValue()));
            }
        } catch (IOException down) {
            // the listings count that
        }
    }

    /** The older of the values that the listeners have. */
    private long delivered() {
        return Math.min(delivered.get(), grpc == null ? Long.MAX_VALUE : deliveredByGrpc.get());
    }

    private static String role(NacosApi server) throws IOException {
        NacosApi.Reply status = server.get("/catamaran/v1/status", Map.of());
        if (status.status() == 404) {
            return Observation.NACOS;
        }
        return status.isOk()
                ? JsonMapper.shared().readTree(status.text()).path("phase").asString("member")
                : "member";
    }

    private Set<Instance> list(NacosApi server, String role, List<String> services)
            throws IOException {
        boolean ephemeral = !services.equals(STORES);
        Set<Instance> found = new HashSet<>();
        for (String service : services) {
            long from = clock.now();
            NacosApi.Reply reply =
                    server.observe(
                            "/v1/ns/instance/list",
                            Map.of("serviceName", "DEFAULT_GROUP@@" + service));
            if (!reply.isOk()) {
                throw new IOException(reply.toString());
            }
            List<NacosClient.Instance> listed = new ArrayList<>();
            for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
                String ip = host.path("ip").asString();
                boolean healthy = host.path("healthy").asBoolean(false);
                listed.add(
                        new NacosClient.Instance(
                                ip + ":" + PORT, healthy, host.path("enabled").asBoolean(true)));
                if (!ephemeral || healthy) {
                    found.add(new Instance(service, ip));
                }
            }
            check(
                    server.address(),
                    role.equals(Observation.NACOS) ? role : Observation.MEMBER,
                    from,
                    listed);
            if (heavy) {
                // of the persistent instances, only the one whose health flaps is recorded
                listed.removeIf(one -> !ephemeral && !one.address().startsWith(IP + ":"));
                timeline.listed(server.address(), service, new Span(from, clock.now()), listed);
            }
        }
        return found;
    }

    /** Checks that what was acknowledged so far has reached every server, and the listener. */
    private void audit() {
        long from = clock.now();
        synchronized (audited) {
            audited.clear();
        }
        List<Instance> written = List.copyOf(acknowledged);
        long value = published.get();
        Map<String, List<String>> lacking = lacking(written);
        while ((!lacking.isEmpty() || delivered() < value)
                && clock.now() < from + AUDIT_LIMIT.toMillis()) {
            clock.idle(Duration.ofSeconds(2));
            lacking = lacking(written);
        }
        lacking.forEach((ip, where) -> observe(Kind.LOST_WRITE, from, "", ip, where));
        audited.addAll(written);
        List<String> late =
                delivered() < value ? List.of("the listener lacks " + value) : List.of();
        observe(Kind.CONFIG_DELIVERY, from, "", CONFIG, late);
        if (!edits.isEmpty()) {
            servers.forEach(
                    server -> observe(Kind.EDITS, from, server.address(), "", lostEdits(server)));
        }
    }

    private Map<String, List<String>> lacking(List<Instance> written) {
        Map<String, List<String>> lacking = new TreeMap<>();
        for (NacosApi server : servers) {
            Set<Instance> found = new HashSet<>();
            boolean answered =
                    attempt(() -> found.addAll(list(server, Observation.NACOS, STORES))).isEmpty();
            for (Instance instance : deregistered) {
                if (found.contains(instance)) {
                    lacking.computeIfAbsent(instance.ip(), ip -> new ArrayList<>())
                            .add(server.address() + " (still lists it)");
                }
            }
            for (String ip : UncheckedInstances.wrongAt(server)) {
                lacking.computeIfAbsent(ip, same -> new ArrayList<>())
                        .add(server.address() + " (has another health)");
            }
            for (Instance instance : written) {
                if (!found.contains(instance)) {
                    lacking.computeIfAbsent(instance.ip(), ip -> new ArrayList<>())
                            .add(server.address() + (answered ? "" : " (no answer)"));
                }
            }
        }
        return lacking;
    }

    private void logIn() {
        useToken(row.hasLogins() ? Logins.awaitToken(servers.get(0), Hosts.ADMIN) : "");
    }

    private void renewToken() {
        for (NacosApi server : servers) {
            if (attempt(() -> useToken(Logins.token(server, Hosts.ADMIN))).isEmpty()) {
                return;
            }
        }
    }

    private void useToken(String token) {
        if (!token.isEmpty()) {
            Stream.concat(servers.stream(), endpoints.stream())
                    .forEach(server -> server.useToken(token));
        }
        probes = new Probes(token, row);
    }

    private void probe(String stage) {
        for (String server : SERVERS) {
            probes.at(server)
                    .forEach(
                            (name, probe) -> {
                                long from = clock.now();
                                String subject = stage + ": " + name;
                                observe(Kind.PROBE, from, server, subject, attempt(probe));
                            });
        }
    }

    static List<String> attempt(Recorder.Call call) {
        List<String> errors = new ArrayList<>();
        try {
            call.run();
        } catch (IOException e) {
            errors.add(e.toString());
        }
        return errors;
    }

    private void observe(
            Kind kind, long from, String server, String subject, List<String> problems) {
        write(
                new Observation(
                        kind, from, clock.now(), server, subject, problems.isEmpty(), problems));
    }

    private synchronized void write(Observation observation) {
        observations.println(JsonMapper.shared().writeValueAsString(observation));
        observations.flush();
    }
}
