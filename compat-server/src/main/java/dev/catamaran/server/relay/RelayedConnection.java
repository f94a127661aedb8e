package dev.catamaran.server.relay;

import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.rpc.RpcPort;
import dev.catamaran.server.rpc.UnaryCall;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * A client's gRPC config connection and its own connection to a Nacos server. The server keeps the
 * client's listens with that connection, so the two are never reconnected: when one ends the other
 * is closed, and the client connects and listens again.
 */
public final class RelayedConnection {

    private static final Logger LOG = LoggerFactory.getLogger(RelayedConnection.class);
    private static final int MAX_INBOUND_BYTES = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int SETUP_TRIES = 100;
    private static final Executor SETUP_PAUSE =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);
    private static final int UNAVAILABLE = 503;

    private final Upstream server;
    private final StreamObserver<Payload> toClient;
    private final NoticeForwarder notices;
    private final Consumer<RelayedConnection> onClose;
    private final ManagedChannel channel;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private @Nullable StreamObserver<Payload> toServer;
    private boolean closed;

    RelayedConnection(
            Upstream server,
            StreamObserver<Payload> toClient,
            NoticeForwarder notices,
            Consumer<RelayedConnection> onClose) {
        this.server = server;
        this.toClient = toClient;
        this.notices = notices;
        this.onClose = onClose;
        this.channel =
                NettyChannelBuilder.forAddress(
                                server.base().getHost(), server.port() + RpcPort.FOR_CLIENTS)
                        .usePlaintext()
                        .disableRetry()
                        .maxInboundMessageSize(MAX_INBOUND_BYTES)
                        .build();
    }

    Upstream server() {
        return server;
    }

    synchronized void start(Payload setup) {
        if (closed) {
            return;
        }
        toServer =
                ClientCalls.asyncBidiStreamingCall(
                        channel.newCall(RpcPort.STREAM, CallOptions.DEFAULT), new FromServer());
        toServer.onNext(setup);
        // This member announced the negotiation, and servers before 2.3 would not answer it.
        if (Replies.read(setup.json()).path("abilityTable").isObject()) {
            send(Replies.say("SetupAckRequest", Replies.abilities()));
        }
        awaitSetup(SETUP_TRIES);
    }

    /** The server refuses calls until it has read the set-up, which travels on the stream. */
    private void awaitSetup(int tries) {
        UnaryCall.send(channel, Payload.of("HealthCheckRequest", "{}"), TIMEOUT)
                .whenComplete(
                        (response, failure) -> {
                            if (response != null && Replies.isOk(response)) {
                                ready.complete(true);
                            } else if (response != null && tries > 1) {
                                SETUP_PAUSE.execute(() -> awaitSetup(tries - 1));
                            } else {
                                close();
                            }
                        });
    }

    /** Relays a request unchanged, once. */
    public CompletableFuture<Payload> request(Payload request) {
        return ready.thenCompose(
                        isReady ->
                                isReady
                                        ? UnaryCall.send(channel, request, TIMEOUT)
                                                .whenComplete(
                                                        (response, failure) ->
                                                                notifyMembers(request, response))
                                        : CompletableFuture.completedFuture(
                                                Replies.error(
                                                        Replies.UNKNOWN_CONNECTION,
                                                        "the Nacos server "
                                                                + server.address()
                                                                + " did not take the connection")))
                .exceptionally(
                        failure ->
                                Replies.error(
                                        UNAVAILABLE,
                                        "outcome unknown: the Nacos server "
                                                + server.address()
                                                + " did not answer"));
    }

    private void notifyMembers(Payload request, @Nullable Payload response) {
        boolean writes =
                request.type().equals("ConfigPublishRequest")
                        || request.type().equals("ConfigRemoveRequest");
        if (server.member() || !writes || (response != null && !Replies.isOk(response))) {
            return;
        }
        JsonNode write = Replies.read(request.json());
        JsonNode more = write.path("additionMap");
        ChangeNotice.ofWrite(
                        ChangeNotice.text(write, "dataId"),
                        ChangeNotice.text(write, "group"),
                        ChangeNotice.text(write, "tenant"),
                        ChangeNotice.text(write.has("tag") ? write : more, "tag"),
                        !ChangeNotice.text(more, "betaIps").isBlank(),
                        System.currentTimeMillis())
                .forEach(notices::toMembers);
    }

    /** Passes on the client's response to one of the server's requests. */
    public synchronized void respond(Payload response) {
        if (!closed && toServer != null && !response.type().equals("SetupAckResponse")) {
            toServer.onNext(response);
        }
    }

    private synchronized void send(Payload message) {
        try {
            if (!closed) {
                toClient.onNext(message);
            }
        } catch (RuntimeException clientGone) {
            LOG.debug("relay-client-gone", clientGone);
        }
    }

    /** Ends both connections. Requests under way still get their answers. */
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        onClose.accept(this);
        ready.complete(false);
        channel.shutdown();
        CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS).execute(channel::shutdownNow);
        Replies.breakStream(toClient, "the connection to the Nacos server has ended");
    }

    private final class FromServer implements StreamObserver<Payload> {
        @Override
        public void onNext(Payload message) {
            if (!message.type().equals("SetupAckRequest")) {
                send(message);
            }
        }

        @Override
        public void onError(Throwable failure) {
            close();
        }

        @Override
        public void onCompleted() {
            close();
        }
    }
}
