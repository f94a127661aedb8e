package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.Parallel;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/** A server's replicas of the gRPC clients that are connected to its peers. */
public record DistroClientReplicas(LiveServer server) {
    private static final int PARALLEL = 8;

    /**
     * Has a server before 2.3 drop replicas. Their owners send them again when they next verify
     * them, which is every 5 s.
     *
     * @param connections none of this server's own, whose instances would end
     */
    public void drop(Collection<String> connections) throws IOException {
        try (GrpcConnection connection = new GrpcConnection(server)) {
            Parallel.map(
                    connections,
                    PARALLEL,
                    id -> {
                        Map<String, ?> key =
                                Map.of(
                                        "resourceKey",
                                        id,
                                        "resourceType",
                                        "Nacos:Naming:v2:ClientData");
                        GrpcConnection.requireSuccess(
                                connection.request(
                                        "DistroDataRequest",
                                        Map.of(
                                                "dataOperation",
                                                "DELETE",
                                                "distroData",
                                                Map.of("type", "DELETE", "distroKey", key))));
                        return id;
                    });
        }
    }
}
