package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.health.LegacyNews;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.InstanceListJson;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServicePage;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.web.AccessFilter;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The reads of instances and services in the v2 API. Its writes share the handlers of v1. */
@RestController
@RequestMapping("/nacos/v2/ns")
final class V2QueryController {
    private static final int DEFAULT_PAGE = 20;
    private static final int MAX_PAGE = 500;

    private final ServiceView view;

    record InstanceDetail(
            String serviceName,
            String ip,
            int port,
            String clusterName,
            double weight,
            boolean healthy,
            String instanceId,
            Map<String, String> metadata) {}

    record ClusterDetail(
            String clusterName, JsonNode healthChecker, Map<String, String> metadata) {}

    record ServiceDetail(
            String namespace,
            String serviceName,
            String groupName,
            Map<String, ClusterDetail> clusterMap,
            Map<String, String> metadata,
            float protectThreshold,
            JsonNode selector,
            boolean ephemeral) {}

    record ServiceNames(int count, List<String> services) {}

    record InstancePage(List<ObjectNode> instances, int count) {}

    V2QueryController(ServiceView view) {
        this.view = view;
    }

    @GetMapping("/instance")
    ResponseEntity<String> instance(HttpServletRequest request) {
        InstanceKey key = new Params(request).instanceKey();
        InstanceRecord found =
                view.instance(key)
                        .orElseThrow(
                                () -> BadRequest.notFound("no matched ip found!", Generation.V2));
        return Api.V2.data(
                new InstanceDetail(
                        key.service().grouped(),
                        key.ip(),
                        key.port(),
                        key.cluster(),
                        found.weight(),
                        found.healthy(),
                        found.instanceId(),
                        found.metadata()));
    }

    @GetMapping("/instance/list")
    ResponseEntity<String> instances(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        ServiceSnapshot.Selection selection =
                ServiceSnapshot.Selection.ofV2(
                        Params.bounded("clusterName", params.text("clusterName", "")),
                        params.flag(false, "healthyOnly"));
        return Api.V2.data(
                InstanceListJson.serviceInfo(
                                view.snapshot(key), selection, System.currentTimeMillis())
                        .put("name", key.grouped())
                        .put("valid", true));
    }

    /** Nacos answers this one without the envelope. */
    @RequestMapping("/instance/statuses/{key}")
    ResponseEntity<String> statuses(@PathVariable("key") String key) {
        return Responses.json(200, LegacyNews.statuses(view.entry(ServiceKey.parse(key))));
    }

    @GetMapping("/service")
    ResponseEntity<String> service(HttpServletRequest request) {
        ServiceEntry entry =
                ServiceController.found(view, new Params(request).service(), Generation.V2);
        ServiceKey key = entry.key();
        Map<String, ClusterDetail> clusters = new TreeMap<>();
        Forms.clusters(entry)
                .forEach(
                        (name, cluster) ->
                                clusters.put(
                                        name,
                                        new ClusterDetail(
                                                name,
                                                AccessFilter.withoutPassword(
                                                        request, Forms.checker(cluster.checker())),
                                                cluster.metadata())));
        boolean ephemeral =
                entry.instances().isEmpty()
                        ? entry.service().ephemeral()
                        : entry.instances().values().stream().allMatch(InstanceRecord::ephemeral);
        return Api.V2.data(
                new ServiceDetail(
                        key.namespace(),
                        key.name(),
                        key.group(),
                        clusters,
                        entry.service().metadata(),
                        entry.service().protectThreshold(),
                        Forms.selector(entry.service().selector(), Generation.V2),
                        ephemeral));
    }

    @GetMapping("/service/list")
    ResponseEntity<String> services(HttpServletRequest request) {
        Params params = new Params(request);
        ServicePage page =
                ServicePage.of(
                        view.services(),
                        params.namespace(),
                        params.text("groupName", ServiceKey.DEFAULT_GROUP),
                        params.whole("pageNo", 1),
                        Math.min(MAX_PAGE, params.whole("pageSize", DEFAULT_PAGE)));
        return Api.V2.data(new ServiceNames(page.count(), page.names()));
    }

    /** As in Nacos, {@code healthyOnly=false} selects the unhealthy instances. */
    @RequestMapping("/catalog/instances")
    ResponseEntity<String> catalog(HttpServletRequest request) {
        Params params = new Params(request);
        long size = Math.max(0, params.requiredInt("pageSize"));
        long skipped = (Math.max(1, params.requiredInt("pageNo")) - 1) * size;
        List<InstanceRecord> all =
                view.entry(params.service()).stream()
                        .flatMap(entry -> entry.instances().values().stream())
                        .filter(one -> params.flag(one.healthy(), "healthyOnly") == one.healthy())
                        .filter(one -> params.flag(one.enabled(), "enabledOnly") == one.enabled())
                        .toList();
        return Api.V2.data(
                new InstancePage(
                        all.stream().skip(skipped).limit(size).map(Forms::catalogued).toList(),
                        all.size()));
    }
}
