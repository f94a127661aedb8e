package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Controls when a server of 2.x or 3.x deletes an operator's edit of an ephemeral instance.
 *
 * <p>When a gRPC connection closes, every server schedules the edits of its instances for deletion
 * in 60 s. Only a later registration at that same server reliably cancels this, so a client that
 * merely reconnects loses its offline flag and weight. No API shows either the edits or the
 * schedule. This class therefore registers each address for a moment, on a connection of its own.
 * It writes no edit, so whatever operators and applications change meanwhile stays in force.
 */
public record EditExpiry(LiveServer server) {

    private static final int PARALLEL = 8;
    private static final String PLACEHOLDER_IP = "127.0.3.1";
    private static final String REGISTER = "registerInstance";
    private static final String DEREGISTER = "deregisterInstance";

    /** The error code for a name or a kind of service that no gRPC client can have registered. */
    private static final int INVALID_PARAMETER = 400;

    /** Nacos replicates a client one second after its last change. */
    private static final Duration REPLICATION = Duration.ofMillis(1_500);

    /** Fails unless the server takes the calls of {@link #cancel}. */
    public void requireAccess() throws IOException {
        try (GrpcConnection connection = new GrpcConnection(server)) {
            connection.requireAnswer();
        }
    }

    /** Keeps the edits of these instances. Hold pushes meanwhile, or consumers see them twice. */
    public void cancel(Collection<InstanceKey> instances) throws IOException {
        try (GrpcConnection connection = GrpcConnection.withNamingClient(server)) {
            Parallel.map(
                    instances.stream()
                            .collect(Collectors.groupingBy(InstanceKey::service))
                            .entrySet(),
                    PARALLEL,
                    service -> {
                        for (InstanceKey instance : service.getValue()) {
                            send(connection, REGISTER, instance);
                        }
                        // A connection has one instance per service. Replacing it schedules no
                        // deletion, whereas deregistering it would.
                        InstanceKey placeholder =
                                new InstanceKey(
                                        service.getKey(),
                                        PLACEHOLDER_IP,
                                        9,
                                        service.getValue().get(0).cluster());
                        send(connection, REGISTER, placeholder);
                        send(connection, DEREGISTER, placeholder);
                        return true;
                    });
            // a peer that still has an earlier state of this connection would schedule deletions at
            // its close
            TimeUnit.MILLISECONDS.sleep(REPLICATION.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Schedules the deletion again, for instances that have ended. */
    public void schedule(Collection<InstanceKey> instances) throws IOException {
        try (GrpcConnection connection = GrpcConnection.withNamingClient(server)) {
            for (InstanceKey instance : instances) {
                send(connection, REGISTER, instance);
                send(connection, DEREGISTER, instance);
            }
        }
    }

    private static void send(GrpcConnection connection, String type, InstanceKey key)
            throws IOException {
        Map<String, ?> unusable =
                Map.of(
                        "ip",
                        key.ip(),
                        "port",
                        key.port(),
                        "clusterName",
                        key.cluster(),
                        "enabled",
                        false,
                        "healthy",
                        false);
        ServiceKey service = key.service();
        JsonNode response =
                connection.request(
                        "InstanceRequest",
                        Map.of(
                                "type",
                                type,
                                "namespace",
                                service.namespace(),
                                "groupName",
                                service.group(),
                                "serviceName",
                                service.name(),
                                "instance",
                                unusable));
        if (response.path("errorCode").asInt(0) != INVALID_PARAMETER) {
            GrpcConnection.requireSuccess(response);
        }
    }
}
