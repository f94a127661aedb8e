package dev.catamaran.server.lease.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;

/** A server process at a seat: it can be killed or stalled, and it notices the others late. */
abstract class SimServer {
    static final JsonMapper JSON = JsonMapper.shared();
    static final String INSTANCE = "/nacos/v1/ns/instance";

    final SimWorld world;
    final String address;
    final Dialect dialect;
    boolean alive = true;
    long stalledUntil;

    /** Until then its HTTP port is closed, although it speaks Distro over gRPC. */
    long startingUntil;

    /** What this server knows of each seat. */
    final Map<String, Topology.Server> known = new TreeMap<>();

    SimServer(SimWorld world, String address, Dialect dialect, int probeMs) {
        this.world = world;
        this.address = address;
        this.dialect = dialect;
        world.servers.put(address, this);
        probe();
        every(probeMs, this::probe);
    }

    /** An HTTP request of a client or, with {@code fromServer}, of another server. */
    record Request(
            String method,
            String path,
            Map<String, String> params,
            byte[] body,
            boolean fromServer) {
        static Request parse(String method, String pathAndQuery, byte[] body) {
            String[] parts = pathAndQuery.split("\\?", 2);
            // Nacos 1.x does not read the form of a POST
            String form = parts.length > 1 ? parts[1] : "";
            Map<String, String> params = new HashMap<>();
            for (String pair : form.split("&", -1)) {
                int at = pair.indexOf('=');
                if (at > 0) {
                    params.put(
                            pair.substring(0, at),
                            URLDecoder.decode(pair.substring(at + 1), UTF_8));
                }
            }
            return new Request(method, parts[0], params, body, true);
        }

        static Request about(String method, String path, InstanceKey key) {
            return new Request(
                    method,
                    path,
                    Map.of("serviceName", key.service().grouped(), "ip", key.ip()),
                    new byte[0],
                    false);
        }

        Request forwarded() {
            return new Request(method, path, params, body, true);
        }

        InstanceRecord instance() {
            InstanceKey key =
                    new InstanceKey(
                            ServiceKey.parse(params.get("serviceName")), params.get("ip"), 80, "");
            return record(
                    key,
                    !"false".equals(params.get("enabled")),
                    !"false".equals(params.get("healthy")));
        }
    }

    static InstanceRecord record(InstanceKey key, boolean enabled, boolean healthy) {
        return new InstanceRecord(
                key, 1, enabled, healthy, true, new TreeMap<>(), "", LegacyExtras.NONE);
    }

    abstract CompletableFuture<MemberResponse> http(Request request);

    /** What consumers of this server see; empty while it refuses to answer. */
    abstract Optional<List<InstanceRecord>> list(ServiceKey service);

    /** Answers a Distro request over gRPC. */
    Payload rpc(SimServer from, byte[] json) {
        return Replies.noHandler("DistroDataRequest");
    }

    boolean takesConnections() {
        return false;
    }

    void connect(String connection) {}

    void publish(String connection, InstanceRecord instance) {}

    void withdraw(String connection, InstanceKey key) {}

    void disconnect(String connection) {}

    /** The transport from another server has closed. */
    void serverGone(SimServer other) {}

    void kill() {
        alive = false;
        world.servers.values().forEach(other -> other.later(10, () -> other.serverGone(this)));
    }

    boolean isStalled() {
        return world.now < stalledUntil;
    }

    final void later(long ms, Runnable action) {
        world.after(
                ms,
                () -> {
                    if (alive && isStalled()) {
                        later(stalledUntil - world.now, action);
                    } else if (alive) {
                        action.run();
                    }
                });
    }

    final void every(long ms, Runnable action) {
        later(world.between(0, (int) ms), () -> repeat(ms, action));
    }

    final void repeat(long ms, Runnable action) {
        action.run();
        later(ms, () -> repeat(ms, action));
    }

    private void probe() {
        for (String seat : SimWorld.SEATS) {
            SimServer other = world.servers.get(seat);
            boolean running =
                    other != null
                            && other.alive
                            && (seat.equals(address) || world.now >= other.startingUntil);
            boolean silent =
                    other != null && running && (other.isStalled() || world.isCut(address, seat));
            Dialect said = other == null ? Dialect.UNKNOWN : other.dialect;
            known.put(
                    seat, new Topology.Server(seat, said, running && !silent, silent, true, false));
        }
    }

    List<String> others() {
        return SimWorld.SEATS.stream().filter(seat -> !seat.equals(address)).toList();
    }

    /** The owner of a tag by this server's own list. */
    String owner(String tag) {
        List<String> present =
                known.values().stream()
                        .filter(Topology.Server::present)
                        .map(Topology.Server::address)
                        .toList();
        return present.get(Math.abs(tag.hashCode() % Integer.MAX_VALUE) % present.size());
    }

    CompletableFuture<MemberResponse> send(String to, Request request) {
        return world.call(this, to, 2_000, target -> target.http(request));
    }

    static CompletableFuture<MemberResponse> answer(int status, String text) {
        return CompletableFuture.completedFuture(new MemberResponse(status, text.getBytes(UTF_8)));
    }

    static CompletableFuture<MemberResponse> beatAnswer(boolean known) {
        return answer(200, known ? "{\"code\":10200}" : "{\"code\":20404}");
    }
}
