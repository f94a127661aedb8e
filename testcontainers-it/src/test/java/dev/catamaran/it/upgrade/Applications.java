package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Applications on one version of the Nacos client: providers that stay, providers that start and
 * then stop or die, one that an operator switches off, and a consumer of every service.
 */
final class Applications implements AutoCloseable {

    /** Their hashes are consecutive, so every server owns some whether two or three are up. */
    static final List<String> SERVICES =
            List.of("app-0", "app-1", "app-2", "app-3", "app-4", "app-5");

    private static final int PORT = 8080;
    private static final int GRPC_OFFSET = 1000;
    private static final int STEADY_CLIENTS = 3;

    /** So many short-lived providers run at once; each start ends the oldest. */
    private static final int SHORT_LIVED = 5;

    private static final Duration CHURN_PAUSE = Duration.ofMillis(2_500);
    private static final Duration SAMPLE_PAUSE = Duration.ofMillis(500);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private record Provider(NacosClient client, String service, String ip) {
        String address() {
            return ip + ":" + PORT;
        }
    }

    private record ShortLived(Provider provider, Relay relay, Ending fate) {}

    private final String version;
    private final Holder holder;
    private final List<String> servers;
    private final Recorder recorder;
    private final NacosClient consumer;
    private final Provider switchable;
    private final List<NacosClient> clients = new ArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private final Queue<ShortLived> shortLived = new ArrayDeque<>();
    private int addresses;
    private int started;
    private boolean churning = true;

    /** Registers the providers that stay; {@link #run} starts the rest. */
    Applications(
            String version,
            List<String> servers,
            Recorder recorder,
            Path folder,
            Map<String, String> login)
            throws IOException {
        Witness.part("client " + version);
        this.version = version;
        this.holder = version.startsWith("1.") ? Holder.HEARTBEATS : Holder.CONNECTION;
        this.servers = servers;
        this.recorder = recorder;
        this.consumer = NacosClient.connect(version, servers, folder, login);
        clients.add(consumer);
        for (int i = 0; i < STEADY_CLIENTS; i++) {
            NacosClient client = newClient(servers);
            SERVICES.forEach(service -> registerSteady(client, service));
        }
        this.switchable = registerSteady(newClient(servers), SERVICES.get(majorVersion()));
    }

    private NacosClient newClient(List<String> addresses) throws IOException {
        NacosClient client = consumer.another(addresses);
        clients.add(client);
        return client;
    }

    private String consumerName() {
        return "consumer on client " + version;
    }

    private int majorVersion() {
        return Integer.parseInt(version.substring(0, version.indexOf('.')));
    }

    private String newIp() {
        int number = addresses++;
        return "127.%d.%d.%d".formatted(10 + majorVersion(), number / 250, 1 + number % 250);
    }

    private Provider registerSteady(NacosClient client, String service) {
        Provider provider = new Provider(client, service, newIp());
        await("client " + version + " to register")
                .atMost(START_LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> register(provider));
        return provider;
    }

    private boolean register(Provider provider) {
        Span call =
                recorder.timed(
                        () ->
                                provider.client()
                                        .registerEphemeral(
                                                provider.service(), provider.ip(), PORT));
        recorder.add(Lifetime.registered(provider.service(), provider.address(), holder, call));
        return call.to() < Recording.NEVER;
    }

    /** Subscribes the consumer, and lets short-lived providers come and go. */
    void run(Background background) throws IOException {
        if (holder == Holder.HEARTBEATS) {
            recorder.addConsumer1x(consumerName());
        }
        for (String service : SERVICES) {
            Subscriber subscriber = new Subscriber(service);
            consumer.subscribe(service, subscriber::onEvent);
            background.repeat(SAMPLE_PAUSE, subscriber::sample);
        }
        background.repeat(CHURN_PAUSE, () -> churn(background));
    }

    /** Records each call of a listener, and between calls what the last one left it with. */
    private final class Subscriber {

        private final String service;
        private @Nullable List<Host> hosts;

        Subscriber(String service) {
            this.service = service;
        }

        synchronized void onEvent(List<NacosClient.Instance> instances) {
            hosts =
                    instances.stream()
                            .filter(NacosClient.Instance::enabled)
                            .map(one -> new Host(one.address(), one.healthy()))
                            .toList();
            sample();
        }

        synchronized void sample() {
            if (hosts != null) {
                long now = recorder.now();
                recorder.add(
                        new Listing(
                                consumerName(), Role.CONSUMER, service, new Span(now, now), hosts));
            }
        }
    }

    /** Holds or resumes the starts and ends; returns when none is under way. */
    synchronized void setChurning(boolean churning) {
        this.churning = churning;
    }

    private synchronized void churn(Background background) throws IOException {
        if (!churning) {
            return;
        }
        if (shortLived.size() >= SHORT_LIVED) {
            end(shortLived.remove(), background);
        }
        List<Ending> fates =
                holder == Holder.HEARTBEATS
                        ? List.of(Ending.DEREGISTERED, Ending.CRASHED)
                        : List.of(Ending.DEREGISTERED, Ending.CRASHED, Ending.HOST_LOST);
        // every service meets every fate
        Ending fate = fates.get((started + started / SERVICES.size()) % fates.size());
        String service = SERVICES.get(started++ % SERVICES.size());
        Relay relay = new Relay(servers, holder == Holder.CONNECTION ? GRPC_OFFSET : 0);
        relays.add(relay);
        Provider provider = new Provider(newClient(relay.addresses()), service, newIp());
        if (register(provider)) {
            shortLived.add(new ShortLived(provider, relay, fate));
        } else {
            // an application whose registration fails does not start
            end(new ShortLived(provider, relay, Ending.CRASHED), background);
        }
    }

    private void end(ShortLived application, Background background) throws IOException {
        Provider provider = application.provider();
        NacosClient client = provider.client();
        long from = recorder.now();
        Ending ending = application.fate();
        if (ending == Ending.DEREGISTERED) {
            try {
                client.deregisterEphemeral(provider.service(), provider.ip(), PORT);
            } catch (IOException refused) {
                // the application exits all the same
                ending = Ending.CRASHED;
            }
        }
        if (ending == Ending.HOST_LOST) {
            application.relay().fallSilent();
        } else {
            application.relay().crash();
        }
        Ending how = ending;
        Span when = new Span(from, recorder.now());
        recorder.update(provider.address(), lifetime -> lifetime.ended(how, when));
        clients.remove(client);
        background.once(
                () -> {
                    // closed amid its first attempts to reconnect, a 2.x client prints stack traces
                    recorder.idle(Duration.ofSeconds(2));
                    client.close();
                    if (how != Ending.HOST_LOST) {
                        application.relay().close();
                    }
                });
    }

    /** An operator switches one provider off, or on again, through this server. */
    void setEnabled(boolean enabled, NacosApi server) {
        Map<String, String> parameters =
                Map.of(
                        "serviceName", "DEFAULT_GROUP@@" + switchable.service(),
                        "ip", switchable.ip(),
                        "port", Integer.toString(PORT),
                        "ephemeral", "true",
                        "enabled", Boolean.toString(enabled));
        long from = recorder.now();
        await(server.address() + " to take an operator's change")
                .atMost(START_LIMIT)
                .ignoreExceptions()
                .until(
                        () -> server.send("PUT", "/v1/ns/instance", parameters).text(),
                        "ok"::equals);
        Span call = new Span(from, recorder.now());
        recorder.update(
                switchable.address(),
                one ->
                        enabled
                                ? one.switched(one.switchOff(), call)
                                : one.switched(
                                        new Span(Math.min(one.switchOff().from(), from), call.to()),
                                        Span.NONE));
    }

    @Override
    public synchronized void close() throws IOException {
        churning = false;
        // each takes seconds to shut down
        try (Background closing = new Background()) {
            clients.forEach(client -> closing.once(client::close));
            closing.finish();
        }
        for (Relay relay : relays) {
            relay.close();
        }
    }
}
