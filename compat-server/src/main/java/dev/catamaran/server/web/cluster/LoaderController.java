package dev.catamaran.server.web.cluster;

import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.grpc.ConnectionBalancer;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The calls of Nacos 2.x that show and move gRPC connections. They answer without an envelope. */
@RestController
@RequestMapping("/nacos/v2/core/loader")
final class LoaderController {
    private final ClientConnections connections;
    private final ConnectionBalancer balancer;

    record MetaInfo(
            String connectType,
            String clientIp,
            String remoteIp,
            String version,
            String connectionId,
            String appName,
            Map<String, String> labels,
            boolean sdkSource,
            boolean clusterSource) {}

    record Connection(MetaInfo metaInfo, Map<String, String> labels, boolean connected) {}

    LoaderController(ClientConnections connections, ConnectionBalancer balancer) {
        this.connections = connections;
        this.balancer = balancer;
    }

    @GetMapping("/current")
    ResponseEntity<String> current() {
        Map<String, Connection> all = new TreeMap<>();
        for (ClientConnection connection : connections.all()) {
            Subscriber client = connection.client();
            Map<String, String> labels = Map.of("source", "sdk", "AppName", client.app());
            all.put(
                    connection.id(),
                    new Connection(
                            new MetaInfo(
                                    "GRPC",
                                    client.ip(),
                                    client.ip(),
                                    client.agent(),
                                    connection.id(),
                                    client.app(),
                                    labels,
                                    true,
                                    false),
                            labels,
                            true));
        }
        return Api.V1.data(all);
    }

    @GetMapping("/cluster")
    CompletableFuture<ResponseEntity<String>> cluster() {
        return balancer.cluster().thenApply(Api.V1::data);
    }

    @GetMapping("/reloadClient")
    ResponseEntity<String> reloadClient(HttpServletRequest request) {
        Params params = new Params(request);
        balancer.move(params.required("connectionId"), params.text("redirectAddress", ""));
        return Responses.text(200, "success");
    }

    @GetMapping("/reloadCurrent")
    ResponseEntity<String> reloadCurrent(HttpServletRequest request) {
        Params params = new Params(request);
        balancer.keep(params.requiredInt("count"), params.text("redirectAddress", ""));
        return Responses.text(200, "success");
    }

    @GetMapping("/smartReloadCluster")
    CompletableFuture<ResponseEntity<String>> smartReload(HttpServletRequest request) {
        double factor =
                new Params(request).number("loaderFactor", ConnectionBalancer.DEFAULT_FACTOR);
        if (factor < 0 || factor > 1) {
            throw BadRequest.illegal("Param 'loaderFactor' ranges from 0 to 1");
        }
        return balancer.balance(factor)
                .thenApply(taken -> Responses.text(200, taken ? "Ok" : "Fail"));
    }
}
