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
import dev.catamaran.server.naming.ErrorCode;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.InstanceRules;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.naming.ServicePage;
import dev.catamaran.server.naming.ServiceSelector;
import dev.catamaran.server.naming.ServiceView;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.web.AccessFilter;
import dev.catamaran.server.web.Api;
import dev.catamaran.server.web.Envelope;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The calls about services and clusters; v2 shares the writes (spec: legacy-raft 8.4). */
@RestController
public final class ServiceController {

    private static final String SERVICE = "/nacos/v1/ns/service";

    private static final String SERVICE_V2 = "/nacos/v2/ns/service";

    private final NamingService naming;

    ServiceController(NamingService naming) {
        this.naming = naming;
    }

    @PostMapping({SERVICE, SERVICE_V2})
    CompletableFuture<ResponseEntity<String>> create(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey key = params.service();
        if (naming.exists(key)) {
            throw BadRequest.illegal(
                    ErrorCode.SERVICE_ALREADY_EXISTS,
                    "specified service already exists, serviceName : " + key.grouped());
        }
        Selector selector =
                params.find("selector").map(Forms::readSelector).orElseGet(Selector.None::new);
        Api api = Api.of(request);
        boolean ephemeral = api == Api.V2 && params.flag(false, "ephemeral");
        ServiceRecord service =
                new ServiceRecord(
                        key,
                        threshold(params),
                        params.metadata(),
                        selector,
                        ephemeral,
                        LegacyExtras.NONE);
        return naming.write(new RegistryCommand.PutService(service)).thenApply(api::written);
    }

    @PutMapping({SERVICE, SERVICE_V2})
    CompletableFuture<ResponseEntity<String>> update(HttpServletRequest request) {
        Params params = new Params(request);
        Api api = Api.of(request);
        ServiceKey key = params.service();
        if (api == Api.V1) {
            params.required("protectThreshold");
        }
        float threshold = threshold(params);
        SortedMap<String, String> metadata = params.metadata();
        // Nacos 2.x resets a selector that is not named
        boolean resets = api.rules(naming.generation()) == Generation.V2;
        Optional<Selector> selector =
                params.find("selector")
                        .map(Forms::readSelector)
                        .or(() -> resets ? Optional.of(new Selector.None()) : Optional.empty());
        return changed(
                api,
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
            Api api,
            ServiceKey key,
            String otherwise,
            Function<ServiceEntry, CompletableFuture<WriteResult>> change) {
        return naming.findService(key)
                .thenCompose(
                        entry ->
                                change.apply(
                                        entry.orElseThrow(
                                                () ->
                                                        BadRequest.illegal(
                                                                ErrorCode.SERVICE_NOT_FOUND,
                                                                otherwise))))
                .thenApply(api::written);
    }

    private static float threshold(Params params) {
        double threshold = params.number("protectThreshold", 0);
        if (threshold < 0 || threshold > 1) {
            throw BadRequest.illegal("protectThreshold ranges from 0 to 1, current: " + threshold);
        }
        return (float) threshold;
    }

    @DeleteMapping({SERVICE, SERVICE_V2})
    CompletableFuture<ResponseEntity<String>> remove(HttpServletRequest request) {
        ServiceKey key = new Params(request).service();
        return changed(
                Api.of(request),
                key,
                "specified service not exist, serviceName : " + key.grouped(),
                entry -> {
                    if (!entry.instances().isEmpty()) {
                        throw BadRequest.illegal(
                                ErrorCode.SERVICE_DELETE_FAILURE,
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
                Api.V1,
                key,
                "service not found:" + key.grouped(),
                entry ->
                        naming.putCluster(
                                entry.service(),
                                new ClusterRecord(
                                        new ClusterKey(key, name),
                                        checker,
                                        checkPort,
                                        useInstancePort,
                                        metadata,
                                        Optional.ofNullable(entry.clusters().get(name))
                                                .map(ClusterRecord::extras)
                                                .orElse(LegacyExtras.NONE))));
    }

    @GetMapping(SERVICE)
    ResponseEntity<String> show(HttpServletRequest request) {
        return Responses.json(
                AccessFilter.withoutSecrets(
                        request,
                        detail(
                                found(
                                        naming.view(),
                                        new Params(request).service(),
                                        naming.generation()),
                                naming.generation())));
    }

    /** The body of {@code GET /service}. */
    public static ObjectNode detail(ServiceEntry entry, Generation generation) {
        ServiceKey key = entry.key();
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("name", key.name());
        node.put("namespaceId", key.namespace());
        describe(entry, generation, node);
        ArrayNode clusters = node.putArray("clusters");
        for (ClusterRecord cluster : Forms.clusters(entry).values()) {
            ObjectNode one = clusters.addObject();
            one.put("name", cluster.key().name());
            one.set("healthChecker", Forms.checker(cluster.checker()));
            one.set("metadata", Forms.labels(cluster.metadata()));
        }
        return node;
    }

    static void describe(ServiceEntry entry, Generation generation, ObjectNode node) {
        node.put("protectThreshold", entry.service().protectThreshold());
        node.set("metadata", Forms.labels(entry.service().metadata()));
        node.set("selector", Forms.selector(entry.service().selector(), generation));
        node.put("groupName", entry.key().group());
    }

    static ServiceEntry found(ServiceView view, ServiceKey key, Generation generation) {
        String text = "service " + key.grouped() + " is not found!";
        return view.entry(key)
                .orElseThrow(
                        () ->
                                generation == Generation.V1
                                        ? BadRequest.notFound(text)
                                        : BadRequest.illegal(ErrorCode.SERVICE_NOT_FOUND, text));
    }

    /** Only Nacos 1.x knows a selector and the group {@code *}. */
    @GetMapping(SERVICE + "/list")
    ResponseEntity<String> list(HttpServletRequest request) {
        Params params = new Params(request);
        Generation generation = naming.generation();
        Optional<String> selector =
                params.find("selector").filter(given -> generation == Generation.V1);
        Collection<ServiceKey> services =
                selector.isEmpty()
                        ? naming.view().services()
                        : naming
                                .view()
                                .entries(key -> key.namespace().equals(params.namespace()))
                                .stream()
                                .filter(ServiceSelector.parse(selector.get()))
                                .map(ServiceEntry::key)
                                .toList();
        return Responses.json(list(services, params, generation));
    }

    /** The names of all services by namespace, for DNS-F. */
    @RequestMapping("/nacos/v1/ns/api/allDomNames")
    ResponseEntity<String> allNames(HttpServletRequest request) {
        List<ServiceKey> services =
                naming.view().services().stream()
                        .filter(key -> AccessFilter.mayList(request, key))
                        .toList();
        if (new Params(request).userAgent().isOldDns()) {
            List<String> names =
                    services.stream()
                            .filter(key -> key.namespace().equals(ServiceKey.DEFAULT_NAMESPACE))
                            .map(ServiceKey::name)
                            .toList();
            return Api.V1.data(new PublicNames(names.size(), names));
        }
        Map<String, Set<String>> names =
                services.stream()
                        .collect(
                                Collectors.groupingBy(
                                        ServiceKey::namespace,
                                        Collectors.mapping(ServiceKey::name, Collectors.toSet())));
        // a name counts once in a namespace, however many groups have it
        return Api.V1.data(new AllNames(names.values().stream().mapToInt(Set::size).sum(), names));
    }

    record PublicNames(int count, List<String> doms) {}

    record AllNames(int count, Map<String, Set<String>> doms) {}

    /** The body of {@code GET /service/list}. */
    public static ObjectNode list(
            Collection<ServiceKey> services, Params params, Generation generation) {
        String group = params.text("groupName", ServiceKey.DEFAULT_GROUP);
        int number = params.requiredInt("pageNo");
        int size = params.requiredInt("pageSize");
        ServicePage page =
                group.equals("*") && generation == Generation.V1
                        ? ServicePage.ofAllGroups(services, params.namespace(), number, size)
                        : ServicePage.of(services, params.namespace(), group, number, size);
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
