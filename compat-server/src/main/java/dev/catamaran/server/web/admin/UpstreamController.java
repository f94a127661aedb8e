package dev.catamaran.server.web.admin;

import dev.catamaran.server.ops.AuditDesk;
import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.OpsAnswer;
import dev.catamaran.server.ops.Reasons;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.relay.UpstreamWatch;
import dev.catamaran.server.transition.AuditNote;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Shows and orders where this member relays configuration calls. */
@RestController
@RequestMapping("/catamaran/v1/upstream")
final class UpstreamController {

    private static final String COMPANION = "companion";
    private static final String AUTO = "auto";
    private static final int MAX_BODY = 1_024;

    private final UpstreamWatch upstreams;
    private final AuditDesk audit;

    private record Order(@Nullable String writes, @Nullable String avoid) {}

    /**
     * The routing in force.
     *
     * @param writesTo the servers that take config writes now, in the order of preference
     */
    private record State(String writes, List<String> writesTo, String avoid) {}

    UpstreamController(UpstreamWatch upstreams, AuditDesk audit) {
        this.audit = audit;
        this.upstreams = upstreams;
    }

    @GetMapping
    ResponseEntity<String> show() {
        Routing routing = upstreams.get();
        State state =
                new State(
                        routing.prefersCompanions() ? COMPANION : AUTO,
                        routing.forWrites().stream().map(Upstream::address).toList(),
                        upstreams.avoided());
        return Responses.json(OpsAnswer.OK, JsonMapper.shared().writeValueAsString(state));
    }

    @PostMapping
    ResponseEntity<String> order(HttpServletRequest request) throws IOException {
        Optional<Order> order = parse(request.getInputStream().readNBytes(MAX_BODY));
        Optional<String> writes =
                order.map(Order::writes).filter(List.of(COMPANION, AUTO)::contains);
        if (writes.isEmpty()) {
            return Responses.json(
                    OpsAnswer.ILLEGAL,
                    Reasons.one(
                                    "bad-order",
                                    "'writes' is neither companion nor auto",
                                    "send the body {\"writes\":\"companion\"} or"
                                            + " {\"writes\":\"auto\"}")
                            .toString());
        }
        boolean companion = writes.get().equals(COMPANION);
        if (companion && upstreams.get().companionsUp().isEmpty()) {
            return Responses.json(
                    OpsAnswer.REFUSED,
                    Reasons.one(
                                    "no-companion",
                                    "no companion answers this member",
                                    "start one with 'catamaran companion' and set"
                                            + " catamaran.config.upstream")
                            .toString());
        }
        String avoid = order.map(Order::avoid).orElse("");
        upstreams.preferCompanions(companion);
        upstreams.avoid(avoid);
        audit.tell(
                AuditNote.Kind.ORDER,
                Optional.of(Callers.of(request)),
                "route this member's configuration calls",
                avoid.isEmpty()
                        ? Map.of("writes", writes.get())
                        : Map.of("writes", writes.get(), "avoid", avoid));
        return show();
    }

    private static Optional<Order> parse(byte[] body) {
        try {
            return Optional.ofNullable(JsonMapper.shared().readValue(body, Order.class));
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }
}
