package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Members of two clusters on each other's raft ports. */
class CallerClusterTest {

    private static final MethodDescriptor<PingRequest, PingRequest> METHOD =
            MethodDescriptor.<PingRequest, PingRequest>newBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("a/b")
                    .setRequestMarshaller(ProtoUtils.marshaller(PingRequest.getDefaultInstance()))
                    .setResponseMarshaller(ProtoUtils.marshaller(PingRequest.getDefaultInstance()))
                    .build();

    private final CallerCluster caller = new CallerCluster();
    private Metadata sent = new Metadata();

    @Test
    void aMemberOfAnotherClusterIsRefusedBeforeItsMessageIsRead() {
        caller.add(() -> "1f-1");

        assertThat(answer("2e-2").orElseThrow().getDescription())
                .contains("belongs to another cluster; this is 2e-2");
        assertThat(answer("1f-1")).isEmpty();
        assertThat(answer("")).as("one that is new").isEmpty();
    }

    /** So do real servers, and members that are new. */
    @Test
    void whoSaysNothingIsLetIn() {
        assertThat(answer("2e-2")).isEmpty();
        Supplier<String> none = () -> "";
        caller.add(none);
        assertThat(answer("2e-2")).isEmpty();
        caller.remove(none);
        caller.add(() -> "1f-1");
        caller.add(() -> "3d-3");
        assertThat(answer("2e-2")).as("it cannot be told which of two calls").isEmpty();
    }

    /** What a call of this process meets on a member of that cluster; empty if it is let in. */
    private Optional<Status> answer(String cluster) {
        caller.interceptCall(METHOD, CallOptions.DEFAULT, new Wire())
                .start(new ClientCall.Listener<>() {}, new Metadata());
        PeerFilter filter =
                new PeerFilter(
                        true,
                        () -> Set.of(InetAddress.getLoopbackAddress()),
                        () -> false,
                        () -> new Electorate(List.of(), List.of(), false, Set.of()),
                        () -> cluster);
        Call call = new Call();
        filter.interceptCall(call, sent, (taken, headers) -> new ServerCall.Listener<>() {});
        return call.closed;
    }

    /** Keeps the headers of the last call. */
    private final class Wire extends Channel {

        @Override
        public <ReqT, RespT> ClientCall<ReqT, RespT> newCall(
                MethodDescriptor<ReqT, RespT> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<RespT> listener, Metadata headers) {
                    sent = headers;
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(String message, Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(ReqT message) {}
            };
        }

        @Override
        public String authority() {
            return "wire";
        }
    }

    /** From this machine. */
    private static final class Call extends ServerCall<PingRequest, PingRequest> {

        private Optional<Status> closed = Optional.empty();

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(PingRequest message) {}

        @Override
        public void close(Status status, Metadata trailers) {
            closed = Optional.of(status);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<PingRequest, PingRequest> getMethodDescriptor() {
            return METHOD;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(
                            Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000))
                    .build();
        }
    }
}
