package dev.catamaran.tool.live.nacos;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.Polling;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A naming client's gRPC connection to one server (spec: jraft-groups 7.1, 7.2). Thread-safe. */
public final class GrpcConnection implements AutoCloseable {

    private static final int PORT_OFFSET = 1_000;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    /** The error code of a request that overtakes the connection's setup. */
    private static final int NOT_REGISTERED = 301;

    private static final int MAX_RECEIVED = 100;

    // field numbers of the messages Payload, Metadata and Any, and of a map entry
    private static final int METADATA = 2;
    private static final int BODY = 3;
    private static final int TYPE = 3;
    private static final int HEADER = 7;
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private static final MethodDescriptor.Marshaller<ByteString> BYTES =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(ByteString value) {
                    return value.newInput();
                }

                @Override
                public ByteString parse(InputStream stream) {
                    try {
                        return ByteString.readFrom(stream);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    private final ManagedChannel channel;
    private final String token;
    private final Queue<String> received = new ConcurrentLinkedQueue<>();

    GrpcConnection(LiveServer server) throws IOException {
        URI http = URI.create(server.address().root());
        token = server.token();
        channel =
                ManagedChannelBuilder.forAddress(
                                HostNames.resolve(http.getHost()).getHostAddress(),
                                http.getPort() + PORT_OFFSET)
                        .usePlaintext()
                        .build();
        ClientCall<ByteString, ByteString> stream =
                channel.newCall(
                        method("BiRequestStream/requestBiStream", MethodType.BIDI_STREAMING),
                        CallOptions.DEFAULT);
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(ByteString message) {
                        received.add(message.toStringUtf8());
                    }
                },
                new Metadata());
        stream.request(MAX_RECEIVED);
        stream.sendMessage(
                payload(
                        "ConnectionSetupRequest",
                        Map.of(
                                "clientVersion",
                                "Catamaran",
                                "labels",
                                Map.of("source", "sdk", "module", "naming"))));
    }

    /**
     * Opens a connection whose naming client exists. Nacos takes requests a moment before that, and
     * then acknowledges a registration without making it. It sets up one connection at a time, so
     * an answer on a second one proves the first complete.
     */
    public static GrpcConnection withNamingClient(LiveServer server) throws IOException {
        GrpcConnection first = new GrpcConnection(server);
        try {
            first.requireAnswer();
            try (GrpcConnection second = new GrpcConnection(server)) {
                second.requireAnswer();
            }
            return first;
        } catch (IOException e) {
            first.close();
            throw e;
        }
    }

    void requireAnswer() throws IOException {
        requireSuccess(request("HealthCheckRequest", Map.of()));
    }

    /** Whether one of the first messages that the server has pushed contains this text. */
    public boolean hasReceived(String text) {
        return received.stream().anyMatch(message -> message.contains(text));
    }

    public static void requireSuccess(JsonNode response) throws IOException {
        if (response.path("resultCode").asInt(0) != 200) {
            throw new IOException(
                    "a gRPC request was refused: " + response.path("message").asString(""));
        }
    }

    /** Sends a request, and returns the response, which may be a refusal. */
    public JsonNode request(String type, Map<String, ?> body) throws IOException {
        return Polling.repeat(
                () -> send(payload(type, body)),
                response -> response.path("errorCode").asInt(0) == NOT_REGISTERED,
                pace -> pace.withDelay(Duration.ofMillis(50)).withMaxDuration(CALL_TIMEOUT));
    }

    private JsonNode send(ByteString payload) throws IOException {
        try {
            ByteString response =
                    ClientCalls.blockingUnaryCall(
                            channel,
                            method("Request/request", MethodType.UNARY),
                            CallOptions.DEFAULT.withDeadlineAfter(
                                    CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                            payload);
            return JsonMapper.shared().readTree(read(read(response, BODY), VALUE).toByteArray());
        } catch (StatusRuntimeException | JacksonException e) {
            throw new IOException(
                    "gRPC at " + channel.authority() + " fails: " + e.getMessage(), e);
        }
    }

    private static MethodDescriptor<ByteString, ByteString> method(String name, MethodType type) {
        return MethodDescriptor.newBuilder(BYTES, BYTES)
                .setFullMethodName(name)
                .setType(type)
                .build();
    }

    private ByteString payload(String type, Map<String, ?> body) {
        ByteString login = field(HEADER, field(KEY, "accessToken").concat(field(VALUE, token)));
        return field(METADATA, field(TYPE, type).concat(login))
                .concat(field(BODY, field(VALUE, JsonMapper.shared().writeValueAsString(body))));
    }

    private static ByteString field(int number, String text) {
        return field(number, ByteString.copyFromUtf8(text));
    }

    private static ByteString field(int number, ByteString value) {
        return UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(value)
                .build()
                .toByteString(number);
    }

    private static ByteString read(ByteString message, int number) throws IOException {
        return ByteString.copyFrom(
                UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
