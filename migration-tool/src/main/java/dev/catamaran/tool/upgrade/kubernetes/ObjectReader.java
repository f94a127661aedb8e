package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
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
        String missing = "there is no " + kind.title + " " + name;
        return find(kind, name).orElseThrow(() -> new IOException(missing));
    }

    default boolean has(Kind kind, String name) throws IOException, InterruptedException {
        return find(kind, name).isPresent();
    }

    /** Whether a workload has the disruption budget that lasts as long as an upgrade. */
    default boolean hasBudget(String workload) throws IOException, InterruptedException {
        return has(Kind.DISRUPTION_BUDGET, new ObjectNames(workload).upgrade());
    }

    /** The workload as it is now. */
    default Workload workload(Kubernetes target) throws IOException, InterruptedException {
        return new Workload(get(Kind.of(target), target.workload()), target.container());
    }

    default Pod pod(String name) throws IOException, InterruptedException {
        return new Pod(get(Kind.POD, name));
    }

    default Optional<Pod> findPod(String name) throws IOException, InterruptedException {
        return find(Kind.POD, name).map(Pod::new);
    }

    /** The pods of these servers, as far as they exist. */
    default List<Pod> pods(List<String> addresses) throws IOException, InterruptedException {
        List<Pod> pods = new ArrayList<>();
        for (String address : addresses) {
            findPod(Kubernetes.pod(address)).ifPresent(pods::add);
        }
        return pods;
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
        Comparator<JsonNode> staying = Comparator.comparing(pod -> !new Pod(pod).isDeleted());
        return Json.list(pods, "/items").stream()
                .filter(pod -> Json.text(pod, owner).matches(name + "-\\w+"))
                .filter(pod -> !Json.text(pod, "/status/phase").matches("Failed|Succeeded"))
                .max(staying.thenComparing(pod -> Json.text(pod, "/metadata/creationTimestamp")));
    }
}
