package dev.catamaran.server.web.naming;

import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.InstanceRules;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServicePage;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.ops.Envelope;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.web.Answers;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The 1.x calls about services and clusters (spec: legacy-raft 8.4). */
@RestController
public final class ServiceController {

    private static final String SERVICE = "/nacos/v1/ns/service";

    private final NamingService naming;

    ServiceController(NamingService naming) {
        this.naming = naming;
    }

    @PostMapping(SERVICE)
    CompletableFuture<ResponseEntity<String>> create(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        if (naming.exists(key)) {
            throw BadRequest.illegal(
                    "specified service already exists, serviceName : " + key.grouped());
        }
        Selector selector =
                params.find("selector").map(Forms::readSelector).orElseGet(Selector.None::new);
        ServiceRecord service =
                new ServiceRecord(
                        key, threshold(params), params.metadata(), selector, LegacyExtras.NONE);
        return write(new RegistryCommand.PutService(service));
    }

    @PutMapping(SERVICE)
    CompletableFuture<ResponseEntity<String>> update(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        params.required("protectThreshold");
        float threshold = threshold(params);
        SortedMap<String, String> metadata = params.metadata();
        Optional<Selector> selector = params.find("selector").map(Forms::readSelector);
        return changed(
                key,
                "service " + key.grouped() + " not found!",
                entry ->
                        naming.write(
                                new RegistryCommand.PutService(
                                        new ServiceRecord(
                                                key,
                                                threshold,
                                                metadata,
                                                selector.orElse(entry.service().selector()),
                                                entry.service().ephemeral(),
                                                entry.service().extras()))));
    }

    /** Writes what follows from a service that has to be there. */
    private CompletableFuture<ResponseEntity<String>> changed(
            ServiceKey key,
            String otherwise,
            Function<ServiceEntry, CompletableFuture<WriteResult>> change) {
        return naming.findService(key)
                .thenCompose(
                        entry ->
                                change.apply(
                                        entry.orElseThrow(() -> BadRequest.illegal(otherwise))))
                .thenApply(Answers::written);
    }

    private static float threshold(Params params) {
        double threshold = params.number("protectThreshold", 0);
        if (threshold < 0 || threshold > 1) {
            throw BadRequest.illegal("protectThreshold ranges from 0 to 1, current: " + threshold);
        }
        return (float) threshold;
    }

    @DeleteMapping(SERVICE)
    CompletableFuture<ResponseEntity<String>> remove(HttpServletRequest request) {
        ServiceKey key = new Params(request).service();
        return changed(
                key,
                "specified service not exist, serviceName : " + key.grouped(),
                entry -> {
                    if (!entry.instances().isEmpty()) {
                        throw BadRequest.illegal(
                                "specified service has instances, serviceName : " + key.grouped());
                    }
                    return naming.removeService(key);
                });
    }

    @PutMapping("/nacos/v1/ns/cluster")
    CompletableFuture<ResponseEntity<String>> updateCluster(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        String name = InstanceRules.checkCluster(params.required("clusterName"));
        int checkPort = params.port("checkPort");
        params.required("useInstancePort4Check");
        HealthChecker checker = Forms.readChecker(params.required("healthChecker"));
        boolean useInstancePort = params.flag(false, "useInstancePort4Check");
        SortedMap<String, String> metadata = params.metadata();
        return changed(
                key,
                "service not found:" + key.grouped(),
                entry ->
                        naming.write(
                                new RegistryCommand.PutCluster(
                                        new ClusterRecord(
                                                new ClusterKey(key, name),
                                                checker,
                                                checkPort,
                                                useInstancePort,
                                                metadata,
                                                Optional.ofNullable(entry.clusters().get(name))
                                                        .map(ClusterRecord::extras)
                                                        .orElse(LegacyExtras.NONE)))));
    }

    private CompletableFuture<ResponseEntity<String>> write(RegistryCommand command) {
        return naming.write(command).thenApply(Answers::written);
    }

    @GetMapping(SERVICE)
    ResponseEntity<String> show(HttpServletRequest request) {
        return Answers.json(detail(found(naming.view(), new Params(request).service())));
    }

    /** The body of {@code GET /service}. */
    public static ObjectNode detail(ServiceEntry entry) {
        ServiceKey key = entry.key();
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("name", key.name());
        node.put("namespaceId", key.namespace());
        describe(entry, node);
        ArrayNode clusters = node.putArray("clusters");
        for (ClusterRecord cluster : Forms.clusters(entry).values()) {
            ObjectNode one = clusters.addObject();
            one.put("name", cluster.key().name());
            one.set("healthChecker", Forms.checker(cluster.checker()));
            one.set("metadata", Forms.labels(cluster.metadata()));
        }
        return node;
    }

    static void describe(ServiceEntry entry, ObjectNode node) {
        node.put("protectThreshold", entry.service().protectThreshold());
        node.set("metadata", Forms.labels(entry.service().metadata()));
        node.set("selector", Forms.selector(entry.service().selector()));
        node.put("groupName", entry.key().group());
    }

    static ServiceEntry found(ServiceView view, ServiceKey key) {
        return view.entry(key)
                .orElseThrow(
                        () -> BadRequest.notFound("service " + key.grouped() + " is not found!"));
    }

    @GetMapping(SERVICE + "/list")
    ResponseEntity<String> list(HttpServletRequest request) {
        return Answers.json(list(naming.view().services(), new Params(request)));
    }

    /** The body of {@code GET /service/list}. */
    public static ObjectNode list(Collection<ServiceKey> services, Params params) {
        ServicePage page =
                ServicePage.of(
                        services,
                        params.namespace(),
                        params.text("groupName", ServiceKey.DEFAULT_GROUP),
                        params.requiredInt("pageNo"),
                        params.requiredInt("pageSize"));
        ObjectNode node = Forms.JSON.createObjectNode();
        page.names().forEach(node.putArray("doms")::add);
        node.put("count", page.count());
        return node;
    }

    /** Names of all services, or of those of one namespace that contain a text. */
    public static ObjectNode names(Collection<ServiceKey> services, Params params) {
        Optional<String> namespace = params.find("namespaceId").map(any -> params.namespace());
        String part = params.text("expr", "");
        ObjectNode node = Forms.JSON.createObjectNode();
        ObjectNode byNamespace = node.putObject("services");
        namespace.ifPresent(byNamespace::putArray);
        int count = 0;
        for (ServiceKey key : services) {
            boolean wanted =
                    namespace.map(key.namespace()::equals).orElse(true)
                            && key.grouped().contains(part);
            if (wanted) {
                byNamespace.withArray(key.namespace()).add(key.grouped());
                count++;
            }
        }
        node.put("count", count);
        return node;
    }

    @GetMapping(SERVICE + "/selector/types")
    ResponseEntity<String> selectorTypes() {
        return Envelope.v1("[\"none\",\"label\"]");
    }
}
