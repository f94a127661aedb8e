package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Finds out what a server is from what it answers; changes nothing. */
public final class Detection {

    /** Where a member tells of itself; a 3.x server that runs without its console only here. */
    private static final List<String> SELF =
            List.of(ClusterApi.SELF, "/v2/core/cluster/node/self", ClusterApi.SELF_V3);

    private Detection() {}

    /**
     * What the server is.
     *
     * @throws RefusedException if it answers nothing by which a registry is known
     * @throws IOException if it cannot be reached
     */
    public static ServerKind of(LiveServer server) throws IOException {
        // a member that is out of service answers only beside the context path
        Optional<ServerKind> member = memberIfReachable(server);
        if (member.isPresent()) {
            return member.get();
        }
        // waits for a server that is only just starting, and fails for one that is not there
        ServerReply state = server.call(ServerCall.get(ServerApi.STATE));
        if (state.redirect().isPresent()) {
            throw new RefusedException(
                    server.address() + " is not the server itself. " + state.redirect().get());
        }
        member = member(server);
        if (member.isPresent()) {
            return member.get();
        }
        String version = version(state);
        if (version.isEmpty()) {
            version = version(server, ServerApi.STATE_V3);
        }
        for (String self : SELF) {
            if (version.isEmpty()) {
                version = version(server, self);
            }
        }
        return version.isEmpty() ? byTraits(server) : byVersion(server, version);
    }

    /** Outside the context path a gateway may answer anything, so only a member's status counts. */
    private static Optional<ServerKind> member(LiveServer server) throws IOException {
        ServerReply status = server.probe(ServerCall.atRoot("/catamaran/v1/status"));
        return status.isOk() && status.anyJson().has("phase")
                ? Optional.of(
                        new ServerKind(
                                Generation.CATAMARAN,
                                status.anyJson().path("version").asString("")))
                : Optional.empty();
    }

    private static Optional<ServerKind> memberIfReachable(LiveServer server)
            throws RefusedException {
        try {
            return member(server);
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            // the next request waits for the server, and reports it if it stays away
            return Optional.empty();
        }
    }

    private static String version(LiveServer server, String path) throws IOException {
        return version(server.once(ServerCall.of("GET", path)));
    }

    private static String version(ServerReply reply) {
        JsonNode json = reply.jsonIfOk();
        JsonNode inner = json.has("data") ? json.path("data") : json;
        return inner.path("version")
                .asString(inner.path("extendInfo").path("version").asString(""));
    }

    private static ServerKind byVersion(LiveServer server, String version) throws RefusedException {
        if (NacosReleases.hasListedMajor(version)) {
            Generation withV1 = Trait.SERVES_GRPC.test(version) ? Generation.V2X : Generation.V1X;
            return new ServerKind(Trait.NACOS_3.test(version) ? Generation.V3X : withV1, version);
        }
        throw new RefusedException(
                server.address()
                        + " says it has version "
                        + version
                        + "; servers from 1.0 to 3.x are known. Name a server of one of these");
    }

    /**
     * A 1.x without its console says no version, but has a raft; a 2.x counts clients; a 3.x has
     * the administrators' interface, and answers some of v1 too.
     */
    private static ServerKind byTraits(LiveServer server) throws IOException {
        ServerReply admin = server.once(ServerCall.of("GET", "/v3/admin/ns/ops/metrics"));
        if (admin.isOk() && admin.code() == 0) {
            return new ServerKind(Generation.V3X, "");
        }
        if (new LegacyRaft(server::once).peerStates().isPresent()) {
            return new ServerKind(Generation.V1X, "");
        }
        ServerReply metrics = server.once(ServerCall.get(ServerApi.METRICS));
        if (metrics.isOk() && metrics.anyJson().has("status")) {
            boolean clients = metrics.anyJson().has("clientCount");
            return new ServerKind(clients ? Generation.V2X : Generation.V1X, "");
        }
        throw new RefusedException(
                server.address()
                        + " answers, but not as a registry. Check the address, its port and the"
                        + " path before /v1 (http://host:8848/nacos)");
    }
}
