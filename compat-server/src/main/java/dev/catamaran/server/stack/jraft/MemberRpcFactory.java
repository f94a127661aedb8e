package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.GrpcRaftRpcFactory;
import com.alipay.sofa.jraft.rpc.impl.GrpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import com.google.protobuf.Message;
import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.limit.GrpcGuard;
import io.grpc.ManagedChannelRegistry;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.util.MutableHandlerRegistry;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The stock gRPC transport, but bound to the member's own address alone and with bounds on what may
 * come in. Found by JRaft's service loader, which takes the factory of the highest priority.
 */
@SPI(priority = 10)
public final class MemberRpcFactory extends GrpcRaftRpcFactory {

    /** Largest request; an AppendEntries batch is at most 128 KiB plus one entry. */
    private static final int MAX_INBOUND_BYTES = 8 * 1024 * 1024;

    /** Largest set of headers; JRaft sends none of its own. */
    private static final int MAX_HEADER_BYTES = 8 * 1024;

    /** Calls at once on one connection; a replicator keeps at most 256 in flight per group. */
    private static final int MAX_CALLS_PER_CONNECTION = 4_096;

    /** A peer that is silent this long is asked whether it is still there. */
    private static final long KEEPALIVE_SECONDS = 30;

    private volatile Optional<MemberTls> tls = Optional.empty();
    private Optional<MemberChannels> channels = Optional.empty();
    private final CallerCluster callers = new CallerCluster();

    /** The base class keeps its map to itself, and the server needs one. */
    private final Map<String, Message> requests = new ConcurrentHashMap<>();

    /** Raft ports of members that did not answer last. */
    private final Set<Endpoint> silent = ConcurrentHashMap.newKeySet();

    /**
     * Lets this process speak TLS with members from now on, or plain text; servers and connections
     * that are there stay as they are.
     */
    synchronized void speak(Optional<MemberTls> keys) {
        ManagedChannelRegistry providers = ManagedChannelRegistry.getDefaultRegistry();
        channels.ifPresent(providers::deregister);
        channels = Optional.of(new MemberChannels(keys.map(MemberTls::client), callers));
        channels.ifPresent(providers::register);
        tls = keys;
    }

    /** Names the clusters of those who call from this process. */
    CallerCluster callers() {
        return callers;
    }

    @Override
    public void registerProtobufSerializer(String className, Object... instances) {
        super.registerProtobufSerializer(className, instances);
        requests.put(className, (Message) instances[0]);
    }

    @Override
    public RpcClient createRpcClient(RaftRpcFactory.@Nullable ConfigHelper<RpcClient> helper) {
        RpcClient client = new MemberRpcClient(requests, getMarshallerRegistry(), silent);
        if (helper != null) {
            helper.config(client);
        }
        return client;
    }

    @Override
    public RpcServer createRpcServer(
            Endpoint endpoint, RaftRpcFactory.@Nullable ConfigHelper<RpcServer> helper) {
        requireNonNull(endpoint, "endpoint is null");
        MutableHandlerRegistry handlers = new MutableHandlerRegistry();
        NettyServerBuilder builder =
                GrpcGuard.forPeers(CallerLimits.OF_THIS_PROCESS)
                        .server(new InetSocketAddress(endpoint.getIp(), endpoint.getPort()))
                        .fallbackHandlerRegistry(handlers)
                        .directExecutor()
                        .maxInboundMessageSize(MAX_INBOUND_BYTES)
                        .maxInboundMetadataSize(MAX_HEADER_BYTES)
                        .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                        .flowControlWindow(MemberChannels.WINDOW_BYTES)
                        .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS);
        tls.ifPresent(keys -> builder.sslContext(keys.server()));
        GrpcServer rpcServer =
                new GrpcServer(builder.build(), handlers, requests, getMarshallerRegistry());
        if (helper != null) {
            helper.config(rpcServer);
        }
        return rpcServer;
    }
}
