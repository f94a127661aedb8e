package dev.catamaran.server.rpc;

import dev.catamaran.server.MemberPorts;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a port as clients and servers of 2.x do, and keeps what it is told on its stream. */
public final class RpcCaller implements AutoCloseable {

    private final ManagedChannel channel;
    private final Queue<Payload> told = new ConcurrentLinkedQueue<>();
    private volatile boolean ended;
    private volatile Status.Code failure = Status.Code.OK;

    public RpcCaller(int port) {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /** A port that was free a moment ago. */
    public static int freePort() throws IOException {
        return MemberPorts.free();
    }

    public Payload ask(String type, String json, Map<String, String> headers) {
        return ClientCalls.blockingUnaryCall(
                channel,
                method("Request/request", MethodType.UNARY),
                CallOptions.DEFAULT,
                new Payload(type, headers, json.getBytes(StandardCharsets.UTF_8)));
    }

    public Payload ask(String type, String json) {
        return ask(type, json, Map.of());
    }

    /** Opens the stream of this connection. */
    public StreamObserver<Payload> stream() {
        return ClientCalls.asyncBidiStreamingCall(
                channel.newCall(
                        method("BiRequestStream/requestBiStream", MethodType.BIDI_STREAMING),
                        CallOptions.DEFAULT),
                new StreamObserver<>() {
                    @Override
                    public void onNext(Payload message) {
                        told.add(message);
                    }

                    @Override
                    public void onError(Throwable broken) {
                        failure = Status.fromThrowable(broken).getCode();
                        ended = true;
                    }

                    @Override
                    public void onCompleted() {
                        ended = true;
                    }
                });
    }

    /** What came on the stream so far. */
    public Queue<Payload> told() {
        return told;
    }

    /** Whether the stream has ended. */
    public boolean ended() {
        return ended;
    }

    /** The status with which the stream broke; OK if it did not. */
    public Status.Code failure() {
        return failure;
    }

    private static MethodDescriptor<Payload, Payload> method(String name, MethodType type) {
        return MethodDescriptor.<Payload, Payload>newBuilder()
                .setType(type)
                .setFullMethodName(name)
                .setRequestMarshaller(Payload.FORM)
                .setResponseMarshaller(Payload.FORM)
                .build();
    }

    public static JsonNode json(Payload answer) {
        return JsonMapper.shared().readTree(answer.json());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
