package dev.catamaran.server.grpc;

import static dev.catamaran.server.rpc.Replies.error;
import static dev.catamaran.server.rpc.Replies.ok;
import static dev.catamaran.server.rpc.Replies.say;

import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.relay.GrpcRelay;
import dev.catamaran.server.relay.RelayedConnection;
import dev.catamaran.server.rpc.Desk;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.transition.Caller;
import dev.catamaran.server.write.ReadView;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** The gRPC port of clients: sets up their connections, and routes their requests by type. */
public final class ClientRequestHandler implements Desk {
    private static final int MAX_KEPT_SETUP_BYTES = 4_096;

    /**
     * The code of a failed health check. The Go and Python SDKs take any 3xx for a healthy
     * connection, and Python 2.x ignores a broken stream, so they would never connect again.
     */
    private static final int UNHEALTHY = 503;

    private final NamingService naming;
    private final ClientConnections connections;
    private final Supplier<Optional<String>> outOfService;
    private final Map<String, Handler> handlers;
    private final RequestGuard guard;
    private final GrpcRelay relay;

    /**
     * The set-ups that name no module. The first configuration request has such a connection
     * relayed.
     */
    private final Map<String, Setup> unlabelled = new ConcurrentHashMap<>();

    private record Setup(Payload request, StreamObserver<Payload> out) {}

    /** Answers one type of request on a connection that is set up. */
    @FunctionalInterface
    private interface Handler {
        CompletableFuture<Payload> handle(JsonNode request, ClientConnection from);
    }

    /**
     * A handler.
     *
     * @param outOfService why this member serves no clients; empty while it does
     */
    public ClientRequestHandler(
            NamingService naming,
            ClientConnections connections,
            Supplier<Optional<String>> outOfService,
            Authenticator authenticator,
            GrpcRelay relay) {
        this.relay = relay;
        this.naming = naming;
        this.connections = connections;
        this.outOfService = outOfService;
        InstanceRequests instances = new InstanceRequests(naming);
        ServiceRequests services = new ServiceRequests(naming.view());
        this.handlers =
                Map.of(
                        "HealthCheckRequest",
                                (request, from) -> done(say("HealthCheckResponse", ok(request))),
                        "InstanceRequest", (request, from) -> instances.single(request, from, true),
                        "PersistentInstanceRequest",
                                (request, from) -> instances.single(request, from, false),
                        "BatchInstanceRequest",
                                (request, from) -> done(instances.batch(request, from)),
                        "ServiceQueryRequest", (request, from) -> done(services.query(request)),
                        "ServiceListRequest", (request, from) -> done(services.list(request)),
                        "SubscribeServiceRequest",
                                (request, from) -> done(services.subscribe(request, from)));
        this.guard = new RequestGuard(authenticator, handlers.keySet());
    }

    @Override
    public String callers() {
        return "clients";
    }

    @Override
    public String otherwise() {
        return "clients of 2.x cannot use this member";
    }

    @Override
    public CompletableFuture<Payload> answer(Payload asked, Caller from) {
        Setup setup =
                asked.type().startsWith("Config") ? unlabelled.remove(from.connection()) : null;
        if (setup != null) {
            connections.closed(from.connection());
            relay(setup.request(), from, setup.out());
        }
        Optional<RelayedConnection> relayed = relay.find(from.connection());
        if (relayed.isPresent()) {
            return relayed.get().request(asked);
        }
        Optional<ClientConnection> connection = connections.heardFrom(from.connection());
        if (connection.isEmpty() && asked.type().equals("ConfigBatchListenRequest")) {
            // Python answers each error reply with several reconnects, each of which listens again,
            // until one cancels its listening task for good. After a failed call it just waits.
            return CompletableFuture.failedFuture(
                    Status.UNAVAILABLE
                            .withDescription("the connection is not set up")
                            .asException());
        }
        try {
            Optional<String> because = outOfService.get();
            if (asked.type().equals("HealthCheckRequest")
                    && (because.isPresent() || connection.isEmpty())) {
                return done(error(UNHEALTHY, because.orElse("the connection is not set up")));
            }
            if (because.isPresent()) {
                throw BadRequest.notNow(because.get());
            }
            boolean large = asked.json().length > RpcPort.LARGE_BYTES;
            if (asked.type().equals("ServerCheckRequest")) {
                return done(serverCheck(Replies.read(large ? new byte[0] : asked.json()), from));
            }
            if (connection.isEmpty()) {
                return done(error(Replies.UNKNOWN_CONNECTION, "the connection is not set up"));
            }
            Handler handler = handlers.get(asked.type());
            if (handler == null) {
                return done(Replies.noHandler(asked.type()));
            }
            // a large request is parsed only after its login is checked
            Optional<Payload> refusal = large ? guard.loginRefusal(asked) : Optional.empty();
            return refusal.isPresent()
                    ? done(refusal.get())
                    : handle(asked, handler, connection.get());
        } catch (ReadView.NotLoaded early) {
            return done(error(Replies.NOT_SERVING, "not now: " + early.getMessage()));
        } catch (BadRequest refusal) {
            return done(
                    error(
                            refusal.status() == 503 ? Replies.NOT_SERVING : refusal.status(),
                            refusal.text()));
        }
    }

    private CompletableFuture<Payload> handle(
            Payload asked, Handler handler, ClientConnection from) {
        Optional<JsonNode> request =
                asked.type().equals("BatchInstanceRequest")
                        ? Replies.readBatch(asked.json())
                        : Replies.readRequest(asked.json());
        if (request.isEmpty()) {
            throw BadRequest.illegal(
                    "the request has too many values or is nested too deeply; send fewer instances"
                            + " or less metadata");
        }
        Optional<Payload> refusal = guard.refusal(asked, request.get());
        return refusal.isPresent() ? done(refusal.get()) : handler.handle(request.get(), from);
    }

    private Payload serverCheck(JsonNode request, Caller from) {
        naming.requireLoaded();
        Optional<String> refusal = connections.refusal();
        if (refusal.isPresent()) {
            throw BadRequest.notNow(refusal.get());
        }
        return say(
                "ServerCheckResponse",
                ok(request)
                        .put("connectionId", from.connection())
                        .put("supportAbilityNegotiation", true));
    }

    @Override
    public void heard(Payload message, Caller from, StreamObserver<Payload> out) {
        Optional<RelayedConnection> relayed = relay.find(from.connection());
        if (relayed.isPresent()) {
            relayed.get().respond(message);
        } else if (message.type().equals("ConnectionSetupRequest")) {
            JsonNode said = Replies.read(message.json());
            String module =
                    said.at("/labels/module").isString()
                            ? said.at("/labels/module").asString()
                            : "";
            if (module.equals("config")) {
                relay(message, from, out);
                return;
            }
            if (module.isEmpty() && message.json().length <= MAX_KEPT_SETUP_BYTES) {
                unlabelled.put(from.connection(), new Setup(message, out));
            }
            setUp(said, from, out);
        } else {
            // everything else on the stream is a response
            connections
                    .heardFrom(from.connection())
                    .ifPresent(
                            connection ->
                                    connection.acknowledged(
                                            Replies.read(message.json())
                                                    .path("requestId")
                                                    .asString("")));
        }
    }

    /**
     * Without an upstream the connection is not set up, so its requests get 301 and the client
     * tries another server. Clients from 2.3 on log the error, and stop waiting for the abilities
     * on it.
     */
    private void relay(Payload setup, Caller from, StreamObserver<Payload> out) {
        relay.open(from.connection(), setup, out)
                .ifPresent(
                        refusal -> {
                            out.onNext(error(Replies.UNKNOWN_CONNECTION, "not now: " + refusal));
                            sendAway(out);
                        });
    }

    /**
     * Refuses a set-up. Not every SDK obeys a reset, so the stream is broken too, but a little
     * later: a client that is still connecting would ignore that.
     */
    private static void sendAway(StreamObserver<Payload> out) {
        out.onNext(
                say(
                        "ConnectResetRequest",
                        Forms.JSON.createObjectNode().put("module", "internal")));
        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS)
                .execute(() -> Replies.breakStream(out, "connect to another server"));
    }

    /** Clients from 2.3 on wait for the server's abilities, and connect again if none come. */
    private void setUp(JsonNode setup, Caller from, StreamObserver<Payload> out) {
        Subscriber client =
                new Subscriber(
                        from.source(),
                        0,
                        setup.path("clientVersion").asString(""),
                        setup.path("labels").path("AppName").asString("unknown"));
        Optional<ClientConnection> connection = connections.open(from.connection(), client, out);
        if (connection.isEmpty()) {
            sendAway(out);
        } else if (setup.path("abilityTable").isObject()) {
            connection.get().send("SetupAckRequest", Replies.abilities());
        }
    }

    @Override
    public void gone(Caller from) {
        unlabelled.remove(from.connection());
        relay.find(from.connection()).ifPresent(RelayedConnection::close);
        connections.closed(from.connection());
    }

    private static CompletableFuture<Payload> done(Payload answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
