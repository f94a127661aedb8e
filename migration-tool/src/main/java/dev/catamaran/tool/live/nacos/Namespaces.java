package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Namespace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The namespaces that a server shows to operators. Services and configs may lie in others as well:
 * Nacos asks for none to be created first, but what lies in them is found in no console.
 */
public record Namespaces(LiveServer server, ServerKind kind) {

    /**
     * All but the default namespace. Before 3.x, {@code public} among them is a separate one for
     * configs. Descriptions may be left out: see {@link #described}.
     *
     * @return empty only if the server has no such route
     * @throws IOException if the list exists and cannot be read
     */
    public Optional<List<Namespace>> list() throws IOException {
        ServerReply reply = server.call(listing());
        if (reply.isNoRoute()) {
            return Optional.empty();
        }
        return Optional.of(parse(reply).orElseThrow(reply::unexpected));
    }

    /** The ids of {@link #list()}. */
    public Optional<List<String>> ids() throws IOException {
        return list().map(Namespaces::ids);
    }

    /** The ids if the server gives them at once, for callers that lose nothing without them. */
    public Optional<List<String>> idsIfAvailable() throws IOException {
        return parse(server.probe(listing())).map(Namespaces::ids);
    }

    /** The ID under which the server keeps its default namespace; empty if it does not say. */
    public Optional<String> defaultId() throws IOException {
        return server.probe(listing())
                .jsonIfOk()
                .path("data")
                .valueStream()
                .filter(listed -> listed.path("type").asInt(-1) == 0)
                .findFirst()
                .map(listed -> listed.path("namespace").asString(""));
    }

    private static List<String> ids(List<Namespace> all) {
        return all.stream().map(Namespace::id).toList();
    }

    /** A listed namespace with its description, which the list of an older server leaves out. */
    public Namespace described(Namespace listed) throws IOException {
        if (kind.isV3() || !listed.description().isEmpty()) {
            return listed;
        }
        ServerCall detail =
                ServerCall.get(path()).with("show", "all").with("namespaceId", listed.id());
        String description = server.call(detail).json().path("namespaceDesc").asString("");
        return new Namespace(listed.id(), listed.name(), description);
    }

    /**
     * Nacos first counts the configs of each namespace, and goes on after a caller has given up.
     */
    private ServerCall listing() {
        return ServerCall.get(kind.isV3() ? path() + "/list" : path())
                .allowing(Duration.ofMinutes(3));
    }

    private Optional<List<Namespace>> parse(ServerReply reply) {
        JsonNode data = reply.jsonIfOk().path("data");
        if (!data.isArray()) {
            return Optional.empty();
        }
        List<Namespace> all = new ArrayList<>();
        for (JsonNode listed : data) {
            String id = listed.path("namespace").asString("");
            if (!id.isBlank() && !(kind.isV3() && id.equals(ConfigKey.PUBLIC))) {
                String name = listed.path("namespaceShowName").asString("");
                all.add(new Namespace(id, name, listed.path("namespaceDesc").asString("")));
            }
        }
        return Optional.of(all);
    }

    /** Creates one with its id, which needs Nacos 1.2 or later. */
    public void create(Namespace namespace) throws IOException {
        server.call(creation(namespace)).requireTrue();
    }

    /** Like {@link #create}, but returns why the server did not take it; empty if it did. */
    public Optional<String> tryCreate(Namespace namespace) throws IOException {
        ServerReply reply = server.call(creation(namespace));
        return reply.isTrue()
                ? Optional.empty()
                : Optional.ofNullable(reply.unexpected().getMessage());
    }

    private ServerCall creation(Namespace namespace) {
        return ServerCall.of("POST", path())
                .with(kind.isV3() ? "namespaceId" : "customNamespaceId", namespace.id())
                .with("namespaceName", namespace.name())
                .with("namespaceDesc", namespace.description());
    }

    /** Sets the name and description of a namespace that exists. */
    public void update(Namespace namespace) throws IOException {
        ServerCall call =
                ServerCall.of("PUT", path())
                        .with(kind.isV3() ? "namespaceId" : "namespace", namespace.id())
                        .with(kind.isV3() ? "namespaceName" : "namespaceShowName", namespace.name())
                        .with("namespaceDesc", namespace.description());
        server.call(call).requireTrue();
    }

    private String path() {
        return kind.isV3() ? "/v3/admin/core/namespace" : "/v1/console/namespaces";
    }
}
