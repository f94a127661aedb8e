package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The instance lists that a server of 2.x or 3.x has cached. A starting server can build one before
 * it has loaded the edits from its raft snapshot, and then serves offline instances and old weights
 * until the service's next push.
 */
public record InstanceListCache(LiveServer server) {
    private static final int PARALLEL = 8;

    /**
     * Causes a push by subscribing for a moment. The lists follow within a second.
     *
     * @param services only ones that this server has, since it would create any other as ephemeral
     */
    public void refresh(Collection<ServiceKey> services) throws IOException {
        try (GrpcConnection connection = GrpcConnection.withNamingClient(server)) {
            List<JsonNode> answers =
                    Parallel.map(
                            services,
                            PARALLEL,
                            service -> {
                                JsonNode answer = subscribe(connection, service, true);
                                // the push is built half a second later, and then has no receiver
                                // whose
                                // silence the server would log
                                subscribe(connection, service, false);
                                return answer;
                            });
            // only now, so that one refusal does not keep the other lists stale
            for (JsonNode answer : answers) {
                GrpcConnection.requireSuccess(answer);
            }
        }
    }

    private static JsonNode subscribe(GrpcConnection connection, ServiceKey service, boolean on)
            throws IOException {
        // no instance is in this cluster, which keeps the answers small
        return connection.request(
                "SubscribeServiceRequest",
                Map.of(
                        "namespace",
                        service.namespace(),
                        "groupName",
                        service.group(),
                        "serviceName",
                        service.name(),
                        "clusters",
                        "catamaran-none",
                        "subscribe",
                        on));
    }
}
