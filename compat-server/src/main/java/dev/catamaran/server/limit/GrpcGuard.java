package dev.catamaran.server.limit;

import static java.util.Objects.requireNonNull;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds what the callers of one gRPC port can make a member hold: connections, calls, the bytes of
 * messages as they arrive, and the time for a message. gRPC itself bounds only the single message.
 */
public final class GrpcGuard {

    /** The heap of a connection without calls. */
    static final int CONNECTION_BYTES = 16_000;

    /** The heap of a call, with {@link GrpcCall#UNCOUNTED_BYTES} of messages. */
    static final int CALL_BYTES = 6_000;

    private static final Logger LOG = LoggerFactory.getLogger(GrpcGuard.class);

    private static final long TICK_MS = 250;
    private static final long HANDSHAKE_SECONDS = 5;

    /** gRPC takes a listening channel of ours only together with event loops of ours. */
    private static final EventLoopGroup ACCEPTOR = eventLoops(1, "grpc-accept");

    private static final EventLoopGroup WORKERS = eventLoops(0, "grpc-io");

    private final CallerLimits limits;
    private final boolean forClients;
    private final RequestMemoryLimiter connections;
    private final RequestMemoryLimiter calls;
    private final RequestMemoryLimiter bytes;
    private final Map<SocketAddress, Channel> channels = new ConcurrentHashMap<>();
    private final Set<GrpcCall> arriving = ConcurrentHashMap.newKeySet();

    private GrpcGuard(
            CallerLimits limits,
            boolean forClients,
            RequestMemoryLimiter connections,
            RequestMemoryLimiter calls,
            RequestMemoryLimiter bytes) {
        this.limits = limits;
        this.forClients = forClients;
        this.connections = connections;
        this.calls = calls;
        this.bytes = bytes;
    }

    /** For the clients' port, which shares its limits with HTTP. */
    public static GrpcGuard forClients(CallerLimits limits) {
        return new GrpcGuard(
                limits,
                true,
                new RequestMemoryLimiter(limits.grpcConnectionBytes()),
                limits.openCalls(),
                limits.inFlight());
    }

    /** For a port between servers. It has limits of its own, which no client can use up. */
    public static GrpcGuard forPeers(CallerLimits limits) {
        RequestMemoryLimiter memory = new RequestMemoryLimiter(limits.peerBytes());
        RequestMemoryLimiter connections = new RequestMemoryLimiter(512L * CONNECTION_BYTES);
        return new GrpcGuard(limits, false, connections, memory, memory);
    }

    private static EventLoopGroup eventLoops(int count, String name) {
        ThreadFactory threads = new DefaultThreadFactory(name, true);
        return new MultiThreadIoEventLoopGroup(
                count,
                threads,
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** A builder of a server that is guarded. */
    public NettyServerBuilder server(InetSocketAddress address) {
        return NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(ACCEPTOR)
                .workerEventLoopGroup(WORKERS)
                .channelFactory(this::listeningChannel)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .addStreamTracerFactory(
                        new ServerStreamTracer.Factory() {
                            @Override
                            public ServerStreamTracer newServerStreamTracer(
                                    String method, Metadata headers) {
                                return new GrpcCall(limits.arrivalTimeout(), arriving);
                            }
                        })
                .intercept(new CallAdmission());
    }

    private ServerChannel listeningChannel() {
        ServerChannel channel =
                Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        channel.pipeline().addLast(new ConnectionAdmission());
        Future<?> ticks =
                ACCEPTOR.scheduleWithFixedDelay(
                        this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> ticks.cancel(false));
        return channel;
    }

    /** Closes the connection of a stalled message: a call may be closed only by its own thread. */
    private void tick() {
        for (GrpcCall call : arriving) {
            Channel channel = call.isLateAfter(TICK_MS) ? channels.get(call.remote()) : null;
            if (channel != null) {
                LOG.debug("grpc-message-stalled from={}", call.remote());
                // closing the channel would start gRPC's graceful shutdown, which waits for calls
                channel.pipeline().firstContext().close();
            }
        }
    }

    private static String source(@Nullable SocketAddress remote) {
        return remote instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress()
                : "";
    }

    /** Sees each accepted connection before gRPC does. */
    private final class ConnectionAdmission extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            Channel channel = (Channel) accepted;
            SocketAddress remote = channel.remoteAddress();
            RequestMemoryLimiter.Place place = connections.open(source(remote));
            if (remote == null
                    || (forClients && limits.isShortOfSockets())
                    || !place.tryTake(CONNECTION_BYTES)) {
                refused(source(remote));
                channel.unsafe().closeForcibly();
                return;
            }
            limits.countSockets(1);
            channels.put(remote, channel);
            channel.closeFuture()
                    .addListener(
                            closed -> {
                                channels.remove(remote, channel);
                                limits.countSockets(-1);
                                place.close();
                            });
            context.fireChannelRead(channel);
        }

        private long quietUntil = System.nanoTime();

        /** A refused connection cannot be told why, so the operator is, once a minute. */
        private void refused(String source) {
            long now = System.nanoTime();
            if (now - quietUntil >= 0) {
                quietUntil = now + TimeUnit.MINUTES.toNanos(1);
                LOG.warn(
                        "grpc-connection-refused from={} open={}; if they are all wanted, give this"
                                + " member more heap and open files",
                        source,
                        channels.size());
            }
        }
    }

    private final class CallAdmission implements ServerInterceptor {
        @Override
        public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                ServerCall<ReqT, RespT> call,
                Metadata headers,
                ServerCallHandler<ReqT, RespT> next) {
            SocketAddress remote =
                    requireNonNull(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            String source = source(remote);
            boolean unary = call.getMethodDescriptor().getType() == MethodType.UNARY;
            // a stream lives as long as its connection
            RequestMemoryLimiter.Place place = (unary ? calls : connections).open(source);
            if (!place.tryTake(CALL_BYTES)) {
                call.close(
                        Status.RESOURCE_EXHAUSTED.withDescription(
                                "not now: too many calls are open; try again"),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            GrpcCall.current().admit(remote, unary, place, bytes.open(source));
            return next.startCall(call, headers);
        }
    }
}
