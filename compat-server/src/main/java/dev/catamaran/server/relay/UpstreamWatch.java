package dev.catamaran.server.relay;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.time.Steady;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes the Nacos members and the companions, and keeps the {@link Routing} current. */
public final class UpstreamWatch implements Supplier<Routing> {

    private static final Logger LOG = LoggerFactory.getLogger(UpstreamWatch.class);

    /**
     * Only a server with the config module under this context path answers it with 200. Any other
     * would answer a client's read with 404, and the client would erase its snapshot.
     */
    private static final String PROBE = "/v1/cs/health";

    /** One slow answer is no reason to move every listener. */
    private static final int MAX_FAILURES = 2;

    private static final long INTERVAL_MS = 500;

    /** Ten seconds, in which a cold JVM's calls can time out although every peer is up. */
    static final int STARTUP_ROUNDS = 20;

    private final RelaySettings settings;
    private final MemberDirectory members;
    private final UpstreamClient client;
    private final Map<URI, Health> health = new HashMap<>();
    private final List<Consumer<Routing>> listeners = new CopyOnWriteArrayList<>();
    private volatile Routing routing = Routing.UNKNOWN;
    private boolean prefersCompanions;
    private String avoided = "";
    private long rounds;

    private static final class Health {
        private Upstream.State state = Upstream.State.UNTRIED;
        private int failures;
        private boolean probing;
    }

    public UpstreamWatch(RelaySettings settings, MemberDirectory members, UpstreamClient client) {
        this.settings = settings;
        this.members = members;
        this.client = client;
    }

    /**
     * Probes from now on; {@code thread} is the caller's, and runs the listeners except after an
     * order.
     */
    public void start(ScheduledExecutorService thread) {
        thread.scheduleWithFixedDelay(
                Steady.work("probing-upstreams", () -> probeAll(thread)),
                0,
                INTERVAL_MS,
                TimeUnit.MILLISECONDS);
    }

    public void onChange(Consumer<Routing> listener) {
        listeners.add(listener);
    }

    @Override
    public Routing get() {
        return routing;
    }

    /**
     * Sends all calls to the companions although a Nacos 1.x server is listed, or ends that. It
     * also ends when no such server is listed any more.
     */
    public synchronized void preferCompanions(boolean prefer) {
        LOG.info("upstream-ordered writes={}", prefer ? "companion" : "auto");
        prefersCompanions = prefer;
        update();
    }

    /**
     * Relays nothing to this Nacos member while another server is up. A starting Nacos answers the
     * probe before its configs are current. An empty address ends the order.
     */
    public synchronized void avoid(String address) {
        avoided = address;
        update();
    }

    public synchronized String avoided() {
        return avoided;
    }

    synchronized void probeAll(Executor thread) {
        rounds++;
        update();
        for (Upstream server : routing.servers()) {
            Health known = requireNonNull(health.get(server.base()));
            if (!known.probing) {
                known.probing = true;
                client.get(server, PROBE, Map.of())
                        .whenCompleteAsync(
                                (response, failure) ->
                                        record(
                                                server,
                                                known,
                                                response == null ? 0 : response.getCode(),
                                                failure),
                                thread);
            }
        }
    }

    private synchronized void record(
            Upstream server, Health known, int status, @Nullable Throwable failure) {
        Upstream.State before = known.state;
        known.probing = false;
        known.failures = status == 200 ? 0 : known.failures + 1;
        if (status == 200) {
            known.state = Upstream.State.UP;
        } else if (before == Upstream.State.UNTRIED) {
            known.state = Upstream.State.STARTING;
        } else if (before == Upstream.State.UP && (status != 0 || known.failures >= MAX_FAILURES)) {
            known.state = Upstream.State.DOWN;
        }
        if (known.state != before) {
            LOG.info(
                    "upstream={} state={} probe=\"GET {}: {}\"",
                    server.base(),
                    known.state,
                    PROBE,
                    failure == null ? status : failure.toString());
            update();
        }
    }

    private void update() {
        List<MemberInfo> others =
                members.members().stream().filter(member -> !member.self()).toList();
        Map<URI, Upstream> servers = new LinkedHashMap<>();
        for (MemberInfo member : others) {
            if (member.kind() == MemberInfo.Kind.REAL) {
                URI base = URI.create("http://" + member.address() + settings.contextPath());
                boolean hasGrpc =
                        member.version()
                                .flatMap(MemberVersion::parse)
                                .filter(version -> !version.below2())
                                .isPresent();
                servers.put(base, new Upstream(base, true, hasGrpc, state(base)));
            }
        }
        settings.companions()
                .forEach(
                        base ->
                                servers.putIfAbsent(
                                        base, new Upstream(base, false, true, state(base))));
        health.keySet().retainAll(servers.keySet());
        prefersCompanions &= servers.values().stream().anyMatch(server -> !server.hasGrpc());
        // each member prefers another server, and keeps to it while it is up
        List<Upstream> preferred = new ArrayList<>(servers.values());
        if (preferred.stream().anyMatch(one -> one.isUp() && !one.address().equals(avoided))) {
            preferred.replaceAll(
                    one ->
                            one.member() && one.address().equals(avoided)
                                    ? new Upstream(
                                            one.base(),
                                            true,
                                            one.hasGrpc(),
                                            Upstream.State.STARTING)
                                    : one);
        }
        Collections.rotate(preferred, members.addresses().indexOf(members.self()));
        Routing next =
                new Routing(
                        preferred,
                        allTried(others, preferred),
                        others.stream()
                                .allMatch(
                                        member ->
                                                member.kind() == MemberInfo.Kind.CATAMARAN
                                                        && member.reachable().orElse(false)),
                        prefersCompanions);
        if (!next.equals(routing)) {
            routing = next;
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    /**
     * Failed first calls would send clients to a companion that has missed changes, because only
     * Catamaran members pass them on. They count only once a peer has answered, or after a while.
     */
    private boolean allTried(List<MemberInfo> others, List<Upstream> servers) {
        boolean failuresCount =
                rounds > STARTUP_ROUNDS
                        || others.isEmpty()
                        || others.stream().anyMatch(one -> one.kind() == MemberInfo.Kind.CATAMARAN)
                        || servers.stream().anyMatch(server -> server.member() && server.isUp());
        return failuresCount
                && others.stream()
                        .allMatch(
                                member ->
                                        member.kind() != MemberInfo.Kind.UNKNOWN
                                                || member.reachable().isPresent());
    }

    private Upstream.State state(URI base) {
        return health.computeIfAbsent(base, added -> new Health()).state;
    }
}
