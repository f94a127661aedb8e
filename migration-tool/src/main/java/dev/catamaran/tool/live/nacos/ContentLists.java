package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Lists the names of a server's accounts and AI resources, without passwords. It needs an admin's
 * login. A further kind of content needs only a {@link ContentKey.Type} and a route here.
 */
public record ContentLists(LiveServer server, ServerKind kind) {

    /**
     * Where a kind is listed.
     *
     * @param oldPath the path before 3.x; empty if there is none
     * @param fields those that identify an entry
     */
    private record Route(String path, String oldPath, List<String> fields) {

        static Route account(String name, String... fields) {
            return new Route(
                    "/v3/auth/" + name + "/list", "/v1/auth/" + name + "s", List.of(fields));
        }

        static Route ai(String name, String field) {
            return new Route("/v3/admin/ai/" + name + "/list", "", List.of(field));
        }
    }

    private static final Map<ContentKey.Type, Route> ROUTES =
            Map.of(
                    ContentKey.Type.USER, Route.account("user", "username"),
                    ContentKey.Type.ROLE, Route.account("role", "role", "username"),
                    ContentKey.Type.PERMISSION,
                            Route.account("permission", "role", "resource", "action"),
                    ContentKey.Type.MCP_SERVER, Route.ai("mcp", "name"),
                    ContentKey.Type.AGENT, Route.ai("a2a", "name"),
                    ContentKey.Type.AGENT_SPEC, Route.ai("agentspecs", "name"),
                    ContentKey.Type.SKILL, Route.ai("skills", "name"),
                    ContentKey.Type.PROMPT, Route.ai("prompt", "promptKey"));

    private static final int PAGE_SIZE = 500;

    /** The longest page that every list of the AI registry gives. */
    private static final int AI_PAGE_SIZE = 50;

    public static Set<ContentKey.Type> types() {
        return ROUTES.keySet();
    }

    /**
     * Lists one of the {@link #types}; empty only if the server has no such route.
     *
     * @param namespaces those that may hold AI resources, besides the default one
     */
    public Optional<Set<ContentKey>> list(ContentKey.Type type, List<String> namespaces)
            throws IOException {
        Route route = Objects.requireNonNull(ROUTES.get(type));
        if ((!kind.isV3() && route.oldPath().isEmpty())
                || server.call(request(type, route, ConfigKey.PUBLIC).page(1, 1)).isNoRoute()) {
            return Optional.empty();
        }
        Set<String> scopes = new TreeSet<>(type.isAi() ? namespaces : List.of());
        scopes.remove("");
        scopes.add(ConfigKey.PUBLIC);
        Set<ContentKey> keys = new LinkedHashSet<>();
        for (String namespace : scopes) {
            keys.addAll(
                    Pages.all(
                            "the " + type.title() + "s",
                            number -> page(type, route, namespace, number)));
        }
        return Optional.of(keys);
    }

    private Pages.Page<ContentKey> page(
            ContentKey.Type type, Route route, String namespace, int number) throws IOException {
        ServerReply reply =
                server.call(
                                request(type, route, namespace)
                                        .page(number, type.isAi() ? AI_PAGE_SIZE : PAGE_SIZE))
                        .requireOk();
        JsonNode json = kind.isV3() ? reply.anyJson().path("data") : reply.anyJson();
        if (!json.path("totalCount").isNumber()) {
            // the answer is not quoted, since it may hold password hashes
            throw new IOException(reply.call() + " answered no list");
        }
        List<ContentKey> keys = new ArrayList<>();
        for (JsonNode item : json.path("pageItems")) {
            List<String> parts = new ArrayList<>(type.isAi() ? List.of(namespace) : List.of());
            route.fields().forEach(field -> parts.add(ConfigClient.text(item, field)));
            keys.add(ContentKey.of(type, parts));
        }
        return new Pages.Page<>(keys, json.path("totalCount").asInt());
    }

    private ServerCall request(ContentKey.Type type, Route route, String namespace) {
        ServerCall call = ServerCall.get(kind.isV3() ? route.path() : route.oldPath());
        return type.isAi()
                ? call.with("search", "blur").with("namespaceId", namespace)
                : call.with("search", "accurate");
    }
}
