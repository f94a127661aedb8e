package dev.catamaran.tool.live;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Reads 3.x by its administrators' interface (spec: jraft-groups 8.5). */
final class AdminReader implements RegistryReader {

    /** The most a 3.x server gives at once. */
    private static final int PAGE = 500;

    private final LiveServer server;
    private final PersistentClients clients;
    private final Set<String> alsoNamespaces;
    private final int parallel;
    private final Gaps gaps;

    AdminReader(
            LiveServer server,
            ServerKind kind,
            Set<String> alsoNamespaces,
            int parallel,
            Gaps gaps) {
        this.server = server;
        this.clients = new PersistentClients(server, kind);
        this.alsoNamespaces = Set.copyOf(alsoNamespaces);
        this.parallel = parallel;
        this.gaps = gaps;
    }

    @Override
    public Collection<ServiceKey> services() throws IOException {
        Set<ServiceKey> keys = registered();
        Set<String> namespaces = new TreeSet<>(alsoNamespaces);
        namespaces.add(ServiceKey.DEFAULT_NAMESPACE);
        keys.forEach(key -> namespaces.add(key.namespace()));
        new Namespaces(server, true).listed().ifPresent(namespaces::addAll);
        for (String namespace : namespaces) {
            for (JsonNode view : services(namespace)) {
                keys.add(EntryForm.key(namespace, view));
            }
        }
        return keys;
    }

    /** 3.x tells namespaces that nobody created only through the clients registered in them. */
    private Set<ServiceKey> registered() throws IOException {
        Set<ServiceKey> keys = new TreeSet<>();
        Optional<List<String>> addresses = clients.addresses();
        if (addresses.isEmpty()) {
            gaps.doubt(
                    server.address()
                            + " does not list its clients, so namespaces that the console does not"
                            + " show cannot be found. Name an admin as the user, and the server"
                            + " itself rather than a gateway");
        } else {
            Parallel.map(addresses.get(), parallel, clients::services).forEach(keys::addAll);
        }
        return keys;
    }

    private Collection<JsonNode> services(String namespace) throws IOException {
        return Pages.all(
                "the services of namespace " + namespace,
                number -> {
                    ServerReply reply =
                            server.call(
                                    ServerCall.of("GET", "/v3/admin/ns/service/list")
                                            .with("namespaceId", namespace)
                                            .with("groupNameParam", "")
                                            .with("serviceNameParam", "")
                                            .with("ignoreEmptyService", "false")
                                            .with("withInstances", "false")
                                            .with("pageNo", Integer.toString(number))
                                            .with("pageSize", Integer.toString(PAGE)));
                    return reply.isIllegalParameter()
                            ? Pages.Page.NONE
                            : Pages.Page.of(reply, reply.data(), "pageItems", "totalCount");
                },
                view -> EntryForm.key(namespace, view));
    }

    @Override
    public Optional<ServiceEntry> read(ServiceKey key) throws IOException {
        ServerReply reply = server.call(ServerCall.of("GET", "/v3/admin/ns/service").apart(key));
        if (isMissing(reply)) {
            return Optional.empty();
        }
        ServiceEntry service = EntryForm.ofV3(key, reply.data());
        List<JsonNode> instances = new ArrayList<>();
        // asked for no cluster, a real 3.1.0 lists DEFAULT alone
        for (String cluster : service.clusters().keySet()) {
            ServerReply list =
                    server.call(
                            ServerCall.of("GET", "/v3/admin/ns/instance/list")
                                    .apart(key)
                                    .with("clusterName", cluster)
                                    .with("healthyOnly", "false"));
            if (!isMissing(list)) {
                list.data().forEach(instances::add);
            }
        }
        return Optional.of(EntryForm.withInstances(service, instances, gaps));
    }

    /** 20004 and 21008 are the codes for what is not there (spec: jraft-groups 8.1). */
    private static boolean isMissing(ServerReply reply) {
        int code = reply.anyJson().path("code").asInt(0);
        return code == 20004 || code == 21008 || (code != 0 && reply.text().contains("not found"));
    }
}
