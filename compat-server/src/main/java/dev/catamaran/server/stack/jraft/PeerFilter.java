package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.identity.Belonging;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses calls on the raft port that nobody may make now. The port has no other protection in any
 * 2.x version (spec: jraft-groups 9.2).
 *
 * <p>Three doors: the source address is that of a member that may call; the caller does not belong
 * to another cluster, whose records would take the place of those here; and the message is one that
 * {@link Electorate} lets in, because servers of one machine share their address.
 */
final class PeerFilter implements ServerInterceptor {

    private final boolean membersOnly;
    private final Supplier<Set<InetAddress>> addresses;
    private final BooleanSupplier lookAgain;
    private final Supplier<Electorate> electorate;
    private final Supplier<String> cluster;

    /**
     * A filter.
     *
     * @param membersOnly whether the source address counts; the other doors always do
     * @param addresses IP addresses of those that may call now
     * @param lookAgain renews those addresses, and returns whether it did
     * @param electorate who may ask for what now
     * @param cluster id of the cluster that this member belongs to; empty text while there is none
     */
    PeerFilter(
            boolean membersOnly,
            Supplier<Set<InetAddress>> addresses,
            BooleanSupplier lookAgain,
            Supplier<Electorate> electorate,
            Supplier<String> cluster) {
        this.membersOnly = membersOnly;
        this.lookAgain = lookAgain;
        this.cluster = requireNonNull(cluster, "cluster is null");
        this.addresses = requireNonNull(addresses, "addresses is null");
        this.electorate = requireNonNull(electorate, "electorate is null");
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        if (membersOnly && !isMember(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))) {
            refuse(call, "the source address is no member's that may call");
            return new ServerCall.Listener<>() {};
        }
        String theirs = headers.get(CallerCluster.KEY);
        if (theirs != null && Belonging.differ(theirs, cluster.get())) {
            refuse(call, "the caller belongs to another cluster; this is " + cluster.get());
            return new ServerCall.Listener<>() {};
        }
        return new Checked<>(next.startCall(call, headers), call);
    }

    private static void refuse(ServerCall<?, ?> call, String because) {
        call.close(Status.PERMISSION_DENIED.withDescription(because), new Metadata());
    }

    boolean isMember(@Nullable SocketAddress source) {
        if (!(source instanceof InetSocketAddress address) || address.getAddress() == null) {
            return false;
        }
        InetAddress caller = address.getAddress();
        return isAllowed(caller) || (lookAgain.getAsBoolean() && isAllowed(caller));
    }

    private boolean isAllowed(InetAddress caller) {
        Set<InetAddress> allowed = addresses.get();
        // A member on one loopback address calls from another: the kernel chooses 127.0.0.1.
        return allowed.contains(caller)
                || (caller.isLoopbackAddress()
                        && allowed.stream().anyMatch(InetAddress::isLoopbackAddress));
    }

    /** Ends a call at its first message that is not let in; the handler never sees it. */
    private final class Checked<ReqT, RespT> extends SimpleForwardingServerCallListener<ReqT> {

        private final ServerCall<ReqT, RespT> call;
        private boolean refused;

        private Checked(ServerCall.Listener<ReqT> handler, ServerCall<ReqT, RespT> call) {
            super(handler);
            this.call = call;
        }

        @Override
        public void onMessage(ReqT message) {
            Optional<String> refusal = electorate.get().refusal(message);
            if (refusal.isEmpty()) {
                super.onMessage(message);
                return;
            }
            refused = true;
            refuse(call, refusal.get());
        }

        /** A handler of one message begins its work here. */
        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }
}
