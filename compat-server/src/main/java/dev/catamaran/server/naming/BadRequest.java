package dev.catamaran.server.naming;

import static java.util.Objects.requireNonNull;

/**
 * A request that is refused for what it is, with the status and text a 1.4 server answers (spec:
 * legacy-raft 1.5). The handler of each protocol turns it into an answer.
 */
public final class BadRequest extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int ILLEGAL = 400;
    private static final int FAILED = 500;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int NOT_FOUND = 404;
    private static final int NOT_NOW = 503;

    private final int status;

    private final ErrorCode code;
    private final String reason;

    private BadRequest(int status, ErrorCode code, String reason, String text) {
        super(text, null, false, false);
        this.status = status;
        this.code = code;
        this.reason = reason;
    }

    private static BadRequest caused(int status, ErrorCode code, String reason) {
        return new BadRequest(status, code, reason, "caused: " + reason + ";");
    }

    private static BadRequest plain(int status, String text) {
        return new BadRequest(status, ErrorCode.SERVER_ERROR, text, text);
    }

    /** Something in the request is not allowed. */
    public static BadRequest illegal(String text) {
        return illegal(ErrorCode.PARAMETER_INVALID, text);
    }

    /** The same with a code of its own in the v2 API. */
    public static BadRequest illegal(ErrorCode code, String text) {
        return caused(ILLEGAL, code, text);
    }

    /** Real servers answer 500 for what is not there. */
    public static BadRequest notFound(String text) {
        return notFound(text, Generation.V1);
    }

    /** The same in the status of a generation: Nacos 2.x answers 404. */
    public static BadRequest notFound(String text, Generation generation) {
        return caused(
                generation == Generation.V1 ? FAILED : NOT_FOUND,
                ErrorCode.RESOURCE_NOT_FOUND,
                text);
    }

    /** A documented limit is reached. */
    public static BadRequest overLimit(String text) {
        return plain(FAILED, text);
    }

    /** An operator has switched a service off. */
    public static BadRequest disabled() {
        return caused(FAILED, ErrorCode.SERVER_ERROR, "service is disabled now.");
    }

    /** This member cannot answer yet; another may. */
    public static BadRequest notNow(String text) {
        return plain(NOT_NOW, "not now: " + text);
    }

    /** Something this version does not serve. */
    public static BadRequest notServed(String text) {
        return plain(NOT_IMPLEMENTED, text);
    }

    public ErrorCode code() {
        return code;
    }

    /** The text without the wrapping of Nacos 1.x. */
    public String reason() {
        return reason;
    }

    public int status() {
        return status;
    }

    public String text() {
        return requireNonNull(getMessage(), "text is null");
    }
}
