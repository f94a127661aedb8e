package dev.catamaran.server.stack.jraft;

import dev.catamaran.server.member.identity.Belonging;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Names the caller's cluster on every call to a raft port. JRaft has one transport for a process,
 * and does not tell it which member calls: while the members of a process belong to several
 * clusters, which happens in tests only, nothing is said.
 */
final class CallerCluster implements ClientInterceptor {

    static final Metadata.Key<String> KEY =
            Metadata.Key.of(Belonging.HEADER, Metadata.ASCII_STRING_MARSHALLER);

    private final List<Supplier<String>> members = new CopyOnWriteArrayList<>();

    /** A member of this process calls from now on. */
    void add(Supplier<String> cluster) {
        members.add(cluster);
    }

    void remove(Supplier<String> cluster) {
        members.remove(cluster);
    }

    private List<String> clusters() {
        return members.stream().map(Supplier::get).filter(id -> !id.isEmpty()).distinct().toList();
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<RespT> listener, Metadata headers) {
                List<String> clusters = clusters();
                if (clusters.size() == 1) {
                    headers.put(KEY, clusters.get(0));
                }
                super.start(listener, headers);
            }
        };
    }
}
