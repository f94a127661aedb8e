package dev.catamaran.tool.live;

import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * The namespaces that a server shows to operators. Records may lie in others as well: naming asks
 * for none to be created first, but what lies in them is found in no console.
 */
public final class Namespaces {

    /**
     * A namespace as the console shows it.
     *
     * @param id {@code public} for the default namespace, which 1.x and 2.x list with an empty id
     */
    public record Namespace(String id, String name, String description) {}

    private static final String V1 = "/v1/console/namespaces";
    private static final String V3 = "/v3/admin/core/namespace";

    private final LiveServer server;
    private final boolean isV3;

    public Namespaces(LiveServer server, ServerKind kind) {
        this(server, kind.generation() == Generation.V3X);
    }

    Namespaces(LiveServer server, boolean isV3) {
        this.server = server;
        this.isV3 = isV3;
    }

    /**
     * The namespaces that the server shows; empty only if it has no such route.
     *
     * @throws IOException if the list exists and cannot be read
     */
    public Optional<List<Namespace>> list() throws IOException {
        ServerReply reply = server.call(listing());
        if (reply.isNoRoute()) {
            return Optional.empty();
        }
        return Optional.of(parse(reply).orElseThrow(reply::unexpected));
    }

    /** A listed namespace with its description, which the list of a 1.x server leaves out. */
    public Namespace described(Namespace listed) throws IOException {
        if (isV3 || !listed.description().isEmpty()) {
            return listed;
        }
        ServerCall detail =
                ServerCall.of("GET", V1).with("show", "all").with("namespaceId", listed.id());
        return new Namespace(
                listed.id(),
                listed.name(),
                server.call(detail).anyJson().path("namespaceDesc").asString(""));
    }

    /** The ids of {@link #list()}. */
    public Optional<SortedSet<String>> listed() throws IOException {
        return list().map(Namespaces::ids);
    }

    /** The ids if the server gives them at once, for callers that lose nothing without them. */
    Optional<SortedSet<String>> listedIfAvailable() throws IOException {
        return parse(server.probe(listing())).map(Namespaces::ids);
    }

    private ServerCall listing() {
        return ServerCall.of("GET", isV3 ? V3 + "/list" : V1);
    }

    private static Optional<List<Namespace>> parse(ServerReply reply) {
        JsonNode data = reply.anyJson().path("data");
        if (!reply.isOk() || !data.isArray()) {
            return Optional.empty();
        }
        List<Namespace> all = new ArrayList<>();
        for (JsonNode namespace : data) {
            String listed = namespace.path("namespace").asString("");
            String id = listed.isBlank() ? ServiceKey.DEFAULT_NAMESPACE : listed;
            all.add(
                    new Namespace(
                            id,
                            namespace.path("namespaceShowName").asString(id),
                            namespace.path("namespaceDesc").asString("")));
        }
        return Optional.of(all);
    }

    private static SortedSet<String> ids(List<Namespace> all) {
        return new TreeSet<>(all.stream().map(Namespace::id).toList());
    }

    /**
     * Creates one, named like its id.
     *
     * @return why the server did not take it; empty if it did
     */
    public Optional<String> create(String id) throws IOException {
        return create(new Namespace(id, id, ""));
    }

    /**
     * Creates one.
     *
     * @return why the server did not take it; empty if it did
     */
    public Optional<String> create(Namespace namespace) throws IOException {
        String id = namespace.id();
        ServerReply reply =
                server.call(
                        ServerCall.of("POST", isV3 ? V3 : V1)
                                .with("customNamespaceId", id)
                                // the name of the same thing in 3.x
                                .with("namespaceId", id)
                                .with("namespaceName", namespace.name())
                                .with("namespaceDesc", namespace.description()));
        boolean taken =
                reply.isOk()
                        && (reply.text().strip().equals("true")
                                || reply.anyJson().path("data").asBoolean(false));
        return taken ? Optional.empty() : Optional.of(reply.unexpected().getMessage());
    }
}
