package dev.catamaran.tool.explain.vitals;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.explain.vitals.Vitals.Door;
import dev.catamaran.tool.explain.vitals.Vitals.Paused;
import dev.catamaran.tool.explain.vitals.Vitals.Port;
import dev.catamaran.tool.explain.vitals.Vitals.Role;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.live.nacos.HttpLook;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.live.nacos.Transport;
import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Looks at running real servers from outside, without changing them. */
public final class VitalsReader implements AutoCloseable {

    private static final int DEFAULT_PORT = 8848;
    private static final int RAFT_OFFSET = -1_000;
    private static final int CLIENTS_OFFSET = 1_000;
    private static final int MEMBERS_OFFSET = 1_001;

    private static final int CONNECT_MS = 2_000;

    private final HttpLook http;
    private final GrpcCall grpc = new GrpcCall();

    public VitalsReader(ClusterAccess access) {
        this.http = new HttpLook(access);
    }

    /**
     * Looks at one server.
     *
     * @param base {@code http://ip:port} of a real server that answers
     * @param version what it says it is
     * @param roles the ports that must be open at this address, if its version has them
     */
    public Vitals look(URI base, Optional<MemberVersion> version, Set<Role> roles) {
        boolean mayMix = version.map(Trait.READS_1X_STORE::test).orElse(true);
        MixedServices mixed = mayMix ? MixedServices.of(http.at(base)) : MixedServices.NONE;
        return new Vitals(
                base.getAuthority(),
                ahead(base),
                version.map(known -> ports(base, known, roles)).orElse(List.of()),
                notReady(base, kind(version)),
                mixed.found(),
                mixed.unread(),
                door(base),
                paused(base, kind(version)));
    }

    /** Looks at the clock and the ports of a member of ours, which tells all the rest itself. */
    public Vitals lookAtOurs(URI base, Set<Role> roles) {
        List<Port> ports = new ArrayList<>();
        if (roles.contains(Role.RAFT)) {
            int raft = port(base) + RAFT_OFFSET;
            // it may want a certificate there
            ports.add(new Port(raft, Role.RAFT, connects(host(base), raft)));
        }
        ports.addAll(grpcPorts(base, roles));
        return new Vitals(
                base.getAuthority(),
                ahead(base),
                ports,
                Optional.empty(),
                List.of(),
                0,
                Door.UNKNOWN,
                Paused.NOT_SEEN);
    }

    /** The port to which clients of 2.x connect when they are given this address. */
    public Port clientPort(URI base) {
        int clients = port(base) + CLIENTS_OFFSET;
        return new Port(clients, Role.CLIENTS, grpc.checkServer(host(base), clients));
    }

    /** The header tells whole seconds: on average half a second is missing. */
    private Optional<Duration> ahead(URI base) {
        try {
            Instant before = Instant.now();
            Optional<Instant> clock = new ServerApi(http.at(base)).clock();
            Duration way = Duration.between(before, Instant.now());
            return clock.map(
                    at -> Duration.between(before.plus(way.dividedBy(2)), at).plusMillis(500));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private List<Port> ports(URI base, MemberVersion version, Set<Role> roles) {
        List<Port> ports = new ArrayList<>();
        if (roles.contains(Role.RAFT) && Trait.KEEPS_RECORDS_IN_JRAFT.test(version)) {
            int raft = port(base) + RAFT_OFFSET;
            ports.add(new Port(raft, Role.RAFT, grpc.checkGrpc(host(base), raft)));
        }
        if (Trait.SERVES_GRPC.test(version)) {
            ports.addAll(grpcPorts(base, roles));
        }
        return ports;
    }

    private List<Port> grpcPorts(URI base, Set<Role> roles) {
        List<Port> ports = new ArrayList<>(List.of(clientPort(base)));
        if (roles.contains(Role.MEMBERS)) {
            int members = port(base) + MEMBERS_OFFSET;
            ports.add(new Port(members, Role.MEMBERS, grpc.checkServer(host(base), members)));
        }
        return ports;
    }

    /** {@link URI} finds neither host nor port where the name has an underscore. */
    private static String host(URI base) {
        return base.getAuthority().replaceFirst(":\\d+$", "");
    }

    private static int port(URI base) {
        String port = base.getAuthority().substring(host(base).length());
        return port.isEmpty() ? DEFAULT_PORT : Integer.parseInt(port.substring(1));
    }

    private static Optional<String> connects(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_MS);
            return Optional.empty();
        } catch (IOException shut) {
            return Optional.of(String.valueOf(shut.getMessage()));
        }
    }

    /** Which routes a server of this release has. */
    public static ServerKind kind(Optional<MemberVersion> version) {
        boolean v3 = version.filter(Trait.NACOS_3).isPresent();
        return v3 ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1;
    }

    private Paused paused(URI base, ServerKind kind) {
        try {
            Map<String, String> switches = new ServerApi(http.at(base), kind).switches();
            return new Paused(
                    lock(base, kind),
                    "false".equals(switches.get("healthCheckEnabled")),
                    "false".equals(switches.get("pushEnabled")));
        } catch (IOException unreadable) {
            // another finding says that the server is silent or wants credentials
            return Paused.NOT_SEEN;
        }
    }

    private Optional<String> lock(URI base, ServerKind kind) {
        ServiceKey lock =
                ServiceKey.of(ServiceKey.DEFAULT_NAMESPACE, UpgradeLock.GROUP, UpgradeLock.SERVICE);
        try {
            return new Instances(http.at(base), kind)
                    .list(lock).stream()
                            .flatMap(one -> Stream.ofNullable(one.metadata().get(UpgradeLock.KEY)))
                            .map(value -> UpgradeLock.parse(value).holder())
                            .findFirst();
        } catch (IOException notReady) {
            return Optional.empty();
        }
    }

    private Optional<String> notReady(URI base, ServerKind kind) {
        try {
            return new ServerApi(http.at(base), kind).whyNotReady();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /**
     * How much each server holds, if they do not hold equally much: a change that is under way
     * looks so as well, so they are asked twice.
     *
     * @param pause between the two; five times that where only instances differ
     * @return empty when nothing speaks against them
     */
    public Optional<Counts> differing(Map<URI, ServerKind> servers, Duration pause) {
        Counts first = Counts.of(http, servers);
        if (!first.differ()) {
            return Optional.empty();
        }
        // servers of 2.x count their instances every 15 s
        LockSupport.parkNanos(pause.multipliedBy(first.onlyInstances() ? 5 : 1).toNanos());
        return Optional.of(first).filter(Counts.of(http, servers)::equals);
    }

    /**
     * What members of ours say in one field of their status, by address; those are left out that
     * say nothing there.
     */
    public SortedMap<String, String> told(List<URI> ours, String field) {
        SortedMap<String, String> told = new TreeMap<>();
        for (URI member : ours) {
            String text = status(http, member).path(field).asString("");
            if (!text.isEmpty()) {
                told.put(member.getAuthority(), text);
            }
        }
        return told;
    }

    /**
     * Shares of the TCP segments that machines of members of ours send again, by address.
     *
     * @param pause how long they are watched
     */
    public SortedMap<String, Double> repeated(List<URI> ours, Duration pause) {
        return LostPackets.of(http, ours, pause);
    }

    /** Clients of these Nacos servers and Catamaran members, by name and version. */
    public SortedMap<String, Integer> clients(Map<URI, ServerKind> servers, List<URI> members) {
        return ClientInventory.of(http, servers, members);
    }

    /** The addresses from which gRPC clients are connected; empty unless every server tells. */
    public Optional<Set<String>> clientAddresses(Map<URI, ServerKind> servers) {
        return ClientInventory.addresses(http, servers);
    }

    /** Whether the server lets this caller read its services. */
    public boolean admits(URI base) {
        try {
            return http.at(base).send(Catalog.cheapRead()).isOk();
        } catch (IOException silent) {
            return false;
        }
    }

    private Door door(URI base) {
        try {
            Transport server = http.anonymous(base);
            ServerReply plain = server.send(Catalog.cheapRead());
            if (!plain.isForbidden()) {
                return plain.isOk() ? Door.OPEN : Door.UNKNOWN;
            }
            if (server.send(Catalog.cheapRead().header("serverIdentity", "security")).isOk()) {
                return Door.DEFAULT_IDENTITY;
            }
            return server.send(Catalog.cheapRead().header("User-Agent", "Nacos-Server")).isOk()
                    ? Door.USER_AGENT
                    : Door.CLOSED;
        } catch (IOException silent) {
            return Door.UNKNOWN;
        }
    }

    /** A member's status; missing if it does not answer, which another finding names. */
    static JsonNode status(HttpLook http, URI member) {
        try {
            return http.at(member).send(ServerCall.atRoot("/catamaran/v1/status")).jsonIfOk();
        } catch (IOException silent) {
            return MissingNode.getInstance();
        }
    }

    @Override
    public void close() {
        grpc.close();
        http.close();
    }
}
