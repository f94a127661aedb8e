package dev.catamaran.server.rpc;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.limit.GrpcCall;
import dev.catamaran.server.limit.GrpcGuard;
import dev.catamaran.server.rpc.Desk.Caller;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port as 2.x has two: single calls, and one stream for each connection (spec: jraft-groups 7.1,
 * 7.2). A member that cannot have it goes without.
 */
public final class RpcPort implements AutoCloseable {

    /** Distance from the HTTP port to the one of clients. */
    public static final int FOR_CLIENTS = 1000;

    /** Distance from the HTTP port to the one of servers. */
    public static final int FOR_SERVERS = 1001;

    /** The method of single calls. */
    public static final MethodDescriptor<Payload, Payload> REQUEST =
            method("Request/request", MethodType.UNARY);

    /** The method of a connection's stream. */
    public static final MethodDescriptor<Payload, Payload> STREAM =
            method("BiRequestStream/requestBiStream", MethodType.BIDI_STREAMING);

    private static final Logger LOG = LoggerFactory.getLogger(RpcPort.class);

    /** As on real servers: changes of ephemeral instances are read to be passed over. */
    private static final int MAX_INBOUND_BYTES = 10 * 1024 * 1024;

    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final int MAX_CALLS = 256;

    /** After so long without a word a connection is asked whether it lives. */
    private static final long KEEPALIVE_SECONDS = 60;

    private static final Attributes.Key<Caller> CALLER = Attributes.Key.create("caller");
    private static final Context.Key<Caller> CALLING = Context.key("caller");

    /** A longer request is handled in turn with other long ones, because its JSON tree is large. */
    public static final int LARGE_BYTES = 32 << 10;

    /** The answer to a write is shorter, and is sent in any case: the write has happened. */
    private static final int SHORT_BYTES = 1_000;

    /** How much of a call may arrive before it is read, and so counted. */
    private static final int WINDOW_BYTES = 256 << 10;

    /** Cancelled calls in ten seconds; more end the connection. */
    private static final int MAX_RESETS = 5_000;

    /** Is told of each single call once its reply has been handed to the transport. */
    public interface CallListener {
        void answered(Payload request, Payload reply, long nanos);
    }

    private final Desk desk;
    private final CallListener listener;
    private final CallerLimits limits;
    private final ExecutorService workers = threads(64, "rpc");
    private final ExecutorService largeRequests = threads(1, "rpc-large");
    private @Nullable Server server;

    /** A port; closed until {@link #open}. */
    public RpcPort(Desk desk) {
        this(desk, (request, reply, nanos) -> {});
    }

    public RpcPort(Desk desk, CallListener listener) {
        this(desk, listener, CallerLimits.OF_THIS_PROCESS);
    }

    RpcPort(Desk desk, CallListener listener, CallerLimits limits) {
        this.listener = listener;
        this.desk = requireNonNull(desk, "desk is null");
        this.limits = limits;
    }

    /** Its threads end when they are idle, so it needs no shutdown. */
    private static ExecutorService threads(int count, String name) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        count,
                        count,
                        30,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Listens from now on, if it can; says so if it cannot.
     *
     * @param self address of this member, {@code host:port}
     * @param distance from that port to this one
     */
    public synchronized void open(String self, int distance) {
        int colon = self.lastIndexOf(':');
        int port = Integer.parseInt(self.substring(colon + 1)) + distance;
        GrpcGuard guard =
                distance == FOR_CLIENTS ? GrpcGuard.forClients(limits) : GrpcGuard.forPeers(limits);
        try {
            server =
                    guard.server(new InetSocketAddress(self.substring(0, colon), port))
                            .executor(workers)
                            .flowControlWindow(WINDOW_BYTES)
                            .maxRstFramesPerWindow(MAX_RESETS, 10)
                            .maxInboundMessageSize(MAX_INBOUND_BYTES)
                            .maxInboundMetadataSize(MAX_HEADER_BYTES)
                            .maxConcurrentCallsPerConnection(MAX_CALLS)
                            .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                            .permitKeepAliveWithoutCalls(true)
                            .addTransportFilter(new Names())
                            .intercept(new Door())
                            .addService(unary())
                            .addService(stream())
                            .build()
                            .start();
            LOG.info("rpc-port={} open for={}", port, desk.callers());
        } catch (IOException taken) {
            LOG.warn(
                    "rpc-port={} not-open for={} because=\"{}\"; {}",
                    port,
                    desk.callers(),
                    taken.getMessage(),
                    desk.otherwise());
        }
    }

    private ServerServiceDefinition unary() {

        return ServerServiceDefinition.builder("Request")
                .addMethod(REQUEST, ServerCalls.asyncUnaryCall(this::answer))
                .build();
    }

    private void answer(Payload asked, StreamObserver<Payload> out) {
        // without it, an answer to somebody who has stopped waiting is an error here
        ((ServerCallStreamObserver<Payload>) out).setOnCancelHandler(() -> {});
        long begun = System.nanoTime();
        GrpcCall call = GrpcCall.current();
        Caller caller = CALLING.get();
        call.hold();
        CompletableFuture<Payload> answer =
                asked.json().length <= LARGE_BYTES
                        ? ask(asked, caller)
                        : CompletableFuture.supplyAsync(() -> ask(asked, caller), largeRequests)
                                .thenCompose(said -> said);
        answer.whenComplete(
                (said, failure) -> {
                    call.release();
                    if (failure instanceof StatusException refusal) {
                        out.onError(refusal);
                        return;
                    }
                    if (said == null) {
                        LOG.error("rpc-failed type={}", asked.type(), failure);
                    }
                    Payload reply =
                            said == null
                                    ? Replies.error(Replies.FAILED, "failed: " + failure)
                                    : counted(said, call);
                    out.onNext(reply);
                    out.onCompleted();
                    listener.answered(asked, reply, System.nanoTime() - begun);
                });
    }

    /** A reply stays in memory until its caller reads it; without room, a refusal replaces it. */
    private static Payload counted(Payload reply, GrpcCall call) {
        return call.tryTake(reply.json().length) || reply.json().length < SHORT_BYTES
                ? reply
                : Replies.error(
                        Replies.FAILED,
                        "not now: unread answers fill their share of this member's heap; try"
                                + " again");
    }

    /** What the desk throws is told the caller like a failure that it returns. */
    private CompletableFuture<Payload> ask(Payload asked, Caller caller) {
        try {
            return desk.answer(asked, caller);
        } catch (RuntimeException broken) {
            return CompletableFuture.failedFuture(broken);
        }
    }

    private ServerServiceDefinition stream() {

        return ServerServiceDefinition.builder("BiRequestStream")
                .addMethod(
                        STREAM,
                        ServerCalls.asyncBidiStreamingCall(out -> new Heard(out, CALLING.get())))
                .build();
    }

    private static MethodDescriptor<Payload, Payload> method(String name, MethodType type) {
        return MethodDescriptor.<Payload, Payload>newBuilder()
                .setType(type)
                .setFullMethodName(name)
                .setRequestMarshaller(Payload.FORM)
                .setResponseMarshaller(Payload.FORM)
                .build();
    }

    /** Hears a stream to its end. */
    private final class Heard implements StreamObserver<Payload> {

        private final StreamObserver<Payload> out;
        private final Caller caller;
        private final GrpcCall call = GrpcCall.current();

        private Heard(StreamObserver<Payload> out, Caller caller) {
            this.out = out;
            this.caller = caller;
        }

        @Override
        public void onNext(Payload message) {
            // Streams carry set-ups and short responses. A set-up is answered, so it needs a
            // reader.
            boolean unread =
                    message.type().equals("ConnectionSetupRequest")
                            && !((ServerCallStreamObserver<Payload>) out).isReady();
            if (message.json().length <= LARGE_BYTES && !unread) {
                desk.heard(message, caller, out);
            }
            call.messageHandled();
        }

        @Override
        public void onError(Throwable broken) {
            desk.gone(caller);
        }

        @Override
        public void onCompleted() {
            desk.gone(caller);
            try {
                out.onCompleted();
            } catch (IllegalStateException endedHere) {
                LOG.debug("stream-ended-already connection={}", caller.connection());
            }
        }
    }

    /** Gives each connection a name in the form of real servers, and tells when it has ended. */
    private final class Names extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes attributes) {
            Optional<InetSocketAddress> from =
                    attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                                    instanceof InetSocketAddress address
                            ? Optional.of(address)
                            : Optional.empty();
            String ip = from.map(address -> address.getAddress().getHostAddress()).orElse("");
            int port = from.map(InetSocketAddress::getPort).orElse(0);
            String name = System.currentTimeMillis() + "_" + ip + "_" + port;
            return attributes.toBuilder().set(CALLER, new Caller(name, ip)).build();
        }

        @Override
        public void transportTerminated(Attributes attributes) {
            Caller caller = attributes.get(CALLER);
            if (caller != null) {
                desk.gone(caller);
            }
        }
    }

    /** Refuses whoever may not call. */
    private final class Door implements ServerInterceptor {
        @Override
        public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                ServerCall<ReqT, RespT> call,
                Metadata headers,
                ServerCallHandler<ReqT, RespT> next) {
            Caller caller =
                    requireNonNull(call.getAttributes().get(CALLER), "a call without a connection");
            Optional<String> refusal = desk.refusal(caller.source());
            if (refusal.isPresent()) {
                call.close(Status.PERMISSION_DENIED.withDescription(refusal.get()), new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return Contexts.interceptCall(
                    Context.current().withValue(CALLING, caller), call, headers, next);
        }
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.shutdownNow();
            server = null;
        }
    }
}
