package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The second view that Nacos 2.2 and later have of persistent instances: one client for each
 * address. The raft log fills it directly, while the lists of services go through an index.
 */
public final class PersistentClients {

    private static final String PERSISTENT = "#false";

    private final LiveServer server;
    private final String base;

    public PersistentClients(LiveServer server, ServerKind kind) {
        this.server = server;
        this.base = kind.isV3() ? "/v3/admin/ns/client" : "/v2/ns/client";
    }

    /** Each as {@code ip:port}; empty if the server has no such list or does not let us read it. */
    public Optional<List<String>> addresses() throws IOException {
        ServerReply reply = server.call(ServerCall.of("GET", base + "/list"));
        if (reply.isNoRoute() || reply.isForbidden()) {
            return Optional.empty();
        }
        return Optional.of(
                reply.data()
                        .valueStream()
                        .map(id -> id.asString(""))
                        .filter(id -> id.endsWith(PERSISTENT))
                        .map(id -> id.substring(0, id.length() - PERSISTENT.length()))
                        .toList());
    }

    /** The services in which this address is registered; none if it has gone meanwhile. */
    public List<ServiceKey> services(String address) throws IOException {
        ServerReply reply =
                server.call(
                        ServerCall.of("GET", base + "/publish/list")
                                .with("clientId", address + PERSISTENT));
        List<ServiceKey> keys = new ArrayList<>();
        if (reply.isOk() || !reply.text().contains("not exist")) {
            for (JsonNode service : reply.data()) {
                keys.add(
                        ServiceKey.of(
                                either(service, "namespaceId", "namespace"),
                                either(service, "groupName", "group"),
                                service.path("serviceName").asString("")));
            }
        }
        return keys;
    }

    private static String either(JsonNode service, String nameIn3x, String nameIn2x) {
        return service.path(nameIn3x).asString(service.path(nameIn2x).asString(""));
    }
}
