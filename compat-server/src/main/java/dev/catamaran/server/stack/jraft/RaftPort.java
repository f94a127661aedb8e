package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.ReadRequest;
import com.alibaba.nacos.consistency.entity.Response;
import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.GrpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import dev.catamaran.server.member.identity.DnsLookupThrottle;
import dev.catamaran.wire.CarriedEnds;
import dev.catamaran.wire.CarriedWrites;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The raft port of this member: one gRPC server for all groups, open to members only. */
final class RaftPort {

    private final JRaftSettings settings;
    private final Supplier<Electorate> electorate;
    private final Supplier<String> cluster;
    private volatile Set<InetAddress> listed = Set.of();
    private volatile Set<InetAddress> planned = Set.of();
    private @Nullable RpcServer server;

    /**
     * The port.
     *
     * @param electorate who may ask for what now
     * @param cluster id of the cluster that this member belongs to; empty text while there is none
     */
    RaftPort(JRaftSettings settings, Supplier<Electorate> electorate, Supplier<String> cluster) {
        this.cluster = requireNonNull(cluster, "cluster is null");
        this.settings = requireNonNull(settings, "settings is null");
        this.electorate = requireNonNull(electorate, "electorate is null");
    }

    /**
     * Tells JRaft's transport, which is one per process, the messages beside its own and how to
     * speak.
     *
     * @throws IOException if the keys for TLS cannot be used
     */
    static void prepare(RaftAccess access) throws IOException {
        ProtobufMsgFactory.load();
        MemberRpcFactory factory = factory();
        factory.speak(
                access.tls().isPresent()
                        ? Optional.of(MemberTls.load(access.tls().get()))
                        : Optional.empty());
        for (Message message :
                List.of(
                        WriteRequest.getDefaultInstance(),
                        ReadRequest.getDefaultInstance(),
                        Response.getDefaultInstance(),
                        CarriedWrites.getDefaultInstance(),
                        CarriedEnds.getDefaultInstance())) {
            factory.registerProtobufSerializer(message.getClass().getName(), message);
        }
        for (Class<?> request : List.of(WriteRequest.class, ReadRequest.class)) {
            factory.getMarshallerRegistry()
                    .registerResponseInstance(request.getName(), Response.getDefaultInstance());
        }
        factory.getMarshallerRegistry()
                .registerResponseInstance(
                        CarriedWrites.class.getName(), CarriedEnds.getDefaultInstance());
    }

    private static MemberRpcFactory factory() {
        if (RpcFactoryHelper.rpcFactory() instanceof MemberRpcFactory factory) {
            return factory;
        }
        throw new IllegalStateException(
                "JRaft found another transport: "
                        + RpcFactoryHelper.rpcFactory().getClass().getName());
    }

    /**
     * Binds the port and serves JRaft's own calls and those of {@code processors}.
     *
     * @param core runs the calls of groups
     * @param cli runs the commands that change them
     * @throws IOException when the port is taken
     */
    RpcServer open(PeerProcessors processors, Executor core, Executor cli) throws IOException {
        resolve();
        Endpoint self = PeerAddresses.peer(settings.self()).getEndpoint();
        NodeManager.getInstance().addAddress(self);
        RpcServer opening = RpcFactoryHelper.rpcFactory().createRpcServer(self);
        if (opening instanceof GrpcServer grpc) {
            // the last one is asked first
            grpc.addServerInterceptor(new DeadlineHeader.Check());
            grpc.addServerInterceptor(
                    new PeerFilter(
                            settings.access().membersOnly(),
                            this::callers,
                            new DnsLookupThrottle(this::resolve, System::nanoTime)::lookAgain,
                            electorate,
                            cluster));
        }
        RaftRpcServerFactory.addRaftRequestProcessors(opening, core, cli);
        ConnectionOrder order = new ConnectionOrder(core);
        opening.registerProcessor(order);
        opening.registerConnectionClosedEventListener(order);
        processors.registerWith(opening);
        server = opening;
        factory().callers().add(cluster);
        try {
            opening.init(null);
        } catch (Exception e) {
            // The transport throws the IOException of a taken port without declaring it.
            throw new IOException(
                    "cannot listen on raft port " + self + " (HTTP port minus 1000): free it", e);
        }
        return opening;
    }

    private Set<InetAddress> callers() {
        return electorate.get().isFinal() ? listed : planned;
    }

    /** Looks up the members' names again; one that does not resolve cannot call until it does. */
    void resolve() {
        Electorate now = electorate.get();
        listed = PeerAddresses.resolve(now.listed());
        planned = PeerAddresses.resolve(now.planned());
    }

    void close() {
        factory().callers().remove(cluster);
        if (server != null) {
            server.shutdown();
            server = null;
        }
    }
}
