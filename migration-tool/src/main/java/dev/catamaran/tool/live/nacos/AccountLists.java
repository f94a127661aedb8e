package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.model.config.ContentKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Lists a server's users, roles and permissions, without passwords. It needs an admin's login. */
public record AccountLists(LiveServer server, ServerKind kind) {
    /** The fields that identify an entry of each list. */
    public static final Map<ContentKey.Type, List<String>> FIELDS =
            Map.of(
                    ContentKey.Type.USER, List.of("username"),
                    ContentKey.Type.ROLE, List.of("role", "username"),
                    ContentKey.Type.PERMISSION, List.of("role", "resource", "action"));

    private static final int PAGE_SIZE = 500;

    /** One of the lists of {@link #FIELDS}; empty only if the server has no such route. */
    public Optional<Set<ContentKey>> list(ContentKey.Type type) throws IOException {
        if (page(type, 1, 1).isNoRoute()) {
            return Optional.empty();
        }
        List<String> fields = Objects.requireNonNull(FIELDS.get(type));
        return Optional.of(
                Pages.all(
                        "the " + type.title() + "s",
                        number -> {
                            ServerReply reply = page(type, number, PAGE_SIZE).requireOk();
                            JsonNode json =
                                    kind.isV3() ? reply.anyJson().path("data") : reply.anyJson();
                            if (!json.path("totalCount").isNumber()) {
                                // the answer is not quoted, since it may hold password hashes
                                throw new IOException(reply.call() + " answered no list");
                            }
                            return new Pages.Page<>(
                                    json.path("pageItems")
                                            .valueStream()
                                            .map(
                                                    item ->
                                                            ContentKey.of(
                                                                    type,
                                                                    fields.stream()
                                                                            .map(
                                                                                    field ->
                                                                                            ConfigClient
                                                                                                    .text(
                                                                                                            item,
                                                                                                            field))
                                                                            .toList()))
                                            .toList(),
                                    json.path("totalCount").asInt());
                        }));
    }

    private ServerReply page(ContentKey.Type type, int number, int size) throws IOException {
        String path =
                kind.isV3()
                        ? "/v3/auth/" + type.title() + "/list"
                        : "/v1/auth/" + type.title() + "s";
        return server.call(ServerCall.get(path).with("search", "accurate").page(number, size));
    }
}
