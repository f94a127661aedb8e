package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.health.HealthWriter;
import dev.catamaran.server.health.LegacyNews;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.ErrorCode;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** The health of instances as clients and 1.x servers say it (spec: legacy-raft 7.5, 8.4). */
@RestController
public final class HealthController {

    private static final int OK = 200;

    private final HealthWriter health;
    private final ServiceView view;
    private final LegacyNews news;

    HealthController(HealthWriter health, ServiceView view, LegacyNews news) {
        this.health = health;
        this.view = view;
        this.news = news;
    }

    /** Of instances whose clusters have no checker. */
    @PutMapping({
        "/nacos/v1/ns/health",
        "/nacos/v1/ns/health/instance",
        "/nacos/v2/ns/health",
        "/nacos/v2/ns/health/instance"
    })
    CompletableFuture<ResponseEntity<String>> update(HttpServletRequest request) {
        Params params = new Params(request);
        InstanceKey key = params.instanceKey();
        if (params.find("healthy", "valid").isEmpty()) {
            throw BadRequest.illegal(ErrorCode.PARAMETER_MISSING, "Param 'healthy' is required.");
        }
        ServiceEntry entry =
                view.entry(key.service())
                        .orElseThrow(() -> BadRequest.illegal("service not found: " + key));
        ClusterRecord cluster = entry.clusters().get(key.cluster());
        if (cluster == null || !(cluster.checker() instanceof HealthChecker.None)) {
            throw BadRequest.illegal(
                    "health check is still working, service: " + key.service().grouped());
        }
        boolean healthy = params.flag(true, "healthy", "valid");
        return health.set(
                        new RegistryCommand.MarkHealth(key, healthy),
                        params.agent().contains("Nacos-Server"))
                .thenApply(Api.of(request)::written);
    }

    /** A 1.x server says that the health of services that it checks has changed. */
    @PostMapping(LegacyNews.PATH)
    ResponseEntity<String> hear(@RequestBody byte[] body) {
        return Responses.text(OK, news.hear(body) ? "ok" : "fail");
    }

    /** A 1.x server asks for the health of a service that this member checks. */
    @GetMapping("/nacos/v1/ns/instance/statuses")
    ResponseEntity<String> statuses(@RequestParam("key") String key) {
        return Responses.json(OK, LegacyNews.statuses(view.entry(ServiceKey.parse(key))));
    }

    @RequestMapping("/nacos/v1/ns/health/server")
    ResponseEntity<String> server(HttpServletRequest request) {
        return Responses.json(
                Forms.JSON
                        .createObjectNode()
                        .put(
                                "msg",
                                "Hello! I am Nacos-Naming and healthy! total services: "
                                        + view.services().size()
                                        + ", local port:"
                                        + request.getLocalPort()));
    }

    /** The kinds of health checks, each with what holds if nothing is said. */
    @GetMapping("/nacos/v1/ns/health/checkers")
    ResponseEntity<String> checkers() {
        ObjectNode node = Forms.JSON.createObjectNode();
        for (HealthChecker one :
                List.of(
                        new HealthChecker.Tcp(),
                        new HealthChecker.Http("", "", OK),
                        new HealthChecker.Mysql("", "", ""),
                        new HealthChecker.None())) {
            node.set(one.type(), Forms.checker(one));
        }
        return Responses.json(node);
    }
}
