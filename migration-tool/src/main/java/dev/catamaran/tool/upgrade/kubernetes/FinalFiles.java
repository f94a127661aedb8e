package dev.catamaran.tool.upgrade.kubernetes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the operator applies from now on, because the old files would restore 1.x. Pure. */
final class FinalFiles {

    static final String MANIFEST = "nacos2.yaml";
    static final String SECRET = "nacos2-secret.yaml";
    static final String VALUES = "values.yaml";

    private FinalFiles() {}

    /** The files' texts by their names. The StatefulSet and its Services are the upgraded ones. */
    static Map<String, String> of(
            JsonNode statefulSet, List<JsonNode> services, JsonNode secret, String image) {
        List<JsonNode> objects = new ArrayList<>();
        services.forEach(service -> objects.add(declared(Kind.SERVICE, service)));
        objects.add(declared(Kind.STATEFUL_SET, statefulSet));
        ObjectNode placed = (ObjectNode) secret.deepCopy();
        placed.withObject("/metadata").set("namespace", statefulSet.at("/metadata/namespace"));
        Map<String, String> files = new LinkedHashMap<>();
        files.put(
                MANIFEST,
                objects.stream()
                        .map(FinalFiles::yaml)
                        .collect(
                                Collectors.joining(
                                        "---\n",
                                        "# Nacos as it runs now. It needs the Secret of "
                                                + SECRET
                                                + ".\n",
                                        "")));
        files.put(SECRET, "# The variables of Nacos, with its secrets.\n" + yaml(placed));
        if (isOfHelm(statefulSet)) {
            // charts join repository and tag with a colon, which also suits NAME@sha256:DIGEST
            int colon = image.lastIndexOf(':');
            JsonNode named =
                    Json.object()
                            .put("repository", image.substring(0, colon))
                            .put("tag", image.substring(colon + 1));
            ObjectNode values = Json.object().set("image", named);
            values.putObject("nacos").set("image", named);
            files.put(
                    VALUES,
                    """
                    # Add this to every helm upgrade, with -f. The charts of nacos-k8s have either key.
                    # Helm keeps the envFrom that the driver added; a new installation needs it too.
                    """
                            + yaml(values));
        }
        return files;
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
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        ObjectNode spec = (ObjectNode) live.path("spec").deepCopy();
        if (!spec.path("clusterIP").asString("").equals("None")) {
            spec.remove(List.of("clusterIP", "clusterIPs"));
        }
        return object.set("metadata", metadata).set("spec", spec);
    }

    private static String yaml(JsonNode object) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);
        return new Yaml(options).dump(JsonMapper.shared().readValue(object.toString(), Map.class));
    }
}
