package dev.catamaran.server.client;

import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.time.Steady;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC clients that are connected to this member. It closes those whose host has died. */
public final class ClientConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);

    /** More clients than this are sent to other members. */
    private static final int MAX_CONNECTIONS = 20_000;

    /** A live client sends a health check after five idle seconds. */
    private static final int DETECT_AFTER_SECONDS = 19;

    private static final int CLOSE_AFTER_SECONDS = 24;

    /** The Go, Python and Rust SDKs ignore a reset, and move only when their stream breaks. */
    private static final int OBEY_RESET_SECONDS = 5;

    /**
     * The Python SDK notices a closed connection within 10 s. From 2.0.10 on, which its version
     * text does not show, it then registers again only at a tick of 30 s.
     */
    private static final long PYTHON_RECONNECT_MS = 45_000;

    private final LeaseService leases;
    private final PushService push;
    private final Map<String, ClientConnection> connections = new ConcurrentHashMap<>();
    private volatile boolean draining;

    public ClientConnections(LeaseService leases, PushService push) {
        this.leases = leases;
        this.push = push;
    }

    /** Looks for idle connections from now on; {@code timer} is the caller's. */
    public void start(ScheduledExecutorService timer) {
        timer.scheduleWithFixedDelay(
                Steady.work("idle-clients", this::everySecond), 1, 1, TimeUnit.SECONDS);
    }

    /** Why no further client may connect; empty while they may. */
    public Optional<String> refusal() {
        if (draining) {
            return Optional.of("this member is stopping; connect to another");
        }
        return connections.size() >= MAX_CONNECTIONS
                ? Optional.of(
                        "this member has " + MAX_CONNECTIONS + " connections; connect to another")
                : Optional.empty();
    }

    /** Registers a connection that has been set up; empty if no further client may connect. */
    public Optional<ClientConnection> open(
            String id, Subscriber client, StreamObserver<Payload> out) {
        if (refusal().isPresent()) {
            return Optional.empty();
        }
        leases.run(table -> table.connected(id));
        ClientConnection connection = new ClientConnection(id, client, out, push);
        Optional.ofNullable(connections.put(id, connection)).ifPresent(ClientConnection::close);
        return Optional.of(connection);
    }

    /** The connection over which a message has come. */
    public Optional<ClientConnection> heardFrom(String id) {
        Optional<ClientConnection> connection = Optional.ofNullable(connections.get(id));
        connection.ifPresent(ClientConnection::active);
        return connection;
    }

    /** Ends a connection's subscriptions now, and its instances after their grace period. */
    public void closed(String id) {
        ClientConnection connection = connections.remove(id);
        if (connection != null) {
            connection.close();
            long linger = lingerMs(connection);
            leases.run(table -> table.disconnected(id, linger));
        }
    }

    private static long lingerMs(ClientConnection connection) {
        if (!connection.wasReset()) {
            return LeaseTable.LINGER_MS;
        }
        return connection.client().agent().startsWith("Nacos-Python-Client")
                ? PYTHON_RECONNECT_MS
                : LeaseTable.RECONNECT_MS;
    }

    void everySecond() {
        for (ClientConnection connection : connections.values()) {
            int idle = connection.idleOneMoreSecond();
            if (connection.resetOneMoreSecond() >= OBEY_RESET_SECONDS) {
                closed(connection.id());
                connection.hangUp();
            } else if (idle == DETECT_AFTER_SECONDS) {
                connection.send(
                        "ClientDetectionRequest",
                        Forms.JSON.createObjectNode().put("module", "internal"));
            } else if (idle >= CLOSE_AFTER_SECONDS) {
                LOG.info("client-silent connection={} for={}s; closed", connection.id(), idle);
                closed(connection.id());
                connection.hangUp();
            }
        }
    }

    void refuseNew() {
        draining = true;
    }

    public List<ClientConnection> all() {
        return List.copyOf(connections.values());
    }

    public int size() {
        return connections.size();
    }
}
