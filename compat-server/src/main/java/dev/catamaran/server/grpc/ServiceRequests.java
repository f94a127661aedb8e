package dev.catamaran.server.grpc;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.naming.InstanceListJson;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServicePage;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The gRPC requests that query, list and subscribe to services. */
final class ServiceRequests {
    private final ServiceView view;

    ServiceRequests(ServiceView view) {
        this.view = view;
    }

    static ServiceKey service(JsonFields request) {
        return Params.service(
                request.text("namespace"),
                request.text("groupName"),
                request.required("serviceName"));
    }

    Payload query(JsonNode request) {
        JsonFields fields = new JsonFields(request, "");
        Selection selection =
                Selection.ofV2(
                        Params.bounded("cluster", fields.text("cluster")),
                        fields.flag("healthyOnly", false));
        return response(
                "QueryServiceResponse",
                Replies.ok(request),
                view.snapshot(service(fields)),
                selection,
                System.currentTimeMillis());
    }

    Payload subscribe(JsonNode request, ClientConnection from) {
        JsonFields fields = new JsonFields(request, "");
        ServiceKey service = service(fields);
        Selection selection =
                Selection.ofV2(Params.bounded("clusters", fields.text("clusters")), false);
        boolean subscribe = fields.flag("subscribe", true);
        if (!subscribe) {
            from.unsubscribe(service, selection.clusters());
        }
        ServiceSnapshot snapshot = view.snapshot(service);
        long lastRefTime =
                subscribe ? from.subscribe(snapshot, selection) : System.currentTimeMillis();
        return response(
                "SubscribeServiceResponse",
                Replies.ok(request).put("message", "success"),
                snapshot,
                selection,
                lastRefTime);
    }

    private static Payload response(
            String type,
            ObjectNode response,
            ServiceSnapshot snapshot,
            Selection selection,
            long lastRefTime) {
        response.set("serviceInfo", InstanceListJson.serviceInfo(snapshot, selection, lastRefTime));
        return Replies.say(type, response);
    }

    Payload list(JsonNode request) {
        JsonFields fields = new JsonFields(request, "");
        ServiceKey scope = ServiceKey.of(fields.text("namespace"), fields.text("groupName"), "");
        ServicePage page =
                ServicePage.of(
                        view.services(),
                        scope.namespace(),
                        scope.group(),
                        fields.requiredInt("pageNo"),
                        fields.requiredInt("pageSize"));
        ObjectNode response = Replies.ok(request).put("count", page.count());
        page.names().forEach(response.putArray("serviceNames")::add);
        return Replies.say("ServiceListResponse", response);
    }
}
