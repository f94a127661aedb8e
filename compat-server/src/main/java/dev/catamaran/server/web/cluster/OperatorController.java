package dev.catamaran.server.web.cluster;

import com.sun.management.OperatingSystemMXBean;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.client.PushCounts;
import dev.catamaran.server.client.PushService;
import dev.catamaran.server.health.CheckDuties;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.member.report.MemberNodes;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.web.Envelope;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** What 1.x clients and probes ask about the server itself (spec: legacy-raft 8.6). */
@RestController
public final class OperatorController {

    private static final int OK = 200;
    private static final int NOT_NOW = 503;

    private final ServiceView view;
    private final NamingService naming;
    private final Readiness readiness;
    private final CheckDuties duties;
    private final MemberNodes nodes;
    private final ClientConnections clients;
    private final PushService push;
    private final LeaseService leases;

    OperatorController(
            NamingService naming,
            Readiness readiness,
            CheckDuties duties,
            MemberRoster roster,
            ClientConnections clients,
            PushService push,
            LeaseService leases) {
        this.naming = naming;
        this.view = naming.view();
        this.readiness = readiness;
        this.duties = duties;
        this.nodes = new MemberNodes(roster);
        this.clients = clients;
        this.push = push;
        this.leases = leases;
    }

    /** The figures of all versions at once; each caller finds those that it knows. */
    @GetMapping({"/nacos/v1/ns/operator/metrics", "/nacos/v1/ns/ops/metrics"})
    ResponseEntity<String> metrics(HttpServletRequest request) {
        ObjectNode node = status();
        if (!new Params(request).flag(false, "onlyStatus")) {
            addFigures(node);
            node.put("raftNotifyTaskCount", 0);
            node.set("responsibleServiceCount", node.path("serviceCount"));
            node.set("responsibleInstanceCount", node.path("instanceCount"));
        }
        return Responses.json(node);
    }

    @GetMapping({"/nacos/v2/ns/operator/metrics", "/nacos/v2/ns/ops/metrics"})
    ResponseEntity<String> metrics2(HttpServletRequest request) {
        ObjectNode node = status();
        if (!new Params(request).flag(true, "onlyStatus")) {
            addFigures(node);
        }
        return Envelope.v2(node.toString());
    }

    private ObjectNode status() {
        ObjectNode node = Forms.JSON.createObjectNode();
        String overridden = naming.switches().text(SwitchField.OVERRIDDEN_SERVER_STATUS);
        String whenReady = overridden.isBlank() ? "UP" : overridden;
        node.put("status", readiness.ready() ? whenReady : "DOWN");
        return node;
    }

    private void addFigures(ObjectNode node) {
        List<ServiceEntry> services = view.entries(any -> true);
        long persistent = persistentClients(services);
        long beating =
                leases.call(LeaseTable::clients).stream().filter(ClientIds::isBeating).count();
        node.put("serviceCount", services.size());
        node.put(
                "instanceCount",
                services.stream().mapToInt(entry -> entry.instances().size()).sum());
        node.put("subscribeCount", push.size());
        node.put("clientCount", persistent + beating + clients.size());
        node.put("connectionBasedClientCount", clients.size());
        node.put("ephemeralIpPortClientCount", beating);
        node.put("persistentIpPortClientCount", persistent);
        node.put("responsibleClientCount", persistent + beating + clients.size());
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        Runtime runtime = Runtime.getRuntime();
        // negative while the system has nothing to tell yet
        node.put("cpu", Math.max(0, system.getCpuLoad()));
        node.put("load", system.getSystemLoadAverage());
        node.put(
                "mem",
                (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory());
    }

    /** 2.x takes all instances of one address for one client. */
    private static long persistentClients(List<ServiceEntry> services) {
        return services.stream()
                .flatMap(entry -> entry.instances().values().stream())
                .filter(instance -> !instance.ephemeral())
                .map(instance -> instance.key().address())
                .distinct()
                .count();
    }

    /** The member list as 1.x to 2.1 show it. */
    @GetMapping("/nacos/v1/ns/operator/servers")
    ResponseEntity<String> servers(HttpServletRequest request) {
        boolean healthy = new Params(request).flag(false, "healthy");
        String servers = nodes.json(node -> !healthy || node.takesPart());
        return Responses.json(OK, "{\"servers\":" + servers + "}");
    }

    /** The same under the name that 1.x has for it as well. */
    @GetMapping("/nacos/v1/ns/operator/distro/status")
    ResponseEntity<String> distroStatus() {
        return Responses.json(OK, "{\"status\":" + nodes.json(node -> true) + "}");
    }

    /** Which member checks the instances of a service where 1.x shares them out. */
    @GetMapping({"/nacos/v1/ns/operator/distro/server", "/nacos/v1/ns/ops/distro/server"})
    ResponseEntity<String> ownerOfService(HttpServletRequest request) {
        ServiceKey service = new Params(request).service();
        if (view.entry(service).isEmpty()) {
            throw BadRequest.illegal("service not found: " + service.grouped());
        }
        return owner(service.grouped());
    }

    /** Which member checks the instance at an address where 2.x shares them out. */
    @GetMapping({"/nacos/v1/ns/operator/distro/client", "/nacos/v1/ns/ops/distro/client"})
    ResponseEntity<String> ownerOfClient(HttpServletRequest request) {
        Params params = new Params(request);
        return owner(params.required("ip") + ":" + params.port("port"));
    }

    private ResponseEntity<String> owner(String tag) {
        return duties.get()
                .map(
                        duty ->
                                Forms.JSON
                                        .createObjectNode()
                                        .put("responsibleServer", duty.owner(tag)))
                .map(Responses::json)
                .orElseGet(
                        () -> Responses.text(NOT_NOW, "not now: this member does not serve yet"));
    }

    /** How clients were told of changes, since the start or the last call with {@code reset}. */
    @GetMapping({"/nacos/v1/ns/operator/push/state", "/nacos/v1/ns/ops/push/state"})
    ResponseEntity<String> pushState(HttpServletRequest request) {
        Params params = new Params(request);
        PushCounts pushes = push.counts();
        long total = pushes.total();
        long succeeded = total - pushes.failed();
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("succeed", succeeded);
        node.put("total", total);
        node.put("ratio", total == 0 ? 0 : (double) succeeded / total);
        if (params.flag(false, "detail")) {
            node.putArray("data");
        }
        boolean reset = params.flag(false, "reset");
        if (reset) {
            pushes.reset();
        }
        return Responses.json(node.put("reset", reset));
    }

    /** Everything of the 1.x naming API that has no place above, with the 1.4 text. */
    @RequestMapping("/nacos/v1/ns/**")
    ResponseEntity<String> unknown(HttpServletRequest request) {
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("timestamp", java.time.Instant.now().toString());
        node.put("status", 501);
        node.put("error", "Not Implemented");
        node.put("message", "no such api:" + request.getMethod() + ":" + request.getRequestURI());
        node.put("path", request.getRequestURI());
        return Responses.json(501, node.toString());
    }
}
