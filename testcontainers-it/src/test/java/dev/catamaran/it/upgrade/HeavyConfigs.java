package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosConfigClient;
import dev.catamaran.it.upgrade.ConfigRecording.Config;
import dev.catamaran.it.upgrade.ConfigRecording.Publish;
import dev.catamaran.it.upgrade.ConfigRecording.Sighting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Config clients that read, listen and publish all the time, and an operator who publishes beta
 * releases. Each config has one publisher, and each value stands for longer than a listener may
 * take, so the next value cannot hide a lost notice.
 */
final class HeavyConfigs {

    /** The address that the 2.x client reports as its own. */
    private static final String OTHER_IP = "127.0.0.77";

    /** On loopback, pollers must differ from the address from which members relay calls. */
    private static final String POLLER_IP = Workload.IP.startsWith("127.") ? OTHER_IP : Workload.IP;

    private static final List<Config> OF_CLIENT_1 = configs("by-client-1-");
    private static final List<Config> OF_CLIENT_2 = configs("by-client-2-");
    private static final List<Config> OF_OPERATOR =
            List.of(new Config("beta-for-1", Workload.IP), new Config("beta-for-2", OTHER_IP));
    private static final List<Config> UNCHANGED =
            List.of(new Config("unchanged", ""), new Config("beta-unchanged", OTHER_IP));
    private static final List<Config> ALL =
            Stream.of(OF_CLIENT_1, OF_CLIENT_2, OF_OPERATOR, UNCHANGED)
                    .flatMap(List::stream)
                    .toList();

    private static final Duration VALUE_STANDS = Duration.ofSeconds(6);
    private static final Duration READ_PAUSE = Duration.ofMillis(300);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final int POLL_LIMIT_MS = 5_000;

    private interface Publisher {
        void publish(Config config, int number) throws IOException;
    }

    private interface Reader {
        void read(Config config) throws IOException;
    }

    private final List<NacosApi> servers;
    private final Recorder clock = new Recorder();
    private final Path folder;
    private final Background background;
    private final Map<String, String> login;
    private final Queue<Publish> publishes = new ConcurrentLinkedQueue<>();
    private final Queue<Sighting> reads = new ConcurrentLinkedQueue<>();
    private final Queue<Sighting> events = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> listeners = new TreeMap<>();
    private volatile boolean publishing = true;

    HeavyConfigs(
            List<NacosApi> servers, Map<String, String> login, Background background, Path folder) {
        this.servers = servers;
        this.login = login;
        this.background = background;
        this.folder = folder;
    }

    private static List<Config> configs(String prefix) {
        return IntStream.range(0, 4).mapToObj(i -> new Config(prefix + i, "")).toList();
    }

    /** Publishes the first value of every config. */
    void createConfigs() throws IOException {
        for (Config config : ALL) {
            publish(servers.get(0), new Config(config.dataId(), ""), 0);
            if (!config.betaIp().isEmpty()) {
                awaitRelease(config);
                publish(servers.get(0), config, 0);
            }
        }
    }

    /** Nacos 1.4.1 never caches a release whose beta is published while that task still waits. */
    private void awaitRelease(Config config) {
        Map<String, String> query = Map.of("dataId", config.dataId(), "group", "DEFAULT_GROUP");
        for (NacosApi server : servers) {
            await(server.address() + " to serve " + config.dataId())
                    .atMost(START_LIMIT)
                    .until(() -> server.get("/v1/cs/configs", query).isOk());
        }
    }

    /** Starts the beta releases, through each server in turn, and a poller for each member. */
    void startOperator(Predicate<String> isMember) {
        keepPublishing(
                "the operator",
                OF_OPERATOR,
                (config, number) -> publish(servers.get(number % servers.size()), config, number));
        String token = login.isEmpty() ? "" : Logins.awaitToken(servers.get(0), Logins.APPLICATION);
        for (NacosApi server : servers) {
            keepReading(
                    config -> {
                        if (isMember.test(server.address())) {
                            poll(server, config, token);
                        }
                    });
        }
    }

    private static void publish(NacosApi server, Config config, int number) throws IOException {
        NacosApi.Reply reply =
                server.send(
                        "POST",
                        "/v1/cs/configs",
                        Map.of(
                                "dataId",
                                config.dataId(),
                                "group",
                                "DEFAULT_GROUP",
                                "content",
                                config.value(number)),
                        config.betaIp().isEmpty() ? Map.of() : Map.of("betaIps", config.betaIp()));
        if (!reply.isOk() || !reply.text().equals("true")) {
            throw new IOException(reply.toString());
        }
    }

    /** Reads at a member without a client, whose snapshot or next server would hide an answer. */
    private void poll(NacosApi server, Config config, String token) {
        URI member = URI.create("http://" + server.address());
        String request =
                "GET /nacos/v1/cs/configs?group=DEFAULT_GROUP&dataId=%s&accessToken=%s HTTP/1.0\r\nHost: %s\r\n\r\n"
                        .formatted(config.dataId(), token, member.getAuthority());
        String response;
        try (Socket socket =
                new Socket(
                        member.getHost(), member.getPort(), InetAddress.getByName(POLLER_IP), 0)) {
            socket.setSoTimeout(POLL_LIMIT_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException noAnswer) {
            return;
        }
        String[] parts = response.split("\r\n\r\n", 2);
        String status = parts.length == 2 ? parts[0].split(" ", 3)[1] : "";
        // on any other status a client keeps its value
        if (List.of("200", "403", "404").contains(status)) {
            String content = status.equals("200") ? parts[1] : "(status " + status + ")";
            reads.add(new Sighting(server.address(), POLLER_IP, config, content, clock.now()));
        }
    }

    /** Starts the one client of a major version, which then runs until the end. */
    void startClient(String version) throws IOException {
        String name = "config client " + version;
        boolean is1x = version.startsWith("1.");
        String ip = is1x ? Workload.IP : OTHER_IP;
        NacosConfigClient client =
                NacosConfigClient.connect(
                        version, Workload.ENDPOINTS, folder.resolve(version), ip, login);
        Reader reader =
                config ->
                        reads.add(
                                new Sighting(name, ip, config, read(client, config), clock.now()));
        // until it has reached a server, a client has no snapshot and takes every config for absent
        await(name + " to reach a server")
                .atMost(START_LIMIT)
                .ignoreExceptions()
                .until(() -> client.read(UNCHANGED.get(0).dataId()).isPresent());
        for (Config config : ALL) {
            reader.read(config);
            client.listen(
                    config.dataId(),
                    content ->
                            events.add(
                                    new Sighting(
                                            name,
                                            ip,
                                            config,
                                            content.orElse(ConfigRecording.NOT_FOUND),
                                            clock.now())));
        }
        listeners.put(name, clock.now());
        keepReading(reader);
        keepPublishing(
                name,
                is1x ? OF_CLIENT_1 : OF_CLIENT_2,
                (config, number) -> client.publish(config.dataId(), config.value(number)));
    }

    private static String read(NacosConfigClient client, Config config) {
        try {
            return client.read(config.dataId()).orElse(ConfigRecording.NOT_FOUND);
        } catch (IOException refused) {
            return "(" + refused.getMessage() + ")";
        }
    }

    private void keepReading(Reader reader) {
        AtomicInteger turn = new AtomicInteger();
        background.repeat(
                READ_PAUSE, () -> reader.read(ALL.get(turn.getAndIncrement() % ALL.size())));
    }

    private void keepPublishing(String name, List<Config> configs, Publisher publisher) {
        AtomicInteger turn = new AtomicInteger();
        background.repeat(
                VALUE_STANDS.dividedBy(configs.size()),
                () -> {
                    if (publishing) {
                        int number = turn.incrementAndGet();
                        // A 1.x client may begin a long poll before it has all its listeners.
                        // A change of the config that it listened to first ends that poll.
                        Config config = configs.get((number - 1) % configs.size());
                        Span call = clock.timed(() -> publisher.publish(config, number));
                        publishes.add(new Publish(name, config, number, call));
                    }
                });
    }

    /** Ends the publishes, and gives the listeners their time for the last values. */
    ConfigRecording finish() {
        publishing = false;
        clock.idle(VALUE_STANDS);
        long end = clock.now();
        return new ConfigRecording(
                List.copyOf(publishes),
                List.copyOf(reads),
                Map.copyOf(listeners),
                List.copyOf(events),
                end);
    }
}
