package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LeaseTimeouts;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.Topology.Server;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the writes and heartbeats of HTTP clients into the lease table, and passes each on to the
 * Nacos server that owns the instance, if one does. A write that the owner does not take counts all
 * the same, and is repeated in the background.
 *
 * <p>Nacos 1.x knows no connections, so this class also registers and beats there for the gRPC
 * clients of this member.
 */
public final class OwnerForwarder implements LeaseNode.Adapter {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerForwarder.class);

    private static final String INSTANCE = "/nacos/v1/ns/instance";
    private static final String FORM = "application/x-www-form-urlencoded;charset=UTF-8";
    private static final byte[] NO_BODY = {};

    // the codes with which Nacos answers a heartbeat
    private static final int BEAT_TAKEN = 10_200;
    private static final int UNKNOWN_INSTANCE = 20_404;

    /** Shorter than the two seconds for which a Nacos server waits when it forwards to this one. */
    private static final Duration TIMEOUT = Duration.ofMillis(1_500);

    /** Nacos takes 8 KiB for the request line and the headers together. */
    private static final int MAX_QUERY = 6_000;

    private static final long RETRY_MS = 1_000;

    /** After this, the next heartbeat or the owner's timeout repairs what a write could not. */
    private static final long GIVE_UP_MS = 60_000;

    /** For how long after a write a Nacos server that inherits the instance is told of it. */
    private static final long INHERIT_MS = 3_000;

    private static final long BEAT_INTERVAL_MS = 5_000;

    /** Calls under way to Nacos servers; beyond it heartbeats are dropped and writes wait. */
    private static final int MAX_IN_FLIGHT = 1_024;

    private final LeaseService leases;
    private final Supplier<Topology> topology;
    private final MemberClient client;
    private final Map<InstanceKey, Retry> retries = new ConcurrentHashMap<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private Map<InstanceKey, Proxied> proxied = Map.of();

    /** What this member's connections held at the last tick, whoever owned it. */
    private Set<InstanceKey> held = Set.of();

    /** A write that the owner has not taken. What is sent is the instance's state at that time. */
    private static final class Retry {
        final long writtenAt;
        volatile long dueAt;

        Retry(long now) {
            this.writtenAt = now;
            this.dueAt = now;
        }
    }

    private record Proxied(InstanceRecord instance, long beatAt) {}

    public OwnerForwarder(LeaseService leases, Supplier<Topology> topology, MemberClient client) {
        this.leases = leases;
        this.topology = topology;
        this.client = client;
    }

    /**
     * Registers an instance.
     *
     * @return the owner's reason if it refuses the instance; nothing was changed then
     * @throws LeaseLimits.ExceededException if the instance is too large or the table is full
     */
    public CompletableFuture<Optional<String>> register(InstanceRecord instance) {
        Optional<Server> owner = topology.get().nacosOwner(instance.key());
        if (owner.isEmpty()) {
            leases.run(table -> table.register(instance));
            retryIfBesideNacos(instance.key());
            return CompletableFuture.completedFuture(Optional.empty());
        }
        InstanceRecord shown =
                leases.call(
                        table -> {
                            table.checkRoom(instance);
                            return table.preview(instance);
                        });
        return sendRegistration(owner.get(), shown)
                .thenApply(
                        response -> {
                            if (response.filter(OwnerForwarder::isRefusal).isPresent()) {
                                return response.map(MemberResponse::text);
                            }
                            leases.run(table -> table.register(instance));
                            retryUnlessTaken(instance.key(), response);
                            return Optional.empty();
                        });
    }

    /** Removes an instance; completes when the owner has answered or failed to. */
    public CompletableFuture<Void> deregister(InstanceKey key) {
        leases.run(table -> table.deregister(key));
        Optional<Server> owner = topology.get().nacosOwner(key);
        if (owner.isEmpty()) {
            retryIfBesideNacos(key);
            return CompletableFuture.completedFuture(null);
        }
        return sendState(owner.get(), key).thenAccept(response -> retryUnlessTaken(key, response));
    }

    /** Takes a heartbeat; the result is false if the client must register again. */
    public CompletableFuture<Boolean> beat(InstanceKey key) {
        Optional<Server> owner = topology.get().nacosOwner(key);
        LeaseTable.Beat beat = leases.call(table -> table.beat(key, owner.isPresent()));
        if (owner.isPresent() && beat == LeaseTable.Beat.UNKNOWN && !owner.get().before13()) {
            // it may have registered at the owner a moment ago
            return send(owner.get(), "PUT", INSTANCE + "/beat?" + identity(key), NO_BODY)
                    .thenApply(
                            response ->
                                    response.filter(said -> said.hasCode(BEAT_TAKEN)).isPresent());
        }
        if (beat == LeaseTable.Beat.RENEWED) {
            owner.ifPresent(server -> sendBeat(server, key));
        }
        return CompletableFuture.completedFuture(beat != LeaseTable.Beat.UNKNOWN);
    }

    /**
     * Whether clients should write at another member for now. A starting member passes writes on
     * late. Beside Nacos servers it takes them all the same, because they send it its share.
     */
    public boolean isStarting() {
        Topology now = topology.get();
        return leases.status() == LeaseService.Status.LOADING
                && !now.speaks(Dialect.HTTP)
                && !now.speaks(Dialect.GRPC);
    }

    /** Has the owner told of an operator's edit, which Nacos keeps in the instance itself. */
    public void edited(InstanceKey key) {
        retryIfBesideNacos(key);
    }

    private void sendBeat(Server owner, InstanceKey key) {
        // Nacos 1.1 takes full heartbeats only
        String full =
                owner.before13()
                        ? leases.call(table -> table.instance(key))
                                .map(instance -> "&beat=" + encode(DatumCodec.beat(instance)))
                                .orElse("")
                        : "";
        send(owner, "PUT", INSTANCE + "/beat?" + identity(key) + full, NO_BODY)
                .thenAccept(
                        response -> {
                            if (response.filter(said -> said.hasCode(UNKNOWN_INSTANCE))
                                    .isPresent()) {
                                retry(key);
                            }
                        });
    }

    /** Even where no Nacos server owns the instance now, one may before the write is exported. */
    private void retryIfBesideNacos(InstanceKey key) {
        Topology now = topology.get();
        if (now.speaks(Dialect.HTTP) || now.speaks(Dialect.GRPC) || now.speaks(Dialect.UNKNOWN)) {
            retry(key);
        }
    }

    private void retryUnlessTaken(InstanceKey key, Optional<MemberResponse> response) {
        if (response.filter(said -> said.status() == 200).isEmpty()) {
            retry(key);
        }
    }

    private void retry(InstanceKey key) {
        retries.put(key, new Retry(leases.nowMs()));
    }

    /** Nacos also answers 400 when it does not take itself for the owner. */
    private static boolean isRefusal(MemberResponse response) {
        return response.status() == 400 && response.text().startsWith("caused: ");
    }

    @Override
    public void tick() {
        Topology now = topology.get();
        long nowMs = leases.nowMs();
        proxyConnections(now, nowMs);
        retries.forEach(
                (key, retry) -> {
                    Optional<Server> owner = now.nacosOwner(key);
                    long keptMs = mayBeOwnedByNacos(now, key) ? GIVE_UP_MS : INHERIT_MS;
                    if (nowMs - retry.writtenAt >= keptMs) {
                        retries.remove(key, retry);
                    } else if (owner.isPresent()
                            && nowMs >= retry.dueAt
                            && inFlight.get() < MAX_IN_FLIGHT / 8) {
                        repeat(owner.get(), key, retry);
                    }
                });
    }

    private static boolean mayBeOwnedByNacos(Topology now, InstanceKey key) {
        return now.nacosOwner(key).isPresent() || now.speaks(Dialect.UNKNOWN);
    }

    private void repeat(Server owner, InstanceKey key, Retry retry) {
        retry.dueAt = Long.MAX_VALUE;
        leases.run(table -> table.unconfirmed(key));
        sendState(owner, key)
                .thenAccept(
                        response -> {
                            if (response.filter(OwnerForwarder::isRefusal).isPresent()) {
                                LOG.warn(
                                        "nacos-refuses instance={} server={} because=\"{}\"",
                                        key,
                                        owner.address(),
                                        response.get().text());
                            } else if (response.filter(said -> said.status() == 200).isEmpty()) {
                                retry.dueAt = leases.nowMs() + RETRY_MS;
                                return;
                            }
                            retries.remove(key, retry);
                        });
    }

    private void proxyConnections(Topology now, long nowMs) {
        if (!now.speaks(Dialect.HTTP)) {
            proxied = Map.of();
            held = Set.of();
            return;
        }
        Map<InstanceKey, Proxied> next = new HashMap<>();
        Set<InstanceKey> nextHeld = new HashSet<>();
        for (InstanceRecord instance : leases.call(table -> connected(table, now.self()))) {
            InstanceKey key = instance.key();
            Optional<Server> owner = now.nacosOwner(key);
            if (!DatumCodec.fits(key)) {
                continue;
            }
            nextHeld.add(key);
            if (owner.isEmpty()) {
                continue;
            }
            Proxied before = proxied.get(key);
            long interval =
                    Math.min(
                            BEAT_INTERVAL_MS,
                            LeaseTimeouts.millis(
                                    instance.metadata(),
                                    LeaseTimeouts.INTERVAL_KEY,
                                    BEAT_INTERVAL_MS));
            if (before == null || !before.instance().equals(instance)) {
                retry(key);
                next.put(key, new Proxied(instance, nowMs + interval));
            } else if (nowMs >= before.beatAt() && inFlight.get() < MAX_IN_FLIGHT / 2) {
                sendBeat(owner.get(), key);
                next.put(key, new Proxied(instance, nowMs + interval));
            } else {
                next.put(key, before);
            }
        }
        for (InstanceKey key : held) {
            if (!nextHeld.contains(key)) {
                retry(key);
            }
        }
        proxied = next;
        held = nextHeld;
    }

    /** The instances that this member's connections hold, as consumers see them. */
    private static List<InstanceRecord> connected(LeaseTable table, String self) {
        return table.clients().stream()
                .filter(holder -> !ClientIds.isBeating(holder))
                .flatMap(holder -> table.heldBy(holder).stream())
                .filter(held -> held.member().equals(self))
                .flatMap(held -> table.instance(held.instance().key()).stream())
                .distinct()
                .toList();
    }

    /** Registers the instance at the owner if it is live, and removes it there if not. */
    private CompletableFuture<Optional<MemberResponse>> sendState(Server owner, InstanceKey key) {
        Optional<InstanceRecord> live =
                leases.call(
                        table ->
                                owner.dialect() == Dialect.HTTP
                                        ? table.instance(key)
                                        // Nacos 2.x is told of connections as such
                                        : table.holders(key).stream()
                                                .filter(held -> ClientIds.isBeating(held.client()))
                                                .map(LeaseTable.Held::instance)
                                                .findFirst());
        return live.isPresent()
                ? sendRegistration(owner, live.get())
                : send(owner, "DELETE", INSTANCE + "?" + identity(key), NO_BODY);
    }

    private CompletableFuture<Optional<MemberResponse>> sendRegistration(
            Server owner, InstanceRecord instance) {
        String form =
                "weight=%s&enabled=%s&healthy=%s&metadata=%s"
                        .formatted(
                                instance.weight(),
                                instance.enabled(),
                                instance.healthy(),
                                encode(DatumCodec.JSON.writeValueAsString(instance.metadata())));
        String path = INSTANCE + "?" + identity(instance.key());
        if (path.length() + form.length() <= MAX_QUERY) {
            return send(owner, "POST", path + "&" + form, NO_BODY);
        }
        // Nacos 1.x ignores the form of a POST, but reads that of a PUT and registers the instance
        return send(
                owner,
                owner.dialect() == Dialect.HTTP ? "PUT" : "POST",
                path,
                form.getBytes(UTF_8));
    }

    /** The owner's answer; empty if there is none. */
    private CompletableFuture<Optional<MemberResponse>> send(
            Server owner, String method, String path, byte[] body) {
        if (inFlight.get() >= MAX_IN_FLIGHT) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<MemberResponse> call =
                client.send(method, owner.address(), path, FORM, body, TIMEOUT);
        inFlight.incrementAndGet();
        return call.handle(
                (response, failure) -> {
                    inFlight.decrementAndGet();
                    return Optional.ofNullable(response);
                });
    }

    private static String identity(InstanceKey key) {
        return "ephemeral=true&namespaceId="
                + encode(key.service().namespace())
                + "&serviceName="
                + encode(key.service().grouped())
                + "&groupName="
                + encode(key.service().group())
                + "&ip="
                + encode(key.ip())
                + "&port="
                + key.port()
                + "&clusterName="
                + encode(key.cluster());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    @Override
    public boolean isFlushed() {
        Topology now = topology.get();
        return retries.keySet().stream().noneMatch(key -> mayBeOwnedByNacos(now, key));
    }
}
