package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.InstanceKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * The clients behind ephemeral instances at a server of 2.x or 3.x. A client is a gRPC connection,
 * or an address that sends HTTP heartbeats. Servers before 2.2 tell only an address's owner.
 */
public record NamingClients(Transport transport, ServerKind kind) {

    /** Nacos marks an instance as unhealthy after this time without a heartbeat. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(15);

    private ServerCall get(String path) {
        return ServerCall.get((kind.isV3() ? "/v3/admin/ns/client" : "/v2/ns/client") + path);
    }

    /**
     * The ids of all clients, also those of other servers; empty if the server has no such list.
     */
    public Optional<List<String>> ids() throws IOException {
        ServerReply reply = transport.send(get("/list"));
        return reply.isNoRoute()
                ? Optional.empty()
                : Optional.of(reply.data().valueStream().map(id -> id.asString("")).toList());
    }

    /** The gRPC connections that have registered an instance; none if the server cannot tell. */
    public List<String> connectionsOf(InstanceKey key) throws IOException {
        ServerReply reply =
                transport.send(
                        withAddress(get("/service/publisher/list").apart(key.service()), key));
        return reply.isNoRoute()
                ? List.of()
                : reply.data()
                        .valueStream()
                        .map(client -> client.path("clientId").asString(""))
                        .filter(id -> !id.contains("#"))
                        .toList();
    }

    /** The server to which heartbeats for this instance's address are forwarded. */
    public String ownerOf(InstanceKey key) throws IOException {
        JsonNode answer =
                kind.isV3()
                        ? transport.send(withAddress(get("/distro"), key)).data()
                        : transport
                                .send(
                                        withAddress(
                                                ServerCall.get("/v1/ns/operator/distro/client"),
                                                key))
                                .json();
        return answer.path("responsibleServer").asString("");
    }

    /** Whether this server, as the owner, says that the address has stopped sending heartbeats. */
    public boolean isSilent(InstanceKey key) throws IOException {
        return isSilent(key, HEARTBEAT_TIMEOUT);
    }

    /** The same for another length of the silence. */
    public boolean isSilent(InstanceKey key, Duration silence) throws IOException {
        ServerReply reply = transport.send(get("").with("clientId", key.address() + "#true"));
        OptionalLong lastMs = reply.jsonIfOk().at("/data/lastUpdatedTime").longValueOpt();
        return lastMs.isPresent()
                && new ServerApi(transport, kind)
                        .clock()
                        .filter(now -> now.minus(silence).toEpochMilli() > lastMs.getAsLong())
                        .isPresent();
    }

    private static ServerCall withAddress(ServerCall call, InstanceKey key) {
        return call.with("ip", key.ip()).with("port", Integer.toString(key.port()));
    }
}
