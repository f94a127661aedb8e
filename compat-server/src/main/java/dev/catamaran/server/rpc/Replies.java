package dev.catamaran.server.rpc;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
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

    /** Messages of 2.x are flat; the transport has bounded their length. */
    private static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(32)
                                                    .build())
                                    .build())
                    .build();

    private Replies() {}

    /** A message as JSON; an empty object if it is none. */
    public static JsonNode read(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (JacksonException noJson) {
            return JSON.createObjectNode();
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

    public static Payload say(String type, JsonNode node) {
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
        node.put("resultCode", FAILED).put("errorCode", code).put("message", message);
        return say("ErrorResponse", node);
    }
}
