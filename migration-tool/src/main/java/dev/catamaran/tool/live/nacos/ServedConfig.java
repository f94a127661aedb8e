package dev.catamaran.tool.live.nacos;

import java.io.IOException;
import java.util.Optional;

/**
 * The requests that an application makes for one config in the default namespace of a server of 1.x
 * or 2.x. Unlike {@link ConfigClient} it reads from the server's cache, which follows a publish
 * after a moment.
 */
public record ServedConfig(String group, String dataId) {

    public ServerCall publication(String content) {
        return call("POST").with("content", content);
    }

    public ServerCall reading() {
        return call("GET");
    }

    public ServerCall removal() {
        return call("DELETE");
    }

    /** The content that clients get; empty if there is no such config. */
    public Optional<String> read(Transport transport) throws IOException {
        ServerReply reply = transport.send(reading());
        return reply.status() == 404 ? Optional.empty() : Optional.of(reply.requireOk().text());
    }

    private ServerCall call(String method) {
        return ServerCall.of(method, ConfigClient.V1)
                .inQuery("dataId", dataId)
                .inQuery("group", group);
    }
}
