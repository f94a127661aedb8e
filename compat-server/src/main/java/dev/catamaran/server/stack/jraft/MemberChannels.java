package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import io.grpc.ForwardingChannelBuilder2;
import io.grpc.ManagedChannelBuilder;
import io.grpc.ManagedChannelProvider;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Makes the connections to other members' raft ports, in TLS if there are keys. JRaft's client asks
 * gRPC for a channel in plain text and has no way to be told otherwise; gRPC takes the provider of
 * the highest priority, and nothing else in this process speaks gRPC.
 */
final class MemberChannels extends ManagedChannelProvider {

    private static final int BEFORE_THE_STOCK_ONE = 10;

    /**
     * What may be under way unread on one connection. Said once, it is not measured: gRPC would
     * send a ping with each message for that, which is as dear as a small message itself.
     */
    static final int WINDOW_BYTES = 1 << 20;

    /**
     * A channel keeps its peer's IP address until it goes idle or a connection fails. A replaced
     * pod has another address, and a connection to the old one can take 15 s to fail.
     */
    private static final long IDLE_SECONDS = 5;

    private final Optional<SslContext> tls;
    private final CallerCluster callers;

    MemberChannels(Optional<SslContext> tls, CallerCluster callers) {
        this.callers = requireNonNull(callers, "callers is null");
        this.tls = requireNonNull(tls, "tls is null");
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return BEFORE_THE_STOCK_ONE;
    }

    @Override
    protected Collection<Class<? extends SocketAddress>> getSupportedSocketAddressTypes() {
        return List.of(InetSocketAddress.class);
    }

    @Override
    protected ManagedChannelBuilder<?> builderForAddress(String host, int port) {
        return channel(NettyChannelBuilder.forAddress(Ipv6Snapshots.resolve(host), port));
    }

    @Override
    protected ManagedChannelBuilder<?> builderForTarget(String target) {
        return channel(NettyChannelBuilder.forTarget(target));
    }

    private ManagedChannelBuilder<?> channel(NettyChannelBuilder builder) {
        // raft repeats what it must; gRPC would keep a copy of each call to do the same
        builder.flowControlWindow(WINDOW_BYTES)
                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
                .disableRetry()
                .intercept(callers, new DeadlineHeader.Stamp());
        return tls.isPresent() ? new Secure(builder.sslContext(tls.get())) : builder;
    }

    /** Does as it is told but for one thing. */
    private static final class Secure extends ForwardingChannelBuilder2<Secure> {

        private final ManagedChannelBuilder<?> builder;

        Secure(ManagedChannelBuilder<?> builder) {
            this.builder = builder;
        }

        @Override
        protected ManagedChannelBuilder<?> delegate() {
            return builder;
        }

        @Override
        public Secure usePlaintext() {
            return this;
        }
    }
}
