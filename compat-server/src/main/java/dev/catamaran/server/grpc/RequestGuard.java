package dev.catamaran.server.grpc;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.auth.AccessDenied;
import dev.catamaran.server.auth.Action;
import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.auth.Credentials;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Checks the login of clients' gRPC requests. */
final class RequestGuard {

    /** What a type of request needs, and the type in which Nacos refuses it. */
    private record Rule(Action action, String responseType) {}

    private static final Map<String, Rule> RULES =
            Map.of(
                    "InstanceRequest", new Rule(Action.WRITE, "InstanceResponse"),
                    "PersistentInstanceRequest", new Rule(Action.WRITE, "InstanceResponse"),
                    "BatchInstanceRequest", new Rule(Action.WRITE, "BatchInstanceResponse"),
                    "ServiceQueryRequest", new Rule(Action.READ, "QueryServiceResponse"),
                    "ServiceListRequest", new Rule(Action.READ, "ServiceListResponse"),
                    "SubscribeServiceRequest", new Rule(Action.READ, "SubscribeServiceResponse"));

    private static final String OPEN = "HealthCheckRequest";

    private final Authenticator authenticator;

    /**
     * A guard.
     *
     * @param types the requests that are served; each must have a rule
     */
    RequestGuard(Authenticator authenticator, Set<String> types) {
        this.authenticator = authenticator;
        for (String type : types) {
            if (!type.equals(OPEN) && !RULES.containsKey(type)) {
                throw new IllegalStateException(type + " has no access rule");
            }
        }
    }

    /** The refusal of a request whose caller has no valid login. It needs no parsing. */
    Optional<Payload> loginRefusal(Payload payload) {
        return refusal(
                payload,
                MissingNode.getInstance(),
                (credentials, action) -> authenticator.requireLogin(credentials));
    }

    /** The refusal of a request; empty if its caller may make it. */
    Optional<Payload> refusal(Payload payload, JsonNode request) {
        return refusal(
                payload,
                request,
                (credentials, action) ->
                        authenticator.require(credentials, service(payload, request), action));
    }

    private static ServiceKey service(Payload payload, JsonNode request) {
        JsonFields fields = new JsonFields(request, "");
        return payload.type().equals("ServiceListRequest")
                ? ServiceKey.of(fields.text("namespace"), fields.text("groupName"), "*")
                : ServiceRequests.service(fields);
    }

    private Optional<Payload> refusal(
            Payload payload, JsonNode request, BiConsumer<Credentials, Action> check) {
        Rule rule = RULES.get(payload.type());
        if (rule == null || !authenticator.settings().enabled()) {
            return Optional.empty();
        }
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(payload.headers());
        try {
            check.accept(
                    Credentials.of(name -> Optional.ofNullable(headers.get(name))), rule.action());
            return Optional.empty();
        } catch (AccessDenied denied) {
            return Optional.of(
                    Replies.say(
                            rule.responseType(),
                            Replies.ok(request)
                                    .put("resultCode", Replies.FAILED)
                                    .put("errorCode", denied.status())
                                    .put("message", denied.reason())));
        }
    }
}
