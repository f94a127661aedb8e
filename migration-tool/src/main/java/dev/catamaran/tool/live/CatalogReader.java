package dev.catamaran.tool.live;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Reads 1.x and 2.x by v1: the pages of their console (spec: legacy-raft 8.4, jraft-groups 8.2).
 */
final class CatalogReader implements RegistryReader {

    /** So large that most lists come in one answer, which no change can tear. */
    private static final String PAGE = "10000";

    private final LiveServer server;
    private final ServerKind kind;
    private final Set<String> alsoNamespaces;
    private final Gaps gaps;

    /**
     * @param alsoNamespaces namespaces to read even if the server lists no service in them
     */
    CatalogReader(LiveServer server, ServerKind kind, Set<String> alsoNamespaces, Gaps gaps) {
        this.server = server;
        this.kind = kind;
        this.alsoNamespaces = Set.copyOf(alsoNamespaces);
        this.gaps = gaps;
    }

    @Override
    public Collection<ServiceKey> services() throws IOException {
        Optional<Map<String, JsonNode>> names = names();
        Set<String> namespaces = new TreeSet<>(alsoNamespaces);
        namespaces.add(ServiceKey.DEFAULT_NAMESPACE);
        Set<ServiceKey> keys = new TreeSet<>();
        Namespaces console = new Namespaces(server, false);
        if (names.isPresent()) {
            namespaces.addAll(names.get().keySet());
            console.listedIfAvailable().ifPresent(namespaces::addAll);
            names.get().forEach((namespace, its) -> addGrouped(namespace, its, keys));
        } else {
            console.listed().ifPresent(namespaces::addAll);
        }
        for (String namespace : namespaces) {
            for (JsonNode view : services(namespace)) {
                keys.add(EntryForm.key(namespace, view));
            }
        }
        if (names.isEmpty()) {
            compareWithMetrics(keys.size());
        }
        return keys;
    }

    /** Without the list of names only the server's own count shows that a namespace is missing. */
    private void compareWithMetrics(int found) throws IOException {
        ServerCall metrics =
                ServerCall.of("GET", "/v1/ns/operator/metrics").with("onlyStatus", "false");
        int count = server.probe(metrics).anyJson().path("serviceCount").asInt(0);
        if (count > found) {
            gaps.doubt(
                    "%s counts %d services, and the namespaces that it shows hold %d. Name the other namespaces by --namespace"
                            .formatted(server.address(), count, found));
        }
    }

    /** The names of all services by namespace: the only list that has every namespace. */
    private Optional<Map<String, JsonNode>> names() throws IOException {
        ServerReply reply = server.call(ServerCall.of("GET", "/v1/ns/service/names"));
        if (reply.isNoRoute()) {
            return Optional.empty();
        }
        if (reply.isForbidden()) {
            gaps.doubt(
                    "%s answered %d, so namespaces that the console does not show cannot be found. Name an admin as the user, and the server itself rather than a gateway"
                            .formatted(reply.call(), reply.status()));
            return Optional.empty();
        }
        JsonNode json = reply.json();
        // the field was renamed in 2.2.1
        JsonNode field =
                json.has("services") ? json.path("services") : json.path("META-INF/services");
        Map<String, JsonNode> names = new TreeMap<>();
        field.properties()
                .forEach(namespace -> names.put(namespace.getKey(), namespace.getValue()));
        // 1.x counts namespaces, 2.x counts services
        int count = json.path("count").asInt(-1);
        int services = names.values().stream().mapToInt(JsonNode::size).sum();
        if (!field.isObject() || (count != names.size() && count != services)) {
            gaps.doubt(
                    "%s counts %d and names %d services, so namespaces may be missing. Stop the server and name its home"
                            .formatted(reply.call(), count, services));
        }
        return Optional.of(names);
    }

    /** 2.x gives whole names here, also in namespaces that its catalog refuses; 1.x no groups. */
    private void addGrouped(String namespace, JsonNode names, Set<ServiceKey> keys) {
        for (JsonNode name : names) {
            if (kind.generation() == Generation.V2X
                    && name.asString("").contains(ServiceKey.GROUP_SEPARATOR)) {
                keys.add(ServiceKey.of(namespace, "", name.asString("")));
            }
        }
    }

    private Collection<JsonNode> services(String namespace) throws IOException {
        return Pages.all(
                "the services of namespace " + namespace,
                number -> {
                    ServerReply reply =
                            server.call(
                                    ServerCall.of("GET", "/v1/ns/catalog/services")
                                            .with("namespaceId", namespace)
                                            .with("withInstances", "false")
                                            .with("hasIpCount", "false")
                                            .with("serviceNameParam", "")
                                            .with("groupNameParam", "")
                                            .with("pageNo", Integer.toString(number))
                                            .with("pageSize", PAGE));
                    return reply.isIllegalParameter()
                            ? Pages.Page.NONE
                            : Pages.Page.of(reply, reply.json(), "serviceList", "count");
                },
                view -> EntryForm.key(namespace, view));
    }

    @Override
    public Optional<ServiceEntry> read(ServiceKey key) throws IOException {
        ServerReply reply =
                server.call(ServerCall.of("GET", "/v1/ns/catalog/service").grouped(key));
        if (isMissing(reply)) {
            return Optional.empty();
        }
        ServiceEntry service = EntryForm.ofCatalog(key, reply.json());
        List<JsonNode> instances = new ArrayList<>();
        for (String cluster : service.clusters().keySet()) {
            instances.addAll(instances(key, cluster));
        }
        if (instances.isEmpty() && kind.isAtLeast(2, 2)) {
            // only v2 tells the kind of a service without instances
            ServerReply v2 = server.call(ServerCall.of("GET", "/v2/ns/service").apart(key));
            return Optional.of(EntryForm.withKind(service, v2.anyJson().path("data")));
        }
        return Optional.of(EntryForm.withInstances(service, instances, gaps));
    }

    private Collection<JsonNode> instances(ServiceKey key, String cluster) throws IOException {
        return Pages.all(
                "the instances of " + key,
                number -> {
                    ServerReply reply =
                            server.call(
                                    ServerCall.of("GET", "/v1/ns/catalog/instances")
                                            .grouped(key)
                                            .with("clusterName", cluster)
                                            .with("pageNo", Integer.toString(number))
                                            .with("pageSize", PAGE));
                    return isMissing(reply)
                            ? Pages.Page.NONE
                            : Pages.Page.of(reply, reply.json(), "list", "count");
                },
                instance ->
                        List.of(
                                instance.path("ip"),
                                instance.path("port"),
                                instance.path("ephemeral")));
    }

    /** An unknown service or cluster: 404, or 500 in the packaged 1.4 (legacy-raft 1.5). */
    private static boolean isMissing(ServerReply reply) {
        return (reply.status() == 404 || reply.status() == 500 || reply.status() == 400)
                && reply.text().contains("is not found");
    }
}
