package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.upgrade.file.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What the operator applies from now on, because the old files would restore 1.x. Pure. */
final class FinalFiles {

    static final String MANIFEST = "nacos2.yaml";
    static final String SECRET = "nacos2-secret.yaml";
    static final String VALUES = "values.yaml";

    /** Not named .yaml, so that kubectl can apply the folder. */
    static final String PATCH = "manifest.patch";

    private FinalFiles() {}

    /** The files' texts by their names. The StatefulSet and its Services are the upgraded ones. */
    static Map<String, String> of(
            JsonNode statefulSet, List<JsonNode> services, JsonNode secret, String image) {
        List<JsonNode> objects = new ArrayList<>();
        services.forEach(service -> objects.add(declared(Kind.SERVICE, service)));
        objects.add(declared(new Workload(statefulSet, "").kind(), statefulSet));
        ObjectNode placed = (ObjectNode) secret.deepCopy();
        placed.withObject("/metadata").set("namespace", statefulSet.at("/metadata/namespace"));
        Map<String, String> files = new LinkedHashMap<>();
        String manifest = objects.stream().map(YamlText::of).collect(Collectors.joining("---\n"));
        String head = "# Nacos as it runs now. It needs the Secret of " + SECRET + ".\n";
        files.put(MANIFEST, head + manifest);
        files.put(SECRET, "# The variables of Nacos, with its secrets.\n" + YamlText.of(placed));
        if (isOfHelm(statefulSet)) {
            // charts join repository and tag with a colon, which also suits NAME@sha256:DIGEST
            int colon = image.lastIndexOf(':');
            ObjectNode named = Json.object().put("repository", image.substring(0, colon));
            named.put("tag", image.substring(colon + 1));
            ObjectNode values = Json.object().set("image", named);
            values.putObject("nacos").set("image", named);
            files.put(
                    VALUES,
                    """
                    # Add this to every helm upgrade, with -f. The charts of nacos-k8s have either key.
                    # Helm keeps the envFrom that the driver added; a new installation needs it too.
                    """
                            + YamlText.of(values));
        }
        return files;
    }

    /**
     * Helm restores a mount that the chart declares, and no value is known that would name the new
     * claim.
     */
    static Optional<String> chartWarning(Workload workload) {
        JsonNode declared = Json.object().set("spec", WorkloadEdits.declaredSpec(workload));
        if (new Workload(declared, workload.container()).mountAt(Workload.DATA).isEmpty()
                || !isOfHelm(workload.json())
                || !WorkloadEdits.hasAddedClaim(workload.template())) {
            return Optional.empty();
        }
        return Optional.of(
                "The data is not durable yet: the next helm upgrade would start the server on the chart's empty volume. First make the chart mount the claim %s at %s."
                        .formatted(new ObjectNames(workload.name()).data(), Workload.DATA));
    }

    /**
     * Helm restores the probes that a chart declares, and Nacos 3.x fails those of older charts.
     */
    static Optional<String> probeWarning(Workload before, JsonNode upgraded) {
        return isOfHelm(before.json())
                        && probesOldRoute(before)
                        && !probesOldRoute(new Workload(upgraded, before.container()))
                ? Optional.of(
                        "Change the chart before the next helm upgrade, which would restore probes"
                                + " that Nacos 3.x fails. In its probes, "
                                + ServerApi.healthPathAdvice()
                                + ", or move to chart 1.0.0 of nacos-k8s.")
                : Optional.empty();
    }

    private static boolean probesOldRoute(Workload workload) {
        return PodTemplates.PROBES.stream()
                .map(probe -> workload.nacos().path(probe).toString())
                .anyMatch(probe -> !probe.equals(ServerApi.healthPathOn3x(probe)));
    }

    static boolean isOfHelm(JsonNode statefulSet) {
        return statefulSet.at("/metadata/annotations").has("meta.helm.sh/release-name");
    }

    /** An object without what Kubernetes has noted in it. */
    private static JsonNode declared(Kind kind, JsonNode live) {
        ObjectNode object = kind.named(Json.name(live));
        ObjectNode metadata =
                ((ObjectNode) live.path("metadata").deepCopy())
                        .retain("name", "namespace", "labels", "annotations");
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove("deployment.kubernetes.io/revision");
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        ObjectNode spec = (ObjectNode) live.path("spec").deepCopy();
        if (!spec.path("clusterIP").asString("").equals("None")) {
            spec.remove(List.of("clusterIP", "clusterIPs"));
        }
        return object.set("metadata", metadata).set("spec", spec);
    }

    /** The smallest change to the operator's manifest that gives it this template. */
    static String patch(Workload workload, JsonNode template) {
        ObjectNode spec =
                ((ObjectNode) workload.json().path("spec").deepCopy()).set("template", template);
        JsonNode changes = difference("spec", WorkloadEdits.declaredSpec(workload), spec);
        return """
        # What the upgrade has changed, as a strategic merge patch for kustomize or kubectl patch.
        # It needs the Secret of %s. %s shows any ports that the Services have got.
        """
                        .formatted(SECRET, MANIFEST)
                + YamlText.of(workload.kind().named(workload.name()).set("spec", changes));
    }

    private static JsonNode difference(String field, JsonNode before, JsonNode after) {
        if (before.isObject() && after.isObject()) {
            ObjectNode changed = Json.object();
            before.propertyNames().stream()
                    .filter(key -> !after.has(key))
                    .forEach(changed::putNull);
            for (String key : after.propertyNames()) {
                if (!after.path(key).equals(before.path(key))) {
                    changed.set(key, difference(key, before.path(key), after.path(key)));
                }
            }
            return changed;
        }
        if (!field.matches("containers|initContainers|env|volumes|volumeMounts")) {
            return after;
        }
        String key = field.equals("volumeMounts") ? "mountPath" : "name";
        Map<JsonNode, JsonNode> earlier = new LinkedHashMap<>();
        before.forEach(entry -> earlier.put(entry.path(key), entry));
        ArrayNode changed = Json.object().arrayNode();
        for (JsonNode entry : after) {
            JsonNode old =
                    Objects.requireNonNullElse(earlier.remove(entry.path(key)), Json.object());
            if (!entry.equals(old)) {
                changed.addObject()
                        .set(key, entry.path(key))
                        .setAll((ObjectNode) difference("", old, entry));
            }
        }
        earlier.keySet()
                .forEach(name -> changed.addObject().set(key, name).put("$patch", "delete"));
        return changed;
    }
}
