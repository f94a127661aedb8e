package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.Response;
import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.catamaran.server.stack.LeaderForwarder;
import dev.catamaran.server.stack.WriteDeadline;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.wire.CarriedEnds;
import dev.catamaran.wire.CarriedWrites;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Carries writes to the leader of their group on another member (spec: jraft-groups 1.6). */
final class LeaderClient implements LeaderForwarder.Wire<WriteRequest, WriteResult> {

    /** What real nodes wait, too. */
    private static final long TIMEOUT_MS = 5_000;

    /** With these a server turns a call away before it looks at the request. */
    private static final Set<Status.Code> NEVER_HANDLED =
            Set.of(Status.Code.PERMISSION_DENIED, Status.Code.UNIMPLEMENTED);

    /** A leader of ours takes no write that is older: a second is left for drift and queues. */
    private static final Duration UNDER_WAY = Duration.ofMillis(TIMEOUT_MS).minusSeconds(1);

    /** A refusal that comes so soon was for want of the leader's clock, which it has brought. */
    private static final long AT_ONCE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Map<String, WriteDeadline> deadlines = new ConcurrentHashMap<>();
    private final RpcClient client;

    /** What came of a call: an answer or an error. */
    private record Ended(@Nullable Object answer, @Nullable Throwable error) {}

    LeaderClient(RpcClient client) {
        this.client = requireNonNull(client, "client is null");
    }

    /** Sends the write as any server of 2.x would; never fails, never blocks. */
    CompletableFuture<WriteResult> send(String member, WriteRequest request) {
        return invoke(member, request)
                .thenApply(ended -> ended(member, ended.answer(), ended.error()));
    }

    /** Sends writes to a leader of ours, several in one message; never fails, never blocks. */
    @Override
    public CompletableFuture<List<WriteResult>> call(String member, List<WriteRequest> writes) {
        if (writes.size() == 1) {
            return send(member, writes.get(0)).thenApply(List::of);
        }
        CarriedWrites together = CarriedWrites.newBuilder().addAllWrites(writes).build();
        return invoke(member, together)
                .thenApply(
                        ended ->
                                ended.answer() instanceof CarriedEnds ends
                                                && ends.getEndsCount() == writes.size()
                                        ? ends.getEndsList().stream()
                                                .map(WriteResponses::result)
                                                .toList()
                                        : LeaderForwarder.all(
                                                writes.size(),
                                                ended(member, ended.answer(), ended.error())));
    }

    private CompletableFuture<Ended> invoke(String member, Message request) {
        long sentNanos = System.nanoTime();
        return once(member, request)
                .thenCompose(
                        ended ->
                                isMissed(ended.error())
                                                && System.nanoTime() - sentNanos < AT_ONCE_NANOS
                                        ? once(member, request)
                                        : CompletableFuture.completedFuture(ended));
    }

    private static boolean isMissed(@Nullable Throwable error) {
        return error != null && Status.fromThrowable(error).getCode() == DeadlineHeader.MISSED;
    }

    private CompletableFuture<Ended> once(String member, Message request) {
        CompletableFuture<Ended> result = new CompletableFuture<>();
        DeadlineHeader.over(
                deadlines.computeIfAbsent(
                        member, any -> new WriteDeadline(UNDER_WAY, System::nanoTime)),
                () -> begin(member, request, result));
        return result;
    }

    private void begin(String member, Message request, CompletableFuture<Ended> result) {
        Endpoint endpoint = PeerAddresses.peer(member).getEndpoint();
        InvokeCallback callback = (answer, error) -> result.complete(new Ended(answer, error));
        try {
            client.invokeAsync(endpoint, request, callback, TIMEOUT_MS);
        } catch (RemotingException e) {
            result.complete(new Ended(null, e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.complete(new Ended(null, e));
        }
    }

    static WriteResult ended(String member, @Nullable Object answer, @Nullable Throwable error) {
        if (answer instanceof Response response) {
            return WriteResponses.result(response);
        }
        if (isMissed(error)) {
            return new WriteResult.NotNow("the way to the leader " + member + " is too slow");
        }
        if (error != null && neverSent(error)) {
            return new WriteResult.NotNow("the leader " + member + " takes no calls from here");
        }
        return new WriteResult.Unknown("no answer from the leader " + member + ": " + error);
    }

    /**
     * JRaft's own exception of the asynchronous path means that there was no channel to send on.
     */
    private static boolean neverSent(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException || cause instanceof RemotingException) {
                return true;
            }
            if (cause instanceof StatusRuntimeException status
                    && NEVER_HANDLED.contains(status.getStatus().getCode())) {
                return true;
            }
        }
        return false;
    }
}
