package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosConfigClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The applications of a run on {@link Hosts}. They are a process of their own, because only the
 * operator's network namespace reaches the hosts. The process writes an {@link Observation} per
 * line, and reads requests from standard input: {@code audit}, {@code probe STAGE}, {@link #GRPC}
 * or {@link #END_WRITES}.
 */
final class HostsApplications {

    static final int STEADY_INSTANCES = 60;
    static final String OBSERVATIONS = "observations.jsonl";
    static final String STARTED = "started";
    static final String GRPC = "add gRPC applications";
    static final String END_WRITES = "end the writes";

    private static final List<String> SERVICES = Applications.SERVICES;
    private static final List<String> STORES = PersistentWriter.SERVICES;
    private static final int PORT = 8080;

    /** These and two probes end during a long step, and must stay within allow-missing. */
    private static final int DEPLOYED_AT_ONCE = 3;

    private static final String CONFIG = "application.yaml";
    private static final Duration CHANGE_PAUSE = Duration.ofSeconds(5);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /** A new instance counts as live after this time, in which the servers replicate it. */
    private static final Duration REPLICATION = Duration.ofSeconds(5);

    /** Several periods of the full synchronisation of Nacos 1.x. */
    private static final Duration AUDIT_LIMIT = Duration.ofSeconds(60);

    private record Instance(String service, String ip) {}

    private final Recorder clock = new Recorder();
    private final PrintWriter observations;
    private final List<NacosApi> servers = Hosts.SERVERS.stream().map(NacosApi::new).toList();
    private final HostsProbes probes;
    private final NacosClient provider;
    private final NacosClient consumer;
    private final NacosConfigClient publisher;
    private final NacosConfigClient listener;

    /** One client per server, so that it is known which server acknowledged a write. */
    private final List<NacosClient> writers = new ArrayList<>();

    private final List<Instance> steady = new ArrayList<>();
    private final Queue<Instance> deployed = new ArrayDeque<>();
    private final Map<Instance, Long> liveFrom = new ConcurrentHashMap<>();
    private final Map<String, List<NacosClient.Instance>> consumerView = new ConcurrentHashMap<>();
    private final Queue<Instance> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicLong published = new AtomicLong();
    private final AtomicLong delivered = new AtomicLong();

    /** Each acknowledged value of the config, by the time of its acknowledgement. */
    private final NavigableMap<Long, Long> publishedAt = new ConcurrentSkipListMap<>();

    private final Path folder;
    private final Map<String, String> login;
    private volatile GrpcApplications grpc;
    private volatile boolean writing = true;
    private int deployments;
    private int writes;
    private long lastSample;

    /** Arguments: the folder, whether logins are on, and the pause between persistent writes. */
    public static void main(String[] arguments) throws IOException {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Path folder = Path.of(arguments[0]);
        try (PrintWriter out =
                        new PrintWriter(Files.newBufferedWriter(folder.resolve(OBSERVATIONS)));
                Background background = new Background()) {
            HostsApplications applications =
                    new HostsApplications(folder, Boolean.parseBoolean(arguments[1]), out);
            applications.start(background, Duration.parse(arguments[2]));
            applications.serveRequests(background);
        }
    }

    private HostsApplications(Path folder, boolean logins, PrintWriter observations)
            throws IOException {
        this.observations = observations;
        String token = "";
        if (logins) {
            servers.forEach(Logins::awaitGrants);
            token = Logins.awaitToken(servers.get(0), Hosts.ADMIN);
            for (NacosApi server : servers) {
                server.useToken(token);
            }
        }
        probes = new HostsProbes(token);
        this.folder = folder;
        login = logins ? Logins.clientSettings(Logins.APPLICATION) : Map.of();
        String version = WholeUpgradeIT.CLIENT_1;
        provider = NacosClient.connect(version, Hosts.SERVERS, folder.resolve("naming"), login);
        // Servers push to this address; the client's default is outside the namespace.
        System.setProperty("com.alibaba.nacos.client.naming.local.ip", Hosts.OPERATOR_IP);
        consumer = provider.another(Hosts.SERVERS);
        for (String server : Hosts.SERVERS) {
            writers.add(provider.another(List.of(server)));
        }
        publisher =
                NacosConfigClient.connect(
                        version, Hosts.SERVERS, folder.resolve("writer"), Hosts.OPERATOR_IP, login);
        listener =
                NacosConfigClient.connect(
                        version, Hosts.SERVERS, folder.resolve("reader"), Hosts.OPERATOR_IP, login);
    }

    private void start(Background background, Duration writePause) throws IOException {
        for (int i = 0; i < STEADY_INSTANCES; i++) {
            Instance instance = instance(SERVICES, 11, i);
            Map<String, String> metadata = i == 0 ? HostsProbes.longMetadata("steady") : Map.of();
            untilAcknowledged(
                    () ->
                            provider.registerEphemeral(
                                    instance.service(), instance.ip(), PORT, metadata));
            steady.add(instance);
            liveFrom.put(instance, clock.now() + REPLICATION.toMillis());
        }
        for (String service : SERVICES) {
            consumer.subscribe(service, instances -> consumerView.put(service, instances));
        }
        listener.listen(CONFIG, value -> delivered.set(Long.parseLong(value.orElse("0"))));
        // The servers may still be cold or electing a leader, which is not what a run measures.
        untilAcknowledged(() -> publisher.publish(CONFIG, "0"));
        // An update runs other code than that insert, and the first one can take seconds too.
        untilAcknowledged(() -> publisher.publish(CONFIG, "0"));
        for (NacosClient writer : writers) {
            untilAcknowledged(() -> writer.register("first-write", "127.20.0.1", PORT, Map.of()));
        }
        await("the consumer to see every instance")
                .atMost(START_LIMIT)
                .until(() -> missingAtConsumer().isEmpty());
        lastSample = clock.now();
        background.repeat(Duration.ofMillis(250), this::sampleConsumer);
        background.repeat(CHANGE_PAUSE, this::deploy);
        background.repeat(CHANGE_PAUSE, this::publish);
        background.repeat(writePause, this::writePersistent);
        servers.forEach(server -> background.repeat(Duration.ofSeconds(1), () -> poll(server)));
        servers.forEach(
                server -> background.repeat(Duration.ofSeconds(1), () -> readConfig(server)));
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
                grpc = new GrpcApplications(folder, login, CONFIG);
            } else if (request.equals(END_WRITES)) {
                writing = false;
            }
            background.assertNoFailure();
            observe(Kind.DONE, from, "", request, List.of());
        }
    }

    /** Servers connect to persistent instances, so all addresses are on their own loopback. */
    private static Instance instance(List<String> services, int network, int number) {
        return new Instance(
                services.get(number % services.size()),
                "127.%d.%d.%d".formatted(network, number / 250, 1 + number % 250));
    }

    private List<String> missingAtConsumer() {
        Set<String> seen = new HashSet<>();
        consumerView.values().stream()
                .flatMap(List::stream)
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
        if (grpc != null) {
            observe(Kind.GRPC_SAMPLE, from, "", "", grpc.missing());
        }
    }

    private void deploy() {
        long from = clock.now();
        Instance next = instance(SERVICES, 12, deployments++);
        List<String> errors =
                attempt(
                        () -> {
                            provider.registerEphemeral(next.service(), next.ip(), PORT);
                            liveFrom.put(next, clock.now() + REPLICATION.toMillis());
                        });
        deployed.add(next);
        if (deployed.size() > DEPLOYED_AT_ONCE) {
            Instance old = deployed.remove();
            liveFrom.remove(old);
            errors.addAll(
                    attempt(() -> provider.deregisterEphemeral(old.service(), old.ip(), PORT)));
        }
        observe(Kind.DEPLOYMENT, from, "", next.ip(), errors);
    }

    private void publish() {
        if (!writing) {
            return;
        }
        long from = clock.now();
        List<String> errors =
                attempt(
                        () -> {
                            publisher.publish(CONFIG, Long.toString(from));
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
        return Hosts.SERVERS.stream()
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
        Instance next = instance(STORES, 21, number);
        List<String> errors = new ArrayList<>();
        String acknowledgedBy = "";
        for (int i = 0; i < writers.size() && acknowledgedBy.isEmpty(); i++) {
            // Every service is written through every server.
            int index = (number + number / STORES.size() + i) % writers.size();
            try {
                writers.get(index).register(next.service(), next.ip(), PORT, Map.of());
                acknowledgedBy = Hosts.SERVERS.get(index);
            } catch (IOException e) {
                errors.add(Hosts.SERVERS.get(index) + ": " + e.getMessage());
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

    /** Records which live instances a server lacks. A refusal is no list: clients try elsewhere. */
    private void poll(NacosApi server) {
        long from = clock.now();
        String role;
        try {
            role = role(server);
        } catch (IOException down) {
            return;
        }
        List<String> missing = new ArrayList<>();
        try {
            Set<Instance> healthy = list(server, SERVICES, true);
            liveFrom.forEach(
                    (instance, since) -> {
                        if (since <= from && !healthy.contains(instance)) {
                            missing.add(instance.ip());
                        }
                    });
        } catch (IOException refused) {
            long now = clock.now();
            write(
                    new Observation(
                            Kind.LISTING, from, now, server.address(), role, false, List.of()));
            return;
        }
        observe(Kind.LISTING, from, server.address(), role, missing);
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
        return Math.min(delivered.get(), grpc == null ? Long.MAX_VALUE : grpc.delivered());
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

    private static Set<Instance> list(NacosApi server, List<String> services, boolean healthyOnly)
            throws IOException {
        Set<Instance> found = new HashSet<>();
        for (String service : services) {
            NacosApi.Reply reply =
                    server.get(
                            "/v1/ns/instance/list",
                            Map.of("serviceName", "DEFAULT_GROUP@@" + service));
            if (!reply.isOk()) {
                throw new IOException(reply.toString());
            }
            for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
                if (!healthyOnly || host.path("healthy").asBoolean(false)) {
                    found.add(new Instance(service, host.path("ip").asString()));
                }
            }
        }
        return found;
    }

    /** Checks that what was acknowledged so far has reached every server, and the listener. */
    private void audit() {
        long from = clock.now();
        List<Instance> expected = List.copyOf(acknowledged);
        long value = published.get();
        Map<String, List<String>> lacking = lacking(expected);
        while ((!lacking.isEmpty() || delivered() < value)
                && clock.now() < from + AUDIT_LIMIT.toMillis()) {
            clock.idle(Duration.ofSeconds(2));
            lacking = lacking(expected);
        }
        lacking.forEach((ip, where) -> observe(Kind.LOST_WRITE, from, "", ip, where));
        List<String> late =
                delivered() < value ? List.of("the listener lacks " + value) : List.of();
        observe(Kind.CONFIG_DELIVERY, from, "", CONFIG, late);
    }

    private Map<String, List<String>> lacking(List<Instance> expected) {
        Map<String, List<String>> lacking = new TreeMap<>();
        for (NacosApi server : servers) {
            Set<Instance> found = new HashSet<>();
            boolean answered = attempt(() -> found.addAll(list(server, STORES, false))).isEmpty();
            for (Instance instance : expected) {
                if (!found.contains(instance)) {
                    lacking.computeIfAbsent(instance.ip(), ip -> new ArrayList<>())
                            .add(server.address() + (answered ? "" : " (no answer)"));
                }
            }
        }
        return lacking;
    }

    private void probe(String stage) {
        for (String server : Hosts.SERVERS) {
            probes.at(server)
                    .forEach(
                            (name, probe) -> {
                                long from = clock.now();
                                String subject = stage + ": " + name;
                                observe(Kind.PROBE, from, server, subject, attempt(probe));
                            });
        }
    }

    private static List<String> attempt(Recorder.Call call) {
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
