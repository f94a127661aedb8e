package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The operator's StatefulSet or Deployment, as it was before the upgrade. Pure.
 *
 * @param container the name of its Nacos container
 */
record Workload(JsonNode json, String container) {

    static final String DATA = HOME + "/data";
    static final String PEER_FINDER = HOME + "/plugins/peer-finder";

    static final String PRINT_VARIABLES = "cat /proc/self/environ";

    /** A field of the saved form, which holds secrets. */
    private static final String VARIABLES = "catamaranVariables";

    /** Clients of 2.x reach gRPC at their HTTP port plus this, and servers at one more. */
    private static final int GRPC_OFFSET = 1000;

    String name() {
        return Json.name(json);
    }

    int replicas() {
        return json.at("/spec/replicas").asInt(1);
    }

    JsonNode template() {
        return json.at("/spec/template");
    }

    JsonNode strategy() {
        return json.path("spec").path(strategyKey());
    }

    JsonNode nacos() {
        return Json.container(template(), container);
    }

    /**
     * The value that the operator gives a variable, from any source once {@link #withVariables} has
     * told; else empty.
     */
    String variable(String name) {
        return json.path(VARIABLES)
                .path(name)
                .asString(Json.text(Json.named(nacos().path("env"), name), "/value"));
    }

    /** Whether the running container has got this variable from its pod, and not from its image. */
    boolean gives(String name) {
        return json.path(VARIABLES).has(name);
    }

    Workload withVariables(Map<String, String> variables) {
        return new Workload(
                ((ObjectNode) json.deepCopy()).set(VARIABLES, Json.of(variables)), container);
    }

    /** The variables in the output of {@link #PRINT_VARIABLES}. */
    static Map<String, String> parseVariables(String environ) {
        return Container.parseVariables(Stream.of(environ.split("\0")));
    }

    Kind kind() {
        return isDeployment() ? Kind.DEPLOYMENT : Kind.STATEFUL_SET;
    }

    boolean isDeployment() {
        return Json.text(json, "/kind").equals("Deployment");
    }

    String strategyKey() {
        return isDeployment() ? "strategy" : "updateStrategy";
    }

    /** The strategy while the driver replaces the pods. */
    JsonNode interimStrategy() {
        return Json.of(Map.of("type", isDeployment() ? "Recreate" : "OnDelete"));
    }

    /** The JSON Patch that sets the strategy, and ends a Deployment's pause. */
    ArrayNode strategyPatch(JsonNode strategy) {
        ArrayNode patch = Json.object().arrayNode().add(add("/spec/" + strategyKey(), strategy));
        // the handover of an earlier job may still be open
        return isDeployment() ? patch.add(add("/spec/paused", false)) : patch;
    }

    /** Leaves out the plugins of an earlier upgrade, which the next release does not keep. */
    List<String> mountPaths() {
        return Json.list(nacos(), "/volumeMounts").stream()
                .filter(mount -> !Json.text(mount, "/name").equals(PluginVolume.NAME))
                .map(Workload::mountPath)
                .toList();
    }

    /** Missing for a volume of {@code volumeClaimTemplates}. */
    JsonNode volume(JsonNode mount) {
        return Json.named(template().at("/spec/volumes"), Json.text(mount, "/name"));
    }

    /** The init containers and containers of a pod or template. */
    static List<JsonNode> containers(JsonNode template) {
        return Stream.of("/spec/initContainers", "/spec/containers")
                .flatMap(list -> template.at(list).valueStream())
                .toList();
    }

    /**
     * Whether this mount holds peer-finder, which some charts install into a mount of all plugins.
     */
    boolean isPeerFinder(JsonNode mount) {
        boolean installed =
                template().at("/spec/initContainers").toString().contains("peer-finder");
        String path = mountPath(mount);
        return path.equals(PEER_FINDER) || (installed && path.equals(HOME + "/plugins"));
    }

    boolean hasPeerFinder() {
        return nacos().path("volumeMounts").valueStream().anyMatch(this::isPeerFinder);
    }

    Optional<JsonNode> mountAt(String path) {
        return mountsAt(nacos(), path).findFirst();
    }

    static Stream<JsonNode> mountsAt(JsonNode container, String path) {
        return Json.list(container, "/volumeMounts").stream()
                .filter(mount -> mountPath(mount).equals(path));
    }

    static String mountPath(JsonNode mount) {
        return Json.text(mount, "/mountPath").replaceFirst("(?<=.)/+$", "");
    }

    boolean isClaim(JsonNode mount) {
        String volume = Json.text(mount, "/name");
        return volume(mount).has("persistentVolumeClaim")
                || Json.list(json, "/spec/volumeClaimTemplates").stream()
                        .anyMatch(claim -> Json.name(claim).equals(volume));
    }

    /**
     * Whether the records outlive a pod. For a folder of a node, {@link WorkloadEdits} keeps the
     * pods on their nodes.
     */
    boolean keepsData() {
        // earlier versions saved no variables, and their jobs carry all data that is on no claim
        return mountAt(DATA)
                .filter(one -> isClaim(one) || (json.has(VARIABLES) && outlivesPod(volume(one))))
                .isPresent();
    }

    private static boolean outlivesPod(JsonNode volume) {
        return !volume.has("emptyDir") && !volume.has("ephemeral");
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
        boolean namesPods = Json.name(service).equals(Json.text(json, "/spec/serviceName"));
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
                String name = offset == GRPC_OFFSET ? "client-grpc" : "server-grpc";
                ObjectNode port = Json.object().put("name", name);
                port.put("port", http.path("port").asInt() + offset)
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

    /**
     * The JSON Patch that opens the console of Nacos 3.x in a Service that led to the earlier
     * console.
     */
    ArrayNode consolePatch(JsonNode service, int httpPort, int consolePort) {
        ArrayNode patch = Json.object().arrayNode();
        List<JsonNode> ports = Json.list(service, "/spec/ports");
        List<Integer> targets = ports.stream().map(this::target).toList();
        if (targets.contains(httpPort) && !targets.contains(consolePort)) {
            List<Integer> taken = ports.stream().map(one -> one.path("port").asInt()).toList();
            int free = consolePort;
            while (taken.contains(free)) {
                free++;
            }
            ObjectNode port = Json.object().put("name", "console-" + free).put("port", free);
            patch.add(add("/spec/ports/-", port.put("targetPort", consolePort)));
        }
        return patch;
    }

    private int target(JsonNode port) {
        return portNumber(port.has("targetPort") ? port.path("targetPort") : port.path("port"));
    }

    /** The number of a port of the Nacos container, which may be given by its name. */
    int portNumber(JsonNode port) {
        return portNumber(nacos(), port);
    }

    private static int portNumber(JsonNode container, JsonNode port) {
        return (port.isString()
                        ? Json.named(container.path("ports"), port.asString()).path("containerPort")
                        : port)
                .asInt(0);
    }

    /** The port that the kubelet calls for a container's probe; 0 if it calls none. */
    static int probedPort(JsonNode container, JsonNode probe) {
        return portNumber(container, probe.findPath("port"));
    }

    /** Whether a pod was made from an earlier template. The status must be current. */
    boolean hasOutdatedPods() {
        return updatedReplicas() < replicas();
    }

    int updatedReplicas() {
        return json.at("/status/updatedReplicas").asInt(0);
    }

    /** The revision of a StatefulSet's template. */
    String updateRevision() {
        return Json.text(json, "/status/updateRevision");
    }

    /** The revision from which a StatefulSet makes the pods below its partition. */
    String currentRevision() {
        return Json.text(json, "/status/currentRevision");
    }

    /** Whether a StatefulSet has made this pod from its present template. */
    boolean isOfTemplate(Pod pod) {
        return pod.json().at(Pod.REVISION).equals(json.at("/status/updateRevision"));
    }

    /** Whether the next pod would find this pod's data, as far as that outlives a pod. */
    boolean mountsDataOf(Pod pod) {
        Workload running =
                new Workload(
                        Json.object().set("spec", Json.object().set("template", pod.json())),
                        container);
        Optional<JsonNode> old =
                running.mountAt(DATA).filter(mount -> outlivesPod(running.volume(mount)));
        return old.isEmpty()
                || mountAt(DATA)
                        .map(mount -> source(mount, pod))
                        .equals(Optional.of(running.source(old.get(), pod)));
    }

    private List<JsonNode> source(JsonNode mount, Pod pod) {
        JsonNode volume =
                isClaim(mount) && !volume(mount).has("persistentVolumeClaim")
                        ? Json.named(pod.json().at("/spec/volumes"), Json.text(mount, "/name"))
                        : volume(mount);
        JsonNode unnamed =
                volume.deepCopy() instanceof ObjectNode copy ? copy.without("name") : volume;
        return List.of(unnamed, mount.path("subPath"), mount.path("subPathExpr"));
    }

    /** An operation of a JSON Patch that sets a field or appends to a list. */
    static JsonNode add(String path, Object value) {
        return Json.of(Map.of("op", "add", "path", path, "value", value));
    }

    boolean isSingleServer() {
        return replicas() == 1 && variable("MODE").equals("standalone");
    }
}
