package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Takes pods out of the Services that clients use. Readiness cannot do that: a running pod's probe
 * cannot be changed, and Nacos passes any probe before it has caught up. So while a pod is out, the
 * Services also select a label that only the other pods have. The Service that gives the pods their
 * names stays as it is.
 */
final class ServiceEndpoints {

    static final String LABEL = "catamaran-serving";

    /** The client exists only inside the driver's pod. */
    interface Api {
        ApiClient get() throws IOException;
    }

    private final Api api;
    private final Kubernetes target;
    private final List<String> addresses;
    private final Set<String> excluded = new HashSet<>();

    ServiceEndpoints(Api api, Kubernetes target, List<String> addresses) {
        this.api = api;
        this.target = target;
        this.addresses = addresses;
    }

    private List<JsonNode> services() throws IOException, InterruptedException {
        Workload workload = api.get().workload(target);
        String namesPods = Json.text(workload.json(), "/spec/serviceName");
        return workload.ownServices(api.get().list(Kind.SERVICE)).stream()
                .filter(service -> !Json.name(service).equals(namesPods))
                .toList();
    }

    /** Returns false if there is no Service that a pod could leave. */
    synchronized boolean setServing(String address, boolean serves)
            throws IOException, InterruptedException {
        if (serves) {
            excluded.remove(address);
        } else {
            excluded.add(address);
        }
        List<JsonNode> services = services();
        // in this order, a Service never lacks a pod that may serve
        if (excluded.isEmpty()) {
            select(services, false);
            labelPods();
        } else if (!services.isEmpty()) {
            labelPods();
            select(services, true);
        }
        return !services.isEmpty();
    }

    /** Whether a Service selects the label, as a killed run may have left it. */
    boolean selectsLabel() throws IOException, InterruptedException {
        return services().stream().anyMatch(one -> one.at("/spec/selector").has(LABEL));
    }

    private void select(List<JsonNode> services, boolean byLabel)
            throws IOException, InterruptedException {
        for (JsonNode service : services) {
            set(Kind.SERVICE, service, "/spec/selector/" + LABEL, byLabel);
        }
    }

    private void labelPods() throws IOException, InterruptedException {
        for (String address : addresses) {
            Optional<JsonNode> pod = api.get().find(Kind.POD, Kubernetes.pod(address));
            if (pod.isPresent()) {
                boolean serves = !excluded.isEmpty() && !excluded.contains(address);
                set(Kind.POD, pod.get(), "/metadata/labels/" + LABEL, serves);
            }
        }
    }

    private void set(Kind kind, JsonNode object, String path, boolean present)
            throws IOException, InterruptedException {
        if (object.at(path).isMissingNode() != present) {
            return;
        }
        JsonNode removal = Json.of(Map.of("op", "remove", "path", path));
        JsonNode change = present ? Workload.add(path, "true") : removal;
        if (api.get().change(kind, Json.name(object), change).at(path).isMissingNode() == present) {
            throw new IOException(
                    "the %s %s did not take the change of %s"
                            .formatted(kind.title, Json.name(object), path));
        }
    }

    /** The names of the Services that a pod can leave. */
    List<String> names() throws IOException, InterruptedException {
        return services().stream().map(Json::name).toList();
    }
}
