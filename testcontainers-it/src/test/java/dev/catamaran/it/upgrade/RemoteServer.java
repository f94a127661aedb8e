package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.it.calls.Operation;
import dev.catamaran.it.calls.Server;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends generated calls to a running server, as a script does or as an SDK of 2.x does. */
final class RemoteServer implements Server, AutoCloseable {
    private static final Set<String> OF_INSTANCE =
            Set.of(
                    "ip",
                    "port",
                    "clusterName",
                    "weight",
                    "enabled",
                    "healthy",
                    "ephemeral",
                    "metadata");

    /** Nacos answers an unknown request type, or a connection that it has dropped, with these. */
    private static final int NO_HANDLER = 302;

    private static final int UNREGISTERED = 301;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, GrpcConnection> connections = new HashMap<>();
    private final List<GrpcConnection> retired = new ArrayList<>();
    private final String address;
    private final boolean hasGrpc;

    RemoteServer(String address, boolean hasGrpc) {
        this.address = address;
        this.hasGrpc = hasGrpc;
    }

    @Override
    public Reply send(Operation operation, Map<String, String> parameters)
            throws IOException, InterruptedException {
        if (operation.isGrpc()) {
            return hasGrpc ? grpc(operation.path(), parameters) : new Reply(501, "", "");
        }
        Map<String, String> query = new HashMap<>(parameters);
        String path = operation.path() + query.getOrDefault("path", "");
        query.remove("path");
        return http(operation.method(), path, query);
    }

    Reply http(String method, String path, Map<String, String> parameters)
            throws IOException, InterruptedException {
        String query =
                parameters.entrySet().stream()
                        .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue(), UTF_8))
                        .collect(Collectors.joining("&"));
        HttpResponse<String> response =
                http.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://" + address + "/nacos" + path + "?"
                                                        + query))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .header("User-Agent", "curl/8.1")
                                .timeout(Duration.ofMinutes(1))
                                .build(),
                        HttpResponse.BodyHandlers.ofString(UTF_8));
        String type = response.headers().firstValue("Content-Type").orElse("");
        return new Reply(response.statusCode(), type, response.body());
    }

    private Reply grpc(String type, Map<String, String> parameters) {
        Map<String, Object> fields = new HashMap<>(parameters);
        if (type.equals("InstanceRequest")) {
            Map<String, Object> instance = new HashMap<>(parameters);
            instance.keySet().retainAll(OF_INSTANCE);
            fields.keySet().removeAll(OF_INSTANCE);
            String metadata = parameters.getOrDefault("metadata", "");
            instance.put(
                    "metadata",
                    JsonMapper.shared().readTree(metadata.startsWith("{") ? metadata : "{}"));
            fields.put("instance", instance);
        }
        String module = type.startsWith("Config") ? "config" : "naming";
        GrpcConnection connection = connection(module);
        JsonNode body = connection.request(type, fields, Map.of());
        if (GrpcConnection.status(body) == UNREGISTERED) {
            forget(module, connection);
            body = connection(module).request(type, fields, Map.of());
        }
        int status = GrpcConnection.status(body);
        return new Reply(status == NO_HANDLER ? 501 : status, "", body.toString());
    }

    private synchronized GrpcConnection connection(String module) {
        return connections.computeIfAbsent(module, any -> new GrpcConnection(address, module));
    }

    /** The server has closed an idle connection, since it did not answer the server's probe. */
    private synchronized void forget(String module, GrpcConnection dropped) {
        if (connections.remove(module, dropped)) {
            // other threads may still have calls on it
            retired.add(dropped);
        }
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(GrpcConnection::close);
        retired.forEach(GrpcConnection::close);
    }
}
