package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** The body of a {@code DistroDataRequest} or of its response, as Nacos 2.x names the fields. */
record DistroMessage(@Nullable Operation dataOperation, @Nullable Data distroData) {
    static final String REQUEST = "DistroDataRequest";
    private static final String RESOURCE_TYPE = "Nacos:Naming:v2:ClientData";

    /** A request carries one client, which is no larger than a batch. */
    static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxTokenCount(Replies.MAX_BATCH_TOKENS)
                                                    .build())
                                    .build())
                    .build();

    /** A snapshot has all clients, and is read only when this member has asked for it. */
    private static final JsonMapper SNAPSHOT_JSON = JsonMapper.builder().build();

    enum Operation {
        ADD,
        CHANGE,
        DELETE,
        VERIFY,
        SNAPSHOT,
        QUERY
    }

    /** {@code content} is JSON, which travels in base64. */
    record Data(@Nullable Key distroKey, @Nullable Operation type, byte @Nullable [] content) {}

    record Key(@Nullable String resourceKey, @Nullable String resourceType) {}

    record Verification(@Nullable String clientId, @Nullable Long revision) {}

    record Snapshot(@Nullable List<ClientData> clientSyncDataList) {}

    static DistroMessage of(Operation operation, String key, @Nullable Object content) {
        byte[] json =
                content == null ? new byte[0] : JSON.writeValueAsString(content).getBytes(UTF_8);
        return new DistroMessage(operation, new Data(new Key(key, RESOURCE_TYPE), operation, json));
    }

    /**
     * Binds JSON to a record.
     *
     * @throws DecodeException naming the field that does not fit
     */
    static <T> T read(byte[] json, Class<T> type, String where) {
        try {
            JsonMapper mapper = type == Snapshot.class ? SNAPSHOT_JSON : JSON;
            return ClientData.required(mapper.readValue(json, type), where);
        } catch (JacksonException wrong) {
            String path =
                    wrong.getPath().stream()
                            .map(
                                    step ->
                                            step.getPropertyName() == null
                                                    ? "[" + step.getIndex() + "]"
                                                    : "." + step.getPropertyName())
                            .collect(Collectors.joining());
            throw new DecodeException("is malformed", where + path);
        }
    }

    String key() {
        Key key =
                ClientData.required(
                        ClientData.required(distroData, "distroData").distroKey(),
                        "distroData.distroKey");
        return ClientData.required(key.resourceKey(), "distroData.distroKey.resourceKey");
    }

    <T> T content(Class<T> type) {
        byte[] content = ClientData.required(distroData, "distroData").content();
        return read(ClientData.required(content, "distroData.content"), type, "distroData.content");
    }

    /** Sends this request to a server. */
    CompletableFuture<Payload> send(ServerRpc rpc, String server, Duration timeout) {
        return rpc.request(server, REQUEST, JSON.writeValueAsString(this), timeout);
    }
}
