package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;
import static dev.catamaran.it.upgrade.Workload.attempt;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** Deploys one ephemeral instance after the other, and ends an earlier one each time. */
final class Deployments {

    /** These and two probes end during a long step, and must stay within allow-missing. */
    private static final int AT_ONCE = 3;

    private static final int AT_ONCE_WITH_CRASHES = 5;
    private static final int GRPC_OFFSET = 1000;

    /** A provider that can crash has its own client, behind a relay. */
    private record Provider(
            NacosClient client, Optional<Relay> relay, String service, String ip, Ending fate) {}

    private final Recorder clock = new Recorder();
    private final Queue<Provider> running = new ArrayDeque<>();
    private final String protocol;
    private final List<NacosClient> clients;
    private final boolean crashes;

    /** Whether all providers replace each other as the only instance of one service. */
    private final boolean oneService;

    private final ExpectedInstances expected;
    private final Timeline timeline;
    private int count;
    private boolean paused;

    Deployments(
            String protocol,
            List<NacosClient> clients,
            Scenario row,
            ExpectedInstances expected,
            Timeline timeline) {
        this.protocol = protocol;
        this.clients = clients;
        this.crashes = row.has("heavy");
        this.oneService = row.has("small");
        this.expected = expected;
        this.timeline = timeline;
    }

    /** Returns when no deployment is under way. */
    synchronized void setPaused(boolean paused) {
        this.paused = paused;
    }

    /** Ends the running instances, and deploys no more. */
    synchronized void finish() throws IOException {
        paused = true;
        for (Provider provider : running) {
            expected.deregistering(provider.ip());
            deregister(provider);
        }
        running.clear();
    }

    synchronized Optional<Observation> nextUnlessPaused(Background background) throws IOException {
        return paused ? Optional.empty() : Optional.of(next(background));
    }

    private Observation next(Background background) throws IOException {
        long from = clock.now();
        Provider provider = provider(count++);
        List<String> errors = attempt(() -> register(provider));
        running.add(provider);
        if (running.size() > (oneService ? 1 : crashes ? AT_ONCE_WITH_CRASHES : AT_ONCE)) {
            errors.addAll(end(running.remove(), background));
        }
        return new Observation(
                Kind.DEPLOYMENT,
                from,
                clock.now(),
                protocol,
                provider.ip(),
                errors.isEmpty(),
                errors);
    }

    private Provider provider(int number) throws IOException {
        boolean grpc = protocol.equals(Observation.GRPC);
        List<String> services = grpc ? GrpcApplications.SERVICES : Workload.SERVICES;
        String ip = ExpectedInstances.ip(grpc ? 15 : 12, number);
        if (!crashes) {
            return new Provider(
                    inTurn(clients, number),
                    Optional.empty(),
                    inTurn(services, oneService ? 0 : number),
                    ip,
                    Ending.DEREGISTERED);
        }
        List<Ending> fates =
                grpc
                        ? List.of(Ending.DEREGISTERED, Ending.CRASHED, Ending.HOST_LOST)
                        : List.of(Ending.DEREGISTERED, Ending.CRASHED);
        Relay relay = new Relay(Workload.ENDPOINTS, grpc ? GRPC_OFFSET : 0);
        // every service meets every fate
        return new Provider(
                clients.get(0).another(relay.addresses()),
                Optional.of(relay),
                inTurn(services, number),
                ip,
                inTurn(fates, number + number / services.size()));
    }

    private void register(Provider provider) throws IOException {
        long from = clock.now();
        provider.client().registerEphemeral(provider.service(), provider.ip(), PORT);
        expected.registered(provider.ip(), clock.now());
        timeline.registered(
                provider.service(), provider.ip(), protocol, new Span(from, clock.now()));
    }

    private List<String> end(Provider provider, Background background) throws IOException {
        long from = clock.now();
        expected.deregistering(provider.ip());
        timeline.ended(provider.ip(), provider.fate(), new Span(from, Recording.NEVER));
        List<String> errors =
                provider.fate() == Ending.DEREGISTERED
                        ? attempt(() -> deregister(provider))
                        : List.of();
        if (provider.relay().isPresent()) {
            disconnect(provider, provider.relay().get(), background);
        }
        timeline.ended(
                provider.ip(),
                errors.isEmpty() ? provider.fate() : Ending.CRASHED,
                new Span(from, clock.now()));
        return errors;
    }

    private void deregister(Provider provider) throws IOException {
        provider.client().deregisterEphemeral(provider.service(), provider.ip(), PORT);
        expected.deregistered(provider.ip(), clock.now());
    }

    private void disconnect(Provider provider, Relay relay, Background background)
            throws IOException {
        boolean silent = provider.fate() == Ending.HOST_LOST;
        if (silent) {
            relay.fallSilent();
        } else {
            relay.crash();
        }
        background.once(
                () -> {
                    // closed amid its first attempts to reconnect, a 2.x client prints stack traces
                    clock.idle(Duration.ofSeconds(2));
                    provider.client().close();
                    if (!silent) {
                        relay.close();
                    }
                });
    }

    private static <T> T inTurn(List<T> all, int number) {
        return all.get(number % all.size());
    }
}
