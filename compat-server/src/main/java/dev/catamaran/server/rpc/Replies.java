package dev.catamaran.server.rpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What every answer of 2.x over gRPC has in common (spec: jraft-groups 7.1). */
public final class Replies {

    /** This member does not answer clients yet, or not now. */
    public static final int NOT_SERVING = 300;

    /** Nothing is known of the connection; a client sets up another then. */
    public static final int UNKNOWN_CONNECTION = 301;

    /** Nobody here answers this kind of message. */
    public static final int NO_HANDLER = 302;

    public static final int ILLEGAL = 400;
    public static final int FAILED = 500;

    private static final int OK = 200;

    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    /** A token of two bytes can take sixty in a tree, so the length alone is no bound. */
    private static final JsonMapper JSON = mapper(50_000);

    /** A full batch of 20,000 instances with 20 labels each has fewer tokens. */
    public static final int MAX_BATCH_TOKENS = 1_500_000;

    private static final JsonMapper BATCH_JSON = mapper(MAX_BATCH_TOKENS);

    private Replies() {}

    /** Messages of 2.x are flat; the transport has bounded their length. */
    private static JsonMapper mapper(int maxTokens) {
        StreamReadConstraints limits =
                StreamReadConstraints.builder()
                        .maxNestingDepth(32)
                        .maxTokenCount(maxTokens)
                        .build();
        return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
                .build();
    }

    /** A message as JSON; an empty object if it is none, or is past the parser's limits. */
    public static JsonNode read(byte[] json) {
        return readRequest(json).orElseGet(JSON::createObjectNode);
    }

    /** Like {@link #read}, but empty if the message is past the parser's limits. */
    public static Optional<JsonNode> readRequest(byte[] json) {
        return parse(JSON, json);
    }

    /** Like {@link #readRequest}, with the limits of a batch of instances. */
    public static Optional<JsonNode> readBatch(byte[] json) {
        return parse(BATCH_JSON, json);
    }

    private static Optional<JsonNode> parse(JsonMapper mapper, byte[] json) {
        try {
            return Optional.of(mapper.readTree(json));
        } catch (StreamConstraintsException tooLarge) {
            return Optional.empty();
        } catch (JacksonException noJson) {
            return Optional.of(mapper.createObjectNode());
        }
    }

    /** The beginning of a good answer to a message. */
    public static ObjectNode ok(JsonNode asked) {
        ObjectNode node = JSON.createObjectNode();
        node.put("resultCode", OK).put("errorCode", 0);
        if (asked.path("requestId").isString()) {
            node.put("requestId", asked.path("requestId").asString());
        }
        return node;
    }

    /** Whether an answer is a good one. */
    public static boolean isOk(Payload answer) {
        return read(answer.json()).path("resultCode").asInt(0) == OK;
    }

    /**
     * A request or a reply, completed with the fields that Nacos always sends: the Rust SDK drops a
     * request without {@code headers}, and the Go SDK up to 2.2.4 reads only {@code success}.
     */
    public static Payload say(String type, JsonNode message) {
        ObjectNode node = message.asObject();
        if (type.endsWith("Request")) {
            node.putObject("headers");
        } else {
            node.put("success", node.path("resultCode").asInt(0) == OK);
        }
        return Payload.of(type, node.toString());
    }

    /** The answer to a kind of message that nobody here answers. */
    public static Payload noHandler(String type) {
        return error(NO_HANDLER, "no handler of " + type + " here");
    }

    /**
     * A refusal.
     *
     * @param code why, as clients and servers of 2.x tell reasons apart
     * @param message for a person
     */
    public static Payload error(int code, String message) {
        ObjectNode node = JSON.createObjectNode();
        // Nacos repeats the code of a bad parameter as the result
        node.put("resultCode", code == ILLEGAL ? ILLEGAL : FAILED);
        node.put("errorCode", code).put("message", message);
        return say("ErrorResponse", node);
    }

    /** The request that tells a client from 2.3 on what this server can do. */
    public static ObjectNode abilities() {
        ObjectNode request = JSON.createObjectNode().put("module", "internal");
        request.putObject("abilityTable").put("supportPersistentInstanceByGrpc", true);
        return request;
    }

    /**
     * Ends a client's stream so that it connects again. The Python SDK does so only after an error.
     */
    public static void breakStream(StreamObserver<Payload> out, String reason) {
        try {
            out.onError(Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
        } catch (RuntimeException endedAlready) {
            LOG.debug("client-gone", endedAlready);
        }
    }
}
