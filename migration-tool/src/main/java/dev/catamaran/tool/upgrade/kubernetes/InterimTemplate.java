package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The form that a template has while the driver controls the pods. A pod of it starts from the
 * images that the check has pulled, so an outage of the registry cannot keep a server down. Pure.
 */
final class InterimTemplate {

    /** The annotation with the Nacos container's image, as the driver wrote it. */
    static final String IMAGE = "catamaran/image";

    private InterimTemplate() {}

    /** Returns the interim form of a template. The nodes are those that have its images. */
    static ObjectNode of(JsonNode template, String container, Set<String> nodes) {
        ObjectNode copy = (ObjectNode) template.deepCopy();
        WorkloadEdits.useLocalImages(copy);
        WorkloadEdits.preferNodes(copy, nodes);
        String image = Json.text(Json.container(template, container), "/image");
        copy.withObject("/metadata/annotations").put(IMAGE, image);
        return copy;
    }

    static boolean isInterim(JsonNode podOrTemplate) {
        return podOrTemplate.at("/metadata/annotations").has(IMAGE);
    }
}
