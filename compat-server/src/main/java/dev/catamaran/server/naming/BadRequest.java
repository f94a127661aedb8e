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

    private BadRequest(int status, String text) {
        super(requireNonNull(text, "text is null"), null, false, false);
        this.status = status;
    }

    /** Something in the request is not allowed. */
    public static BadRequest illegal(String text) {
        return new BadRequest(ILLEGAL, "caused: " + text + ";");
    }

    /** Real servers answer 500 for what is not there. */
    public static BadRequest notFound(String text) {
        return new BadRequest(FAILED, "caused: " + text + ";");
    }

    /** The same in the status of a generation: Nacos 2.x answers 404. */
    public static BadRequest notFound(String text, Generation generation) {
        return new BadRequest(
                generation == Generation.V1 ? FAILED : NOT_FOUND, "caused: " + text + ";");
    }

    /** A documented limit is reached. */
    public static BadRequest overLimit(String text) {
        return new BadRequest(FAILED, text);
    }

    /** This member cannot answer yet; another may. */
    public static BadRequest notNow(String text) {
        return new BadRequest(NOT_NOW, "not now: " + text);
    }

    /** Something this version does not serve. */
    public static BadRequest notServed(String text) {
        return new BadRequest(NOT_IMPLEMENTED, text);
    }

    public int status() {
        return status;
    }

    public String text() {
        return requireNonNull(getMessage(), "text is null");
    }
}
