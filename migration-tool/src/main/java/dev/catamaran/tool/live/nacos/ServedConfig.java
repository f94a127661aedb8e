package dev.catamaran.tool.live.nacos;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The requests that an application makes for one config in the default namespace. Unlike {@link
 * ConfigClient} it reads from the server's cache, which follows a publish after a moment.
 */
public record ServedConfig(String group, String dataId, ServerKind kind) {

    private static final String V3_ADMIN = "/v3/admin/cs/config";

    /** For a server of 1.x or 2.x. */
    public ServedConfig(String group, String dataId) {
        this(group, dataId, ServerKind.ANY_WITH_V1);
    }

    public ServerCall publication(String content) {
        return call("POST", V3_ADMIN).with("content", content);
    }

    public ServerCall reading() {
        return call("GET", "/v3/client/cs/config");
    }

    public ServerCall removal() {
        return call("DELETE", V3_ADMIN);
    }

    /** The poll of an HTTP client that has no content yet. Only the v1 API has it. */
    public ServerCall longPoll(Duration hold) {
        return ServerCall.of("POST", ConfigClient.V1 + "/listener")
                .inQuery("group", group)
                .header("Long-Pulling-Timeout", Long.toString(hold.toMillis()))
                .with("Listening-Configs", dataId + "\2" + group + "\2\1");
    }

    /** The content that clients get; empty if there is no such config. */
    public Optional<String> read(Transport transport) throws IOException {
        return content(transport.send(reading()));
    }

    /** The content in an answer to {@link #reading}; empty if there is no such config. */
    public Optional<String> content(ServerReply reply) throws IOException {
        if (reply.status() == 404 || (kind.isV3() && reply.code() == ConfigClient.V3_NOT_FOUND)) {
            return Optional.empty();
        }
        return Optional.of(
                kind.isV3() ? reply.data().path("content").asString("") : reply.requireOk().text());
    }

    private ServerCall call(String method, String pathOf3x) {
        return ServerCall.of(method, kind.isV3() ? pathOf3x : ConfigClient.V1)
                .inQuery("dataId", dataId)
                .inQuery(kind.isV3() ? "groupName" : "group", group);
    }
}
