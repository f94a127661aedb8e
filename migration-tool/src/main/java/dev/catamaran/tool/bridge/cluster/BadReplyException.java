package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;

/** A server works, but refused this one request or answered it with something unusable. */
public final class BadReplyException extends IOException {

    private final int status;

    /** The same failure in other words. */
    public BadReplyException(String message, BadReplyException cause) {
        super(message, cause);
        status = cause.status;
    }

    BadReplyException(ServerReply reply) {
        super(reply.unexpected().getMessage());
        status = reply.status();
    }

    BadReplyException(ServerReply reply, String problem) {
        super(reply.call() + " answered " + problem + ": " + reply.shown());
        status = reply.status();
    }

    public int status() {
        return status;
    }
}
