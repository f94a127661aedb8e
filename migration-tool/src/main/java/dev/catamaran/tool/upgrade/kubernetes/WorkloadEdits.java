package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes the saved copy of the operator's workload so that a deleted pod can return as it was. The
 * driver's templates are derived from that copy. Pure.
 */
final class WorkloadEdits {

    /** The name of the volume that {@link #withClaim} adds. */
    static final String ADDED_VOLUME = "server-data-claim";

    /** A field of the saved form, with the spec from before the first edit. */
    private static final String DECLARED = "catamaranDeclaredSpec";

    private WorkloadEdits() {}

    static JsonNode declaredSpec(Workload workload) {
        return workload.json().path(workload.json().has(DECLARED) ? DECLARED : "spec");
    }

    /** After a rollback the live workload has edits that the operator's manifest may still lack. */
    static void keepDeclaredSpec(ObjectNode live, Workload saved) {
        live.set(DECLARED, declaredSpec(saved));
    }

    private static Workload editableCopy(Workload workload) {
        return new Workload(
                ((ObjectNode) workload.json().deepCopy()).set(DECLARED, declaredSpec(workload)),
                workload.container());
    }

    /**
     * Replaces a floating tag by the digest that the pod runs. An image that was loaded by hand has
     * none, and keeps its tag.
     */
    static Workload withPinnedImage(Workload workload, Pod running) {
        String id = running.imageId(workload.container());
        String repository = Json.text(workload.nacos(), "/image").replaceAll(".*/|:latest$", "");
        Workload copy = editableCopy(workload);
        ObjectNode nacos = ((ObjectNode) copy.nacos()).put("imagePullPolicy", "IfNotPresent");
        if (id.contains(repository + "@")) {
            nacos.put("image", id);
        }
        return copy;
    }

    /** The pod of a StatefulSet keeps its host name anyway. */
    static Workload withIdentity(Workload workload, Pod running, RaftIdentity identity) {
        Workload copy = editableCopy(workload);
        ObjectNode nacos = (ObjectNode) copy.nacos();
        identity.variables().forEach((name, value) -> PodTemplates.setVariable(nacos, name, value));
        if (identity.ip().isEmpty() && copy.isDeployment()) {
            copy.template()
                    .withObject("/spec")
                    .put("hostname", running.json().at("/spec/hostname").asString(running.name()));
        }
        return copy;
    }

    /** Uses the images that these nodes have already. */
    static Workload withLocalImages(Workload workload, Set<String> nodes) {
        Workload copy = editableCopy(workload);
        useLocalImages(copy.template());
        preferNodes(copy.template(), nodes);
        return copy;
    }

    static void useLocalImages(JsonNode template) {
        Workload.containers(template).stream()
                .filter(WorkloadEdits::pullsAlways)
                .forEach(one -> ((ObjectNode) one).put("imagePullPolicy", "IfNotPresent"));
    }

    static void preferNodes(JsonNode template, Set<String> nodes) {
        String preferred =
                "/spec/affinity/nodeAffinity/preferredDuringSchedulingIgnoredDuringExecution";
        for (String node : nodes) {
            if (!template.at(preferred).findValues("preference").contains(term(node))) {
                ObjectNode entry = template.withArray(preferred).addObject();
                entry.put("weight", 100).set("preference", term(node));
            }
        }
    }

    static boolean pullsAlways(JsonNode container) {
        return Json.text(container, "/imagePullPolicy").equals("Always");
    }

    static Workload onNodes(Workload workload, Set<String> nodes) {
        Workload copy = editableCopy(workload);
        requireNodes(copy.template(), nodes);
        if (nodes.size() > 1) {
            // so the only node left for a pod is its own
            copy.template()
                    .withArray(
                            "/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                    .addObject()
                    .put("topologyKey", "kubernetes.io/hostname")
                    .set("labelSelector", copy.json().at("/spec/selector"));
        }
        return copy;
    }

    static void requireNodes(JsonNode template, Set<String> nodes) {
        JsonNode terms = Json.of(nodes.stream().map(WorkloadEdits::term).toList());
        template.withObject(
                        "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                .set("nodeSelectorTerms", terms);
    }

    private static JsonNode term(String node) {
        Map<String, ?> match =
                Map.of("key", "metadata.name", "operator", "In", "values", List.of(node));
        return Json.of(Map.of("matchFields", List.of(match)));
    }

    /** Puts the data of a single server on a claim. */
    static Workload withClaim(Workload workload, String claim) {
        Workload copy = editableCopy(workload);
        ObjectNode nacos = (ObjectNode) copy.nacos();
        Json.remove(
                nacos, "volumeMounts", mount -> Workload.mountPath(mount).equals(Workload.DATA));
        Map<String, ?> source = PodTemplates.claimVolume(claim);
        PodTemplates.mount(
                (ObjectNode) copy.template(), nacos, Workload.DATA, ADDED_VOLUME, source);
        if (copy.isDeployment()) {
            // a rolling update would start a second server on the same files
            copy.json().withObject("/spec").putObject("strategy").put("type", "Recreate");
        }
        return copy;
    }

    static boolean hasAddedClaim(JsonNode podOrTemplate) {
        return !Json.named(podOrTemplate.at("/spec/volumes"), ADDED_VOLUME).isMissingNode();
    }

    /**
     * The annotation of an interim template, with the Nacos container's image as the driver wrote
     * it.
     */
    static final String IMAGE = "catamaran/image";

    /**
     * The form that a template has while the driver controls the pods. A pod of it starts from the
     * images that the check has pulled to these nodes, so an outage of the registry cannot keep a
     * server down.
     */
    static ObjectNode interim(JsonNode template, String container, Set<String> nodes) {
        ObjectNode copy = (ObjectNode) template.deepCopy();
        useLocalImages(copy);
        preferNodes(copy, nodes);
        String image = Json.text(Json.container(template, container), "/image");
        copy.withObject("/metadata/annotations").put(IMAGE, image);
        return copy;
    }

    static boolean isInterim(JsonNode podOrTemplate) {
        return podOrTemplate.at("/metadata/annotations").has(IMAGE);
    }
}
