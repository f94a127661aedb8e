package dev.catamaran.tool.config;

import static dev.catamaran.tool.config.ConfigClient.text;

import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The namespaces of a Nacos server, with their names and descriptions. */
public final class NamespaceClient {

    private final LiveServer server;
    private final boolean isV3;
    private final String path;

    NamespaceClient(LiveServer server, boolean isV3) {
        this.server = server;
        this.isV3 = isV3;
        this.path = isV3 ? "/v3/admin/core/namespace" : "/v1/console/namespaces";
    }

    /** All but the default namespace. Before 3.x, {@code public} among them is a separate one. */
    public List<Namespace> list() throws IOException {
        ServerReply reply = server.call(ServerCall.of("GET", isV3 ? path + "/list" : path));
        if (reply.isNoRoute()) {
            throw new RefusedException(
                    server.address()
                            + " has no list of namespaces. Name a server that runs with its"
                            + " console, or leave namespaces out");
        }
        JsonNode data = reply.json().path("data");
        if (!data.isArray()) {
            throw reply.unexpected();
        }
        List<Namespace> all = new ArrayList<>();
        for (JsonNode listed : data) {
            String id = text(listed, "namespace");
            if (!id.isEmpty() && !(isV3 && id.equals(ConfigKey.PUBLIC))) {
                all.add(
                        new Namespace(
                                id, text(listed, "namespaceShowName"), description(id, listed)));
            }
        }
        return all;
    }

    /** Older servers show the description only with a single namespace. */
    private String description(String id, JsonNode listed) throws IOException {
        if (isV3 || listed.path("namespaceDesc").isString()) {
            return text(listed, "namespaceDesc");
        }
        ServerCall call = ServerCall.of("GET", path).with("show", "all").with("namespaceId", id);
        return text(server.call(call).json(), "namespaceDesc");
    }

    /** Creates a namespace with its id, which needs Nacos 1.2 or later. */
    public void create(Namespace namespace) throws IOException {
        write(
                ServerCall.of("POST", path)
                        .with(isV3 ? "namespaceId" : "customNamespaceId", namespace.id())
                        .with("namespaceName", namespace.name())
                        .with("namespaceDesc", namespace.description()));
    }

    /** Sets the name and description of a namespace that exists. */
    public void update(Namespace namespace) throws IOException {
        write(
                ServerCall.of("PUT", path)
                        .with(isV3 ? "namespaceId" : "namespace", namespace.id())
                        .with(isV3 ? "namespaceName" : "namespaceShowName", namespace.name())
                        .with("namespaceDesc", namespace.description()));
    }

    private void write(ServerCall call) throws IOException {
        ServerReply reply = server.call(call);
        if (!ConfigClient.isTrue(reply)) {
            throw reply.unexpected();
        }
    }
}
