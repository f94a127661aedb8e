package dev.catamaran.server.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One request to a gRPC port of a Nacos server. */
public final class UnaryCall implements StreamObserver<Payload> {

    private final CompletableFuture<Payload> response = new CompletableFuture<>();

    private UnaryCall() {}

    /** Sends a request; the result fails if no response comes in time. */
    public static CompletableFuture<Payload> send(
            Channel channel, Payload request, Duration timeout) {
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        UnaryCall call = new UnaryCall();
        ClientCalls.asyncUnaryCall(channel.newCall(RpcPort.REQUEST, options), request, call);
        return call.response;
    }

    @Override
    public void onNext(Payload payload) {
        response.complete(payload);
    }

    @Override
    public void onError(Throwable failure) {
        response.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
        if (!response.isDone()) {
            response.completeExceptionally(new IOException("the call ended without a response"));
        }
    }
}
