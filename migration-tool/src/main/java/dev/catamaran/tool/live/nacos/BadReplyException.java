package dev.catamaran.tool.live.nacos;

import java.io.IOException;

/** A server works, but refused this one request or answered it with something unusable. */
public final class BadReplyException extends IOException {

    private final transient ServerReply reply;

    /** The same failure in other words. */
    public BadReplyException(String message, BadReplyException cause) {
        super(message, cause);
        reply = cause.reply;
    }

    public BadReplyException(ServerReply reply) {
        super(reply.unexpected().getMessage());
        this.reply = reply;
    }

    BadReplyException(ServerReply reply, String problem) {
        super(reply.call() + " answered " + problem + ": " + reply.shown());
        this.reply = reply;
    }

    /** The failure for an answer that cannot be used; a refusal if rights are lacking. */
    static IOException of(ServerReply reply) {
        return reply.isForbidden() ? reply.unexpected() : new BadReplyException(reply);
    }

    public int status() {
        return reply.status();
    }

    public boolean says(Condition condition) {
        return reply.says(condition);
    }
}
