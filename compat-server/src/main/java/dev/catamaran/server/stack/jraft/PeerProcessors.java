package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.ReadRequest;
import com.alibaba.nacos.consistency.entity.Response;
import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.wire.CarriedEnds;
import dev.catamaran.wire.CarriedWrites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two calls beside JRaft's own that peers make of a leader (spec: jraft-groups 1.6). They
 * answer with a message in every case.
 */
final class PeerProcessors {

    private static final Logger LOG = LoggerFactory.getLogger(PeerProcessors.class);

    /** Shorter than the 5 s for which a real caller waits. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

    private final Map<String, JRaftWriteHandler> handlers;
    private final WriteDispatcher dispatcher;
    private final RaftGroup keyValues;
    private final KeyValuesState values;

    /**
     * The calls of these groups.
     *
     * @param handlers where writes are taken, by group
     * @param dispatcher passes on the writes that were meant for a Nacos leader
     * @param keyValues the one group that answers reads
     * @param values its state
     */
    PeerProcessors(
            Map<String, JRaftWriteHandler> handlers,
            WriteDispatcher dispatcher,
            RaftGroup keyValues,
            KeyValuesState values) {
        this.handlers = Map.copyOf(requireNonNull(handlers, "handlers is null"));
        this.dispatcher = requireNonNull(dispatcher, "dispatcher is null");
        this.keyValues = requireNonNull(keyValues, "keyValues is null");
        this.values = requireNonNull(values, "values is null");
    }

    void registerWith(RpcServer server) {
        server.registerProcessor(new Writes());
        server.registerProcessor(new Carried());
        server.registerProcessor(new Reads());
    }

    /** Takes a forwarded write and answers when it has ended. */
    private final class Writes implements RpcProcessor<WriteRequest> {

        @Override
        public void handleRequest(RpcContext context, WriteRequest request) {
            take(request).thenAccept(context::sendResponse);
        }

        @Override
        public String interest() {
            return WriteRequest.class.getName();
        }
    }

    private CompletableFuture<Response> take(WriteRequest request) {
        JRaftWriteHandler handler = handlers.get(request.getGroup());
        if (handler == null) {
            return CompletableFuture.completedFuture(WriteResponses.noGroup(request.getGroup()));
        }
        return dispatcher
                .relay(request)
                .orElseGet(() -> handler.take(request))
                .handle(
                        (result, error) -> {
                            if (error == null) {
                                return WriteResponses.of(result);
                            }
                            LOG.error("write failed group={}", request.getGroup(), error);
                            return WriteResponses.refusal(String.valueOf(error));
                        });
    }

    /** Takes what a member of ours forwards together, and answers when all of it has ended. */
    private final class Carried implements RpcProcessor<CarriedWrites> {

        @Override
        public void handleRequest(RpcContext context, CarriedWrites request) {
            List<CompletableFuture<Response>> ends = new ArrayList<>();
            Runnable takes = () -> request.getWritesList().forEach(one -> ends.add(take(one)));
            // a forwarded batch holds writes of one group only
            request.getWritesList().stream()
                    .findFirst()
                    .map(first -> handlers.get(first.getGroup()))
                    .ifPresentOrElse(handler -> handler.together(takes), takes);
            GroupCommitQueue.allOf(ends)
                    .thenApply(all -> CarriedEnds.newBuilder().addAllEnds(all).build())
                    .thenAccept(context::sendResponse);
        }

        @Override
        public String interest() {
            return CarriedWrites.class.getName();
        }
    }

    /**
     * Answers reads that a real follower forwards when its own read index failed, from what is
     * applied here: a real leader appends them to its log, where old servers cannot tell them from
     * writes. Only the key-value group has reads.
     */
    private final class Reads implements RpcProcessor<ReadRequest> {

        @Override
        public void handleRequest(RpcContext context, ReadRequest request) {
            String group = request.getGroup();
            if (!group.equals(keyValues.name())) {
                context.sendResponse(
                        handlers.containsKey(group)
                                ? WriteResponses.refusal("group " + group + " answers no reads")
                                : WriteResponses.noGroup(group));
                return;
            }
            keyValues
                    .readIndex(READ_TIMEOUT)
                    .whenComplete(
                            (index, error) ->
                                    context.sendResponse(
                                            error == null
                                                    ? values.read(request)
                                                    : WriteResponses.noLeader(group)));
        }

        @Override
        public String interest() {
            return ReadRequest.class.getName();
        }
    }
}
