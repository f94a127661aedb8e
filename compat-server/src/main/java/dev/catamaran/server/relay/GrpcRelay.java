package dev.catamaran.server.relay;

import dev.catamaran.server.rpc.Payload;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The gRPC config connections that this member relays. */
public final class GrpcRelay implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 20_000;

    private final Supplier<Routing> routing;
    private final NoticeForwarder notices;
    private final Map<String, RelayedConnection> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public GrpcRelay(Supplier<Routing> routing, NoticeForwarder notices) {
        this.routing = routing;
        this.notices = notices;
    }

    /**
     * Relays a connection from now on.
     *
     * @param setup the client's {@code ConnectionSetupRequest}
     * @param out the stream to the client
     * @return why it cannot; empty if it does
     */
    public Optional<String> open(String id, Payload setup, StreamObserver<Payload> out) {
        Routing now = routing.get();
        if (closed || connections.size() >= MAX_CONNECTIONS) {
            return Optional.of(
                    closed
                            ? "this member is stopping"
                            : "this member relays " + MAX_CONNECTIONS + " connections");
        }
        if (now.forGrpc().isEmpty()) {
            return Optional.of(now.whyNone());
        }
        RelayedConnection connection =
                new RelayedConnection(
                        now.forGrpc().get(0), out, notices, ended -> connections.remove(id, ended));
        Optional.ofNullable(connections.put(id, connection)).ifPresent(RelayedConnection::close);
        // in the context of the caller's request, the stream would be cancelled when that ends
        io.grpc.Context.ROOT.run(() -> connection.start(setup));
        // the routing may have changed before the connection was listed
        follow(routing.get(), connection);
        return Optional.empty();
    }

    public Optional<RelayedConnection> find(String id) {
        return Optional.ofNullable(connections.get(id));
    }

    /** Has the clients connect again whose server no longer takes writes. */
    public void follow(Routing now) {
        connections.values().forEach(connection -> follow(now, connection));
    }

    private static void follow(Routing now, RelayedConnection connection) {
        if (now.forGrpc().stream()
                .noneMatch(server -> server.address().equals(connection.server().address()))) {
            connection.close();
        }
    }

    public int size() {
        return connections.size();
    }

    /** Sends every client to another server. */
    @Override
    public void close() {
        closed = true;
        connections.values().forEach(RelayedConnection::close);
    }
}
