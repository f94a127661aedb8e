package dev.catamaran.server.web;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.util.RawValue;

/**
 * What real servers put round the data of their answers: one form for the calls of v1 that are not
 * about names, another for all of v2 (spec: jraft-groups 8.1).
 */
public final class Envelope {

    /** Code of v2 for a state in which a call cannot be followed. */
    public static final int ILLEGAL_STATE = 23_000;

    /** Code of v2 for everything without a code of its own. */
    public static final int SERVER_ERROR = 30_000;

    private static final int OK = 200;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final MediaType TYPE =
            new MediaType("application", "json", StandardCharsets.UTF_8);

    private Envelope() {}

    /** Text as data. */
    public static String text(String text) {
        return StringNode.valueOf(text).toString();
    }

    /**
     * A success in v1.
     *
     * @param data JSON
     */
    public static ResponseEntity<String> v1(String data) {
        return of(OK, OK, null, data);
    }

    /** A failure in v1: the status stays 200, the code stands inside. */
    public static ResponseEntity<String> v1Failed(int code, String message) {
        return of(OK, code, message, "null");
    }

    /**
     * A success in v2.
     *
     * @param data JSON
     */
    public static ResponseEntity<String> v2(String data) {
        return of(OK, 0, "success", data);
    }

    /**
     * A failure in v2.
     *
     * @param status HTTP status
     * @param code one of the codes of v2
     * @param message what the code means
     * @param because what happened, and what to do
     */
    public static ResponseEntity<String> v2Failed(
            int status, int code, String message, String because) {
        return of(status, code, message, text(because));
    }

    /** A failure in v2 of which there is nothing to say but what it is. */
    public static ResponseEntity<String> v2Failed(int status, int code, String message) {
        return of(status, code, message, "null");
    }

    private static ResponseEntity<String> of(
            int status, int code, @Nullable String message, String data) {
        ObjectNode node = JSON.createObjectNode();
        node.put("code", code);
        node.put("message", message);
        node.putRawValue("data", new RawValue(data));
        return ResponseEntity.status(status)
                .contentType(TYPE)
                .body(JSON.writeValueAsString((JsonNode) node));
    }
}
