package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.relay.UpstreamClient;
import dev.catamaran.server.relay.UpstreamWatch;
import dev.catamaran.server.web.Envelope;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/**
 * What probes and consoles ask of real servers (spec: jraft-groups 6.4), so that they may stay as
 * they are when a member takes a server's place.
 */
@RestController
public final class ConsoleController {

    private static final int OK = 200;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    /** Letter by letter what 2.4 says. */
    private static final String NOT_READY = "naming not in readiness";

    private final Readiness readiness;
    private final MemberDirectory members;
    private final UpstreamWatch upstreams;
    private final UpstreamClient client;

    ConsoleController(
            Readiness readiness,
            MemberDirectory members,
            UpstreamWatch upstreams,
            UpstreamClient client) {
        this.upstreams = upstreams;
        this.client = client;
        this.readiness = requireNonNull(readiness, "readiness is null");
        this.members = requireNonNull(members, "members is null");
    }

    @GetMapping("/nacos/v1/console/health/liveness")
    ResponseEntity<String> live() {
        return Responses.text(OK, "OK");
    }

    @GetMapping("/nacos/v1/console/health/readiness")
    ResponseEntity<String> ready() {
        return readiness.ready() ? Responses.text(OK, "OK") : Responses.text(FAILED, NOT_READY);
    }

    @GetMapping({"/nacos/actuator/health", "/actuator/health"})
    ResponseEntity<String> health() {
        return readiness.ready()
                ? Responses.json(OK, "{\"status\":\"UP\"}")
                : Responses.json(UNAVAILABLE, "{\"status\":\"DOWN\"}");
    }

    @GetMapping("/nacos/v2/console/health/liveness")
    ResponseEntity<String> live2() {
        return Envelope.v2(Envelope.text("ok"));
    }

    /** Real servers hide the failure behind status 200, which no probe of Kubernetes looks into. */
    @GetMapping("/nacos/v2/console/health/readiness")
    ResponseEntity<String> ready2() {
        return readiness.ready()
                ? Envelope.v2(Envelope.text("ok"))
                : Envelope.v2Failed(FAILED, Envelope.SERVER_ERROR, NOT_READY);
    }

    /** The upstream's console reads its own switches here, such as whether to show a login page. */
    @GetMapping("/nacos/v1/console/server/state")
    CompletableFuture<ResponseEntity<String>> state(HttpServletRequest request) {
        List<Upstream> servers = upstreams.get().forReads();
        if (servers.isEmpty() || request.getHeader(UpstreamClient.RELAYED) != null) {
            return CompletableFuture.completedFuture(withOwnState(Forms.JSON.createObjectNode()));
        }
        return client.get(servers.get(0), "/v1/console/server/state", Map.of())
                .thenApply(
                        response ->
                                response.getCode() == OK
                                        ? Forms.object(UpstreamClient.text(response), "state")
                                        : Forms.JSON.createObjectNode())
                .exceptionally(failure -> Forms.JSON.createObjectNode())
                .thenApply(state -> withOwnState((ObjectNode) state));
    }

    /** A companion's function mode would hide the console's service pages. */
    private ResponseEntity<String> withOwnState(ObjectNode node) {
        node.put("standalone_mode", members.addresses().size() == 1 ? "standalone" : "cluster");
        node.putNull("function_mode");
        node.put("version", SelfFacts.SPEAKS);
        return Responses.json(node);
    }
}
