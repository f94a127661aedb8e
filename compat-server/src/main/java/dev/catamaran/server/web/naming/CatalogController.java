package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.web.AccessFilter;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The 1.x catalogue, which shows what clients are not given too (spec: legacy-raft 8.4). */
@RestController
@RequestMapping("/nacos/v1/ns/catalog")
public final class CatalogController {

    private final NamingService naming;
    private final ServiceView view;

    CatalogController(NamingService naming) {
        this.naming = naming;
        this.view = naming.view();
    }

    private ServiceEntry found(ServiceKey key) {
        return view.entry(key)
                .orElseThrow(
                        () ->
                                BadRequest.notFound(
                                        "service " + key.grouped() + " is not found!",
                                        naming.generation()));
    }

    @GetMapping("/service")
    ResponseEntity<String> service(HttpServletRequest request) {
        ServiceEntry entry = found(new Params(request).service());
        ObjectNode node = Forms.JSON.createObjectNode();
        ObjectNode service = node.putObject("service");
        service.put("name", entry.key().name());
        ServiceController.describe(entry, naming.generation(), service);
        ArrayNode clusters = node.putArray("clusters");
        Forms.clusters(entry).values().forEach(each -> clusters.add(Forms.catalogued(each)));
        return Responses.json(AccessFilter.withoutSecrets(request, node));
    }

    @GetMapping("/instances")
    ResponseEntity<String> instances(HttpServletRequest request) {
        Params params = new Params(request);
        String cluster = params.required("clusterName");
        int page = Math.max(1, params.requiredInt("pageNo"));
        int size = Math.max(0, params.requiredInt("pageSize"));
        ServiceEntry entry = found(params.service());
        if (!Forms.clusters(entry).containsKey(cluster)) {
            throw BadRequest.notFound("cluster " + cluster + " is not found!");
        }
        List<InstanceRecord> all =
                entry.instances().values().stream()
                        .filter(instance -> instance.key().cluster().equals(cluster))
                        .toList();
        ObjectNode node = Forms.JSON.createObjectNode();
        ArrayNode list = node.putArray("list");
        all.stream()
                .skip((page - 1L) * size)
                .limit(size)
                .forEach(instance -> list.add(Forms.catalogued(instance)));
        node.put("count", all.size());
        return Responses.json(node);
    }

    /**
     * All services of a namespace, as consoles list them.
     *
     * <p>Parts of the names of service and group, or of an instance's address, say which.
     */
    @GetMapping("/services")
    ResponseEntity<String> services(HttpServletRequest request) {
        Params params = new Params(request);
        int page = Math.max(1, (int) params.number("pageNo", 1));
        int size = Math.max(0, (int) params.number("pageSize", Integer.MAX_VALUE));
        List<ServiceEntry> all =
                view.entries(key -> key.namespace().equals(params.namespace())).stream()
                        .filter(entry -> isWanted(entry, params))
                        .toList();
        List<ServiceEntry> shown = all.stream().skip((page - 1L) * size).limit(size).toList();
        if (params.flag(false, "withInstances")) {
            ArrayNode details = Forms.JSON.createArrayNode();
            shown.forEach(entry -> details.add(withInstances(entry)));
            return Responses.json(details);
        }
        ObjectNode node = Forms.JSON.createObjectNode();
        ArrayNode list = node.putArray("serviceList");
        shown.forEach(entry -> list.add(counted(entry)));
        node.put("count", all.size());
        return Responses.json(node);
    }

    private static boolean isWanted(ServiceEntry entry, Params params) {
        ServiceKey key = entry.key();
        String address = params.text("instance", "");
        return key.name().contains(params.text("serviceNameParam", ""))
                && key.group().contains(params.text("groupNameParam", ""))
                && !(params.flag(false, "hasIpCount") && entry.instances().isEmpty())
                && (address.isEmpty()
                        || entry.instances().keySet().stream()
                                .anyMatch(instance -> instance.address().contains(address)));
    }

    private static ObjectNode counted(ServiceEntry entry) {
        int all = entry.instances().size();
        long healthy = entry.instances().values().stream().filter(InstanceRecord::healthy).count();
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("name", entry.key().name());
        node.put("groupName", entry.key().group());
        node.put("clusterCount", Forms.clusters(entry).size());
        node.put("ipCount", all);
        node.put("healthyInstanceCount", healthy);
        // a text, and false without instances, as of real servers
        boolean protects = all > 0 && (double) healthy / all <= entry.service().protectThreshold();
        node.put("triggerFlag", Boolean.toString(protects));
        return node;
    }

    private static ObjectNode withInstances(ServiceEntry entry) {
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("serviceName", entry.key().name());
        node.put("groupName", entry.key().group());
        node.set("metadata", Forms.labels(entry.service().metadata()));
        ObjectNode clusters = node.putObject("clusterMap");
        for (InstanceRecord instance : entry.instances().values()) {
            ObjectNode host =
                    clusters.withObject(instance.key().cluster()).withArray("hosts").addObject();
            host.put("ip", instance.key().ip());
            host.put("port", instance.key().port());
            host.put("enabled", instance.enabled());
            host.put("valid", instance.healthy());
            host.put("weight", instance.weight());
            host.set("metadata", Forms.labels(instance.metadata()));
        }
        return node;
    }
}
