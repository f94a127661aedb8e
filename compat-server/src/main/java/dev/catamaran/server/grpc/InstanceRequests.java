package dev.catamaran.server.grpc;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.InstanceRules;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.stack.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/** The gRPC requests that register and deregister instances. */
final class InstanceRequests {
    private static final String REGISTER = "registerInstance";
    private static final String DEREGISTER = "deregisterInstance";
    private static final String BATCH_REGISTER = "batchRegisterInstance";

    private final NamingService naming;

    InstanceRequests(NamingService naming) {
        this.naming = naming;
    }

    /**
     * Handles a request about one instance.
     *
     * @param mayBeEphemeral false if the type of the request says that it is persistent
     */
    CompletableFuture<Payload> single(
            JsonNode request, ClientConnection from, boolean mayBeEphemeral) {
        JsonFields fields = new JsonFields(request, "");
        ServiceKey service = ServiceRequests.service(fields);
        JsonFields instance = fields.object("instance");
        boolean ephemeral = mayBeEphemeral && instance.flag("ephemeral", true);
        String type = fields.text("type");
        CompletableFuture<WriteResult> result =
                switch (type) {
                    case REGISTER ->
                            ephemeral
                                    ? CompletableFuture.completedFuture(
                                            naming.publish(
                                                    from.id(),
                                                    service,
                                                    List.of(instance(service, instance, true))))
                                    : naming.register(instance(service, instance, false));
                    case DEREGISTER ->
                            ephemeral
                                    ? CompletableFuture.completedFuture(
                                            naming.withdraw(from.id(), key(service, instance)))
                                    : naming.deregister(key(service, instance), false);
                    default -> throw unsupported(type);
                };
        return result.thenApply(end -> response("InstanceResponse", request, type, end));
    }

    /** A client removes part of a batch by registering the rest, which may be nothing. */
    Payload batch(JsonNode request, ClientConnection from) {
        JsonFields fields = new JsonFields(request, "");
        ServiceKey service = ServiceRequests.service(fields);
        String type = fields.text("type");
        if (!type.equals(BATCH_REGISTER)) {
            throw unsupported(type);
        }
        List<InstanceRecord> instances = new ArrayList<>();
        for (JsonFields instance : fields.objects("instances")) {
            if (!instance.flag("ephemeral", true)) {
                throw BadRequest.illegal(
                        "Param 'instances' holds a persistent instance; a batch is ephemeral");
            }
            instances.add(instance(service, instance, true));
        }
        return response(
                "BatchInstanceResponse",
                request,
                type,
                naming.publish(from.id(), service, instances));
    }

    private static BadRequest unsupported(String type) {
        return BadRequest.illegal("Unsupported request type " + type);
    }

    private static InstanceKey key(ServiceKey service, JsonFields instance) {
        return InstanceRules.key(
                service,
                instance.required("ip"),
                instance.requiredInt("port"),
                instance.text("clusterName"));
    }

    private static InstanceRecord instance(
            ServiceKey service, JsonFields instance, boolean ephemeral) {
        return InstanceRules.checked(
                new InstanceRecord(
                        key(service, instance),
                        instance.number("weight", 1),
                        instance.flag("enabled", true),
                        instance.flag("healthy", true),
                        ephemeral,
                        instance.labels("metadata"),
                        ephemeral ? instance.text("instanceId") : "",
                        LegacyExtras.NONE));
    }

    /** An unknown outcome is reported as such; clients then repeat the request, which is safe. */
    private static Payload response(
            String responseType, JsonNode request, String type, WriteResult end) {
        if (end instanceof WriteResult.Done) {
            return Replies.say(responseType, Replies.ok(request).put("type", type));
        }
        if (end instanceof WriteResult.Rejected) {
            return Replies.error(Replies.ILLEGAL, end.because());
        }
        return Replies.error(
                Replies.FAILED,
                (end instanceof WriteResult.NotNow ? "not now: " : "outcome unknown: ")
                        + end.because());
    }
}
