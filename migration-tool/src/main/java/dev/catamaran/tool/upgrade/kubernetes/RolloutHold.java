package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.kubernetes.Workload.add;

import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a new template from replacing any pod until the handover has checked it. A StatefulSet gets
 * a partition above its last pod, and a Deployment is paused. Unlike OnDelete, that survives a
 * chart which declares RollingUpdate, and an evicted pod returns with the template that works.
 */
record RolloutHold(ApiClient api, Waiter waiter, Workload workload) {

    /** The workload's annotation with the operator's strategy, while the handover is open. */
    static final String OPEN = "catamaran/handover";

    /** The annotation by which the final files show that they have been applied. */
    static final String APPLIED = "catamaran/applied";

    private static final String PATH = "/metadata/annotations/" + OPEN.replace("/", "~1");

    private static final String LAST_APPLIED =
            "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";

    /** The field that holds this kind of workload. */
    static JsonPointer field(Workload workload) {
        return JsonPointer.compile(
                workload.isDeployment()
                        ? "/spec/paused"
                        : "/spec/updateStrategy/rollingUpdate/partition");
    }

    /** That field, if the manifest that kubectl has applied last declares it. */
    static Optional<JsonPointer> declaredField(Workload workload) {
        return Optional.of(field(workload))
                .filter(field -> !lastApplied(workload).at(field).isMissingNode());
    }

    private static JsonNode lastApplied(Workload workload) {
        return JsonMapper.shared().readTree(workload.json().at(LAST_APPLIED).asString("{}"));
    }

    static boolean isOpen(Workload workload) {
        return !workload.json().at(PATH).isMissingNode();
    }

    static boolean isApplied(Workload workload) {
        JsonNode applied = workload.json().at("/metadata/annotations").path(APPLIED);
        return applied.asString("none").equals(PodTemplates.digest(workload.template()));
    }

    /** The workload as it would be without the hold. */
    static ObjectNode without(Workload held) throws IOException {
        ObjectNode json = (ObjectNode) held.json().deepCopy();
        if (isOpen(held)) {
            ObjectNode spec = json.withObject("/spec").without("paused");
            spec.set(held.strategyKey(), Json.parse(Json.text(json, PATH)));
            json.withObject("/metadata/annotations").remove(OPEN);
        }
        return json;
    }

    /** The strategy is the operator's, which {@link #release} restores. */
    void take(JsonNode strategy) throws IOException, InterruptedException {
        ArrayNode changes = Json.object().arrayNode();
        if (!workload.json().path("metadata").has("annotations")) {
            changes.add(add("/metadata/annotations", Map.of()));
        }
        changes.add(add(PATH, strategy.toString()));
        // kubectl apply deletes a field that the last manifest had and the next one lacks
        declaredField(workload)
                .ifPresent(
                        field -> {
                            JsonNode manifest = lastApplied(workload);
                            ((ObjectNode) manifest.at(field.head()))
                                    .remove(field.last().getMatchingProperty());
                            changes.add(add(LAST_APPLIED, manifest.toString()));
                        });
        if (workload.isDeployment()) {
            changes.add(add("/spec/paused", true));
        } else if (Json.text(workload.strategy(), "/type").equals("RollingUpdate")) {
            // a pod below the partition returns with the current revision, which was the old
            // release's
            waiter.untilRolledOut(workload);
            ObjectNode held = (ObjectNode) workload.strategy().deepCopy();
            held.withObject("/rollingUpdate").put("partition", workload.replicas());
            changes.add(add("/spec/updateStrategy", held));
        }
        patch(changes);
    }

    /**
     * Has the next pod come from the new template. A Deployment then replaces its pod by itself.
     */
    void allowNewPods() throws IOException, InterruptedException {
        patch(workload.strategyPatch(workload.interimStrategy()));
    }

    void release() throws IOException, InterruptedException {
        if (isOpen(workload)) {
            ArrayNode changes =
                    workload.strategyPatch(Json.parse(Json.text(workload.json(), PATH)));
            patch(changes.add(Json.of(Map.of("op", "remove", "path", PATH))));
        }
    }

    private void patch(JsonNode changes) throws IOException, InterruptedException {
        waiter.untilObserved(workload, api.patch(workload.kind(), workload.name(), changes, false));
    }
}
