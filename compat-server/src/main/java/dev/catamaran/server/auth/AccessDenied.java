package dev.catamaran.server.auth;

import static java.util.Objects.requireNonNull;

/**
 * A call that is refused for who makes it. Nacos's console and clients compare some of the texts.
 */
public final class AccessDenied extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public static final int FORBIDDEN = 403;

    /** The member cannot tell yet; another may. */
    public static final int UNAVAILABLE = 503;

    private final int status;

    private AccessDenied(int status, String reason) {
        super(reason, null, false, false);
        this.status = status;
    }

    public static AccessDenied because(String reason) {
        return new AccessDenied(FORBIDDEN, reason);
    }

    static AccessDenied notNow(String reason) {
        return new AccessDenied(UNAVAILABLE, "not now: " + reason);
    }

    public int status() {
        return status;
    }

    public String reason() {
        return requireNonNull(getMessage());
    }
}
