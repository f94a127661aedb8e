package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;

/** A server works, but refused this one request or answered it with something unusable. */
public final class BadReplyException extends IOException {

    public BadReplyException(String message) {
        super(message);
    }

    BadReplyException(ServerReply reply) {
        super(reply.unexpected().getMessage());
    }

    BadReplyException(ServerReply reply, String problem) {
        super(reply.call() + " answered " + problem + ": " + reply.shown());
    }
}
