package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

/**
 * An answer to an operator.
 *
 * @param status HTTP status
 * @param json the body
 */
public record OpsAnswer(int status, String json) {

    public static final int OK = 200;
    public static final int ILLEGAL = 400;
    public static final int REFUSED = 409;
    static final int UNKNOWN = 500;
    public static final int NOT_NOW = 503;

    public OpsAnswer {
        requireNonNull(json, "json is null");
    }
}
