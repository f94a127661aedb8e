package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.impl.GrpcClient;
import com.alipay.sofa.jraft.rpc.impl.MarshallerRegistry;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stock client, but for what it says of a raft port that does not answer. Each group asks each
 * of its members again about once a second, and JRaft tells each failure as an error: beside real
 * 1.x servers, which have no such port, that would be all there is in the log. Here the change is
 * told, once.
 */
final class MemberRpcClient extends GrpcClient {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRpcClient.class);

    private final Set<Endpoint> silent;

    /**
     * A client.
     *
     * @param silent ports that did not answer last; all clients of this process share it
     */
    MemberRpcClient(
            Map<String, Message> requests, MarshallerRegistry marshallers, Set<Endpoint> silent) {
        super(requests, marshallers);
        this.silent = requireNonNull(silent, "silent is null");
    }

    @Override
    public Object invokeSync(
            Endpoint peer, Object request, @Nullable InvokeContext context, long timeoutMs)
            throws RemotingException {
        if (!(request instanceof PingRequest)) {
            return super.invokeSync(peer, request, context, timeoutMs);
        }
        try {
            Object answer = super.invokeSync(peer, request, context, timeoutMs);
            if (silent.remove(peer)) {
                LOG.info("raft-port-answers peer={}", peer);
            }
            return answer;
        } catch (RemotingException e) {
            if (silent.add(peer)) {
                LOG.info(
                        "raft-port-silent peer={} because=\"{}\" advice=nothing while that server"
                                + " is down, or a Nacos 1.x server without one",
                        peer,
                        e.getMessage());
            }
            // to whoever asks it is the same as an exception
            return ErrorResponse.newBuilder()
                    .setErrorCode(RaftError.EHOSTDOWN.getNumber())
                    .setErrorMsg(String.valueOf(e.getMessage()))
                    .build();
        }
    }
}
