package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads the objects of one namespace. */
interface ObjectReader {

    /** An object; the list of all if the name is empty. */
    Optional<JsonNode> find(Kind kind, String name) throws IOException, InterruptedException;

    default JsonNode get(Kind kind, String name) throws IOException, InterruptedException {
        return find(kind, name)
                .orElseThrow(
                        () -> new IOException("there is no %s %s".formatted(kind.title, name)));
    }

    default boolean has(Kind kind, String name) throws IOException, InterruptedException {
        return find(kind, name).isPresent();
    }

    /** The workload as it is now. */
    default Workload workload(Kubernetes target) throws IOException, InterruptedException {
        return new Workload(get(Kind.of(target), target.workload()), target.container());
    }

    default Optional<Pod> findPod(String name) throws IOException, InterruptedException {
        return find(Kind.POD, name).map(Pod::new);
    }

    default List<JsonNode> list(Kind kind) throws IOException, InterruptedException {
        return Json.list(get(kind, ""), "/items");
    }

    /** The newest pod of a Deployment; one that is being deleted only if there is no other. */
    default Optional<JsonNode> podOfDeployment(String name)
            throws IOException, InterruptedException {
        String labels =
                get(Kind.DEPLOYMENT, name)
                        .at("/spec/selector/matchLabels")
                        .propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue().asString())
                        .collect(Collectors.joining(","));
        JsonNode pods = get(Kind.POD, "?labelSelector=" + URLEncoder.encode(labels, UTF_8));
        String owner = "/metadata/ownerReferences/0/name";
        return Json.list(pods, "/items").stream()
                .filter(pod -> Json.text(pod, owner).matches(name + "-\\w+"))
                .filter(pod -> !Json.text(pod, "/status/phase").matches("Failed|Succeeded"))
                .max(
                        Comparator.comparing((JsonNode pod) -> !new Pod(pod).isDeleted())
                                .thenComparing(
                                        pod -> Json.text(pod, "/metadata/creationTimestamp")));
    }
}
