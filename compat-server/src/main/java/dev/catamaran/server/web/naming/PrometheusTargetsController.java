package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.ops.Readiness;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.web.Responses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Lists the registered instances for Prometheus's HTTP service discovery, as Nacos 2.x does. */
@RestController
final class PrometheusTargetsController {
    private final ServiceView view;
    private final Readiness readiness;
    private final boolean enabled;

    private record TargetGroup(List<String> targets, Map<String, String> labels) {}

    PrometheusTargetsController(ServiceView view, Readiness readiness, ServerSettings settings) {
        this.view = view;
        this.readiness = readiness;
        this.enabled = settings.listsPrometheusTargets();
    }

    @GetMapping("/nacos/prometheus")
    ResponseEntity<String> all() {
        return targets(service -> true);
    }

    @GetMapping("/nacos/prometheus/namespaceId/{namespace}")
    ResponseEntity<String> ofNamespace(@PathVariable("namespace") String namespace) {
        return targets(service -> service.namespace().equals(namespace));
    }

    /** The services of that name in all groups. */
    @GetMapping("/nacos/prometheus/namespaceId/{namespace}/service/{name}")
    ResponseEntity<String> ofService(
            @PathVariable("namespace") String namespace, @PathVariable("name") String name) {
        return targets(
                service -> service.namespace().equals(namespace) && service.name().equals(name));
    }

    private ResponseEntity<String> targets(Predicate<ServiceKey> wanted) {
        if (!enabled) {
            return Responses.text(
                    404,
                    "this route is off; set nacos.prometheus.metrics.enabled=true in"
                            + " conf/application.properties and restart the member");
        }
        // Prometheus keeps its targets after an error, but drops those that a list lacks
        if (!readiness.ready()) {
            throw BadRequest.notNow("this member is not ready; ask another, or again");
        }
        List<TargetGroup> groups =
                view.entries(wanted).stream()
                        .flatMap(service -> service.instances().values().stream())
                        .map(PrometheusTargetsController::targetGroup)
                        .toList();
        return Responses.json(200, JsonMapper.shared().writeValueAsString(groups));
    }

    private static TargetGroup targetGroup(InstanceRecord instance) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("__meta_clusterName", instance.key().cluster());
        instance.metadata()
                .forEach(
                        (key, value) -> labels.put(key.replace('.', '_').replace('-', '_'), value));
        return new TargetGroup(List.of(instance.key().address()), labels);
    }
}
