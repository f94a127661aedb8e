package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The operator's StatefulSet, as it was before the upgrade. Pure.
 *
 * @param container the name of its Nacos container
 */
record Workload(JsonNode statefulSet, String container) {

    static final String DATA = HOME + "/data";
    static final String PEER_FINDER = HOME + "/plugins/peer-finder";

    /** Clients of 2.x reach gRPC at their HTTP port plus this, and servers at one more. */
    private static final int GRPC_OFFSET = 1000;

    String name() {
        return Json.name(statefulSet);
    }

    int replicas() {
        return statefulSet.at("/spec/replicas").asInt(1);
    }

    JsonNode template() {
        return statefulSet.at("/spec/template");
    }

    JsonNode strategy() {
        return statefulSet.at("/spec/updateStrategy");
    }

    JsonNode nacos() {
        return Json.named(template().at("/spec/containers"), container);
    }

    /** The value that the template itself gives a variable; empty if it has none. */
    String variable(String name) {
        return Json.text(Json.named(nacos().path("env"), name), "/value");
    }

    Optional<JsonNode> mountAt(String path) {
        return Json.list(nacos(), "/volumeMounts").stream()
                .filter(mount -> mountPath(mount).equals(path))
                .findFirst();
    }

    static String mountPath(JsonNode mount) {
        return Json.text(mount, "/mountPath").replaceFirst("(?<=.)/+$", "");
    }

    boolean isClaim(JsonNode mount) {
        String volume = Json.text(mount, "/name");
        return Json.named(template().at("/spec/volumes"), volume).has("persistentVolumeClaim")
                || Json.list(statefulSet, "/spec/volumeClaimTemplates").stream()
                        .anyMatch(claim -> Json.name(claim).equals(volume));
    }

    /** Whether the records outlive a pod. A folder of a node does not follow the pod. */
    boolean keepsData() {
        return mountAt(DATA).filter(this::isClaim).isPresent();
    }

    /** Whether the pods have all these labels. */
    boolean hasLabels(JsonNode labels) {
        JsonNode own = template().at("/metadata/labels");
        return labels.properties().stream()
                .filter(label -> !label.getKey().equals(ServiceEndpoints.LABEL))
                .allMatch(label -> label.getValue().equals(own.path(label.getKey())));
    }

    /** Those of these Services that lead to the pods. */
    List<JsonNode> ownServices(List<JsonNode> services) {
        return services.stream()
                .filter(one -> !one.at("/spec/selector").isEmpty())
                .filter(one -> hasLabels(one.at("/spec/selector")))
                .toList();
    }

    /**
     * The JSON Patch that opens gRPC wherever a Service leads to HTTP. The Service that names the
     * pods must also list unready ones, because a server needs its peers to become ready.
     */
    ArrayNode servicePatch(JsonNode service, int httpPort) {
        ArrayNode patch = Json.object().arrayNode();
        boolean namesPods = Json.name(service).equals(Json.text(statefulSet, "/spec/serviceName"));
        if (namesPods && !service.at("/spec/publishNotReadyAddresses").asBoolean(false)) {
            patch.add(add("/spec/publishNotReadyAddresses", true));
        }
        List<JsonNode> ports = Json.list(service, "/spec/ports");
        List<Integer> targets = ports.stream().map(this::target).toList();
        int index = targets.indexOf(httpPort);
        if (index < 0) {
            return patch;
        }
        JsonNode http = ports.get(index);
        List<JsonNode> added = new ArrayList<>();
        for (int offset :
                namesPods ? List.of(GRPC_OFFSET, GRPC_OFFSET + 1) : List.of(GRPC_OFFSET)) {
            if (!targets.contains(httpPort + offset)) {
                var port =
                        Json.object()
                                .put("name", offset == GRPC_OFFSET ? "client-grpc" : "server-grpc")
                                .put("port", http.path("port").asInt() + offset)
                                .put("targetPort", httpPort + offset);
                if (http.has("nodePort")) {
                    port.put("nodePort", http.path("nodePort").asInt() + offset);
                }
                added.add(add("/spec/ports/-", port));
            }
        }
        if (!added.isEmpty() && !http.has("name")) {
            // only a Service's single port may lack a name
            patch.add(add("/spec/ports/" + index + "/name", "http"));
        }
        return patch.addAll(added);
    }

    private int target(JsonNode port) {
        JsonNode target = port.has("targetPort") ? port.path("targetPort") : port.path("port");
        return target.isString()
                ? Json.named(nacos().path("ports"), target.asString())
                        .path("containerPort")
                        .asInt(0)
                : target.asInt(0);
    }

    /** An operation of a JSON Patch that sets a field or appends to a list. */
    static JsonNode add(String path, Object value) {
        return Json.of(Map.of("op", "add", "path", path, "value", value));
    }

    boolean isSingleServer() {
        return replicas() == 1 && variable("MODE").equals("standalone");
    }
}
