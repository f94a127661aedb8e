package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.InstanceEditor;
import dev.catamaran.server.naming.InstanceRules;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.AsyncResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** {@code PATCH} of an instance, and the metadata batches, in v1 and v2. */
@RestController
@RequestMapping({"/nacos/v1/ns/instance", "/nacos/v2/ns/instance"})
final class InstanceEditController {
    private final NamingService naming;
    private final InstanceEditor editor;

    record Updated(List<String> updated) {}

    InstanceEditController(NamingService naming, InstanceEditor editor) {
        this.naming = naming;
        this.editor = editor;
    }

    private Generation rules(HttpServletRequest request) {
        return Api.of(request).rules(naming.generation());
    }

    /** Nacos answers a bare {@code ok} in v2 as well. */
    @PatchMapping
    void patch(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        Api api = Api.of(request);
        InstanceEditor.Patch patch =
                new InstanceEditor.Patch(
                        params.find("weight").map(given -> params.number("weight", 1)),
                        params.findFlag("enabled"),
                        params.findFlag("healthy"),
                        params.find("metadata").map(given -> params.metadata()));
        AsyncResponse.send(
                request,
                response,
                editor.patch(params.instanceKey(), patch, rules(request))
                        .thenApply(
                                result ->
                                        (result instanceof WriteResult.Done ? Api.V1 : api)
                                                .written(result)));
    }

    @PutMapping("/metadata/batch")
    void putMetadata(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        answer(
                request,
                response,
                editor.putMetadata(batch(params), metadata(params), rules(request)));
    }

    @DeleteMapping("/metadata/batch")
    void removeMetadata(HttpServletRequest request, HttpServletResponse response) {
        Params params = new Params(request);
        params.required("metadata");
        answer(
                request,
                response,
                editor.removeMetadata(batch(params), params.metadataKeys(), rules(request)));
    }

    private static Map<String, String> metadata(Params params) {
        params.required("metadata");
        return params.metadata();
    }

    private static InstanceEditor.Batch batch(Params params) {
        ServiceKey service = params.service();
        Set<InstanceEditor.Target> targets = new HashSet<>();
        for (JsonFields one : Forms.objects(params.text("instances", "[]"), "instances")) {
            targets.add(
                    new InstanceEditor.Target(
                            InstanceRules.key(
                                    service,
                                    one.required("ip"),
                                    one.requiredInt("port"),
                                    one.text("clusterName")),
                            one.flag("ephemeral", true)));
        }
        return new InstanceEditor.Batch(
                service,
                params.find("consistencyType").map(InstanceEditController::isEphemeral),
                targets);
    }

    private static boolean isEphemeral(String consistencyType) {
        return switch (consistencyType) {
            case "ephemeral" -> true;
            case "persist" -> false;
            default ->
                    throw BadRequest.illegal(
                            "Param 'consistencyType' must be ephemeral or persist");
        };
    }

    private static void answer(
            HttpServletRequest request,
            HttpServletResponse response,
            CompletableFuture<InstanceEditor.Outcome> edit) {
        Api api = Api.of(request);
        AsyncResponse.send(
                request,
                response,
                edit.thenApply(
                        outcome ->
                                outcome.result() instanceof WriteResult.Done
                                        ? api.data(
                                                new Updated(
                                                        outcome.instances().stream()
                                                                .map(InstanceEditController::name)
                                                                .toList()))
                                        : api.written(outcome.result())));
    }

    /** The third part is a site, which Nacos never sets. */
    private static String name(InstanceRecord instance) {
        return String.join(
                ":",
                instance.key().address(),
                "unknown",
                instance.key().cluster(),
                instance.ephemeral() ? "ephemeral" : "persist");
    }
}
