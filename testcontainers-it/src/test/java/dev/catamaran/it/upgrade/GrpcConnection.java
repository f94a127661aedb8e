package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcPort;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client's gRPC connection that sends any headers; the Java client sends only valid tokens. */
final class GrpcConnection implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ManagedChannel channel;

    /** Connects for the module {@code naming} or {@code config}. */
    GrpcConnection(String address, String module) {
        URI server = URI.create("http://" + address);
        channel =
                ManagedChannelBuilder.forAddress(
                                server.getHost(), server.getPort() + RpcPort.FOR_CLIENTS)
                        .usePlaintext()
                        .build();
        send("ServerCheckRequest", Map.of(), Map.of());
        ClientCall<Payload, Payload> stream = channel.newCall(RpcPort.STREAM, CallOptions.DEFAULT);
        stream.start(new ClientCall.Listener<>() {}, new Metadata());
        stream.request(Integer.MAX_VALUE);
        Map<String, ?> setup =
                Map.of(
                        "clientVersion",
                        "Nacos-Java-Client:v2.2.3",
                        "tenant",
                        "",
                        "labels",
                        Map.of("module", module, "source", "sdk"));
        stream.sendMessage(
                new Payload(
                        "ConnectionSetupRequest",
                        Map.of(),
                        JsonMapper.shared().writeValueAsBytes(setup),
                        "127.0.0.1"));
        await(address + " to take a " + module + " connection")
                .atMost(LIMIT)
                .until(
                        () -> send("HealthCheckRequest", Map.of(), Map.of()),
                        status -> status == 200);
    }

    /** Returns 200 for success, else the error code of the response. */
    int send(String type, Map<String, ?> fields, Map<String, String> headers) {
        return status(request(type, fields, headers));
    }

    static int status(JsonNode body) {
        return body.path("resultCode").asInt(0) == 200 ? 200 : body.path("errorCode").asInt(0);
    }

    JsonNode request(String type, Map<String, ?> fields, Map<String, String> headers) {
        Payload response =
                ClientCalls.blockingUnaryCall(
                        channel,
                        RpcPort.REQUEST,
                        CallOptions.DEFAULT.withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS),
                        new Payload(type, headers, JsonMapper.shared().writeValueAsBytes(fields)));
        return JsonMapper.shared().readTree(new String(response.json(), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
