package dev.catamaran.tool.bridge.cluster;

import static dev.catamaran.tool.bridge.cluster.CatalogJson.parse;
import static dev.catamaran.tool.bridge.cluster.CatalogJson.required;
import static dev.catamaran.tool.bridge.cluster.CatalogJson.whole;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.CatalogJson.Host;
import dev.catamaran.tool.bridge.cluster.CatalogJson.Listed;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.config.ConfigKey;
import dev.catamaran.tool.live.EntryForm;
import dev.catamaran.tool.live.Generation;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerKind;
import dev.catamaran.tool.live.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Reads one member through the console's routes. The routes for clients will not do: they omit
 * disabled instances, and show unhealthy ones as healthy below the protect threshold.
 */
public final class Catalog {

    /** The most services that Nacos 3.x lists at once. */
    private static final int PAGE = 500;

    /** Instances are read in one page, because pages shift while instances come and go. */
    private static final String ALL = "1000000";

    /**
     * A service in a listing.
     *
     * @param hash of all instances; 0 in a listing without them
     * @param hasCopies whether it has copies with the given marks; false in such a listing
     */
    public record Summary(int instances, int healthy, long hash, boolean hasCopies) {}

    /** A client that is told of changes to a service. */
    public record Subscriber(ServiceKey service, String ip, String agent) {}

    private final BridgedServer member;
    private final ServerKind kind;
    private final boolean v3;

    Catalog(BridgedServer member, ServerKind kind) {
        this.member = member;
        this.kind = kind;
        this.v3 = kind.generation() == Generation.V3X;
    }

    /** The namespaces that have services. Nacos 3.x does not tell. */
    Set<String> namespacesInUse() throws IOException {
        Set<String> ids = new HashSet<>();
        if (!v3) {
            // some builds of 2.x call the field "META-INF/services" instead of "services"
            for (JsonNode field : member.send(get("/v1/ns/service/names")).anyJson()) {
                ids.addAll(field.propertyNames());
            }
        }
        return ids;
    }

    /** The addresses in the cluster's member list; empty if this user may not read it. */
    public Set<String> members() throws IOException {
        List<String> paths =
                v3
                        ? List.of("/v3/admin/core/cluster/node/list")
                        : List.of("/v1/core/cluster/nodes", "/v1/ns/operator/servers");
        for (String path : paths) {
            ServerReply reply = member.server().probe(get(path));
            if (reply.isOk()) {
                return whole(reply, CatalogJson.SERVERS).stream()
                        .map(one -> one.ip() + ":" + Math.max(one.port(), one.servePort()))
                        .collect(toSet());
            }
        }
        return Set.of();
    }

    /**
     * The services of a namespace. Pages can shift, so a service that is missing here may exist.
     *
     * @param withInstances whether to fetch all instances, which costs far more than their counts
     * @param incoming the marks of the copies that belong in this cluster
     */
    public Map<ServiceKey, Summary> list(
            String namespace, boolean withInstances, CopyMarks incoming) throws IOException {
        Map<ServiceKey, Summary> services = new HashMap<>();
        // with instances, the code of 1.x (also in 2.0 and 2.1) counts pages from 0
        for (int page = withInstances && !kind.isAtLeast(2, 2) ? 0 : 1; ; page++) {
            int before = services.size();
            ServerReply reply = member.send(listing(namespace, withInstances, page));
            List<Listed> items = items(reply, withInstances);
            for (Listed item : items) {
                String name = required(withInstances ? item.serviceName() : item.name(), reply);
                services.put(
                        ServiceKey.of(namespace, requireNonNullElse(item.groupName(), ""), name),
                        withInstances
                                ? summary(item, incoming)
                                : new Summary(
                                        item.ipCount(), item.healthyInstanceCount(), 0, false));
            }
            // a server with exactly one page of services sends it for every page number
            if (items.size() < PAGE || (page > 1 && services.size() == before)) {
                return services;
            }
        }
    }

    private ServerCall listing(String namespace, boolean withInstances, int page) {
        return get(v3 ? "/v3/admin/ns/service/list" : "/v1/ns/catalog/services")
                .with("namespaceId", namespace)
                .with("withInstances", Boolean.toString(withInstances))
                .with("pageNo", Integer.toString(page))
                .with("pageSize", Integer.toString(PAGE));
    }

    private List<Listed> items(ServerReply reply, boolean withInstances) throws IOException {
        if (v3) {
            return required(
                    required(parse(reply, CatalogJson.V3_SERVICES).data(), reply).list(), reply);
        }
        return withInstances
                ? parse(reply, CatalogJson.DETAILS)
                : required(parse(reply, CatalogJson.COUNTS).list(), reply);
    }

    private static Summary summary(Listed service, CopyMarks incoming) {
        int instances = 0;
        int healthy = 0;
        long hash = 0;
        boolean hasCopies = false;
        Map<String, CatalogJson.Hosts> clusters =
                requireNonNullElse(service.clusterMap(), Map.of());
        for (Map.Entry<String, CatalogJson.Hosts> cluster : clusters.entrySet()) {
            for (Host host : requireNonNullElse(cluster.getValue().hosts(), List.<Host>of())) {
                instances++;
                healthy += host.healthy() || host.valid() ? 1 : 0;
                // squared, so that two instances that swap a value change the sum
                long one = 31L * host.hashCode() + cluster.getKey().hashCode();
                hash += one * one;
                hasCopies = hasCopies || incoming.owns(host.labels());
            }
        }
        return new Summary(instances, healthy, hash, hasCopies);
    }

    /** Reads a service whole, or fails. */
    public ServiceState read(ServiceKey key) throws IOException {
        ServerReply reply =
                member.send(
                        v3
                                ? get("/v3/admin/ns/service").apart(key)
                                : get("/v1/ns/catalog/service").grouped(key));
        if (isMissing(reply)) {
            return ServiceState.ABSENT;
        }
        ServiceEntry settings = settings(key, reply);
        List<InstanceRecord> instances = new ArrayList<>();
        for (String cluster : settings.clusters().keySet()) {
            instances.addAll(instances(key, cluster));
        }
        return new ServiceState(Optional.of(settings), List.copyOf(instances));
    }

    private ServiceEntry settings(ServiceKey key, ServerReply reply) throws BadReplyException {
        if (!reply.isOk()) {
            throw new BadReplyException(reply);
        }
        JsonNode json = reply.anyJson();
        if (!(v3 ? json.path("data").has("clusterMap") : json.path("clusters").isArray())) {
            throw new BadReplyException(reply, "only in part");
        }
        try {
            return v3 ? EntryForm.ofV3(key, json.path("data")) : EntryForm.ofCatalog(key, json);
        } catch (IOException e) {
            throw new BadReplyException(reply, "settings that cannot be read");
        }
    }

    private List<InstanceRecord> instances(ServiceKey key, String cluster) throws IOException {
        ServerCall call =
                v3
                        ? get("/v3/admin/ns/instance/list").apart(key)
                        : get("/v1/ns/catalog/instances")
                                .grouped(key)
                                .with("pageNo", "1")
                                .with("pageSize", ALL);
        ServerReply reply = member.send(call.with("clusterName", cluster));
        List<InstanceRecord> instances = new ArrayList<>();
        if (!isMissing(reply)) {
            for (Host host : whole(reply, CatalogJson.HOSTS)) {
                instances.add(
                        new InstanceRecord(
                                new InstanceKey(
                                        key, required(host.ip(), reply), host.port(), cluster),
                                host.weight(),
                                host.enabled(),
                                host.healthy(),
                                required(host.ephemeral(), reply),
                                host.labels(),
                                "",
                                LegacyExtras.NONE));
            }
        }
        return instances;
    }

    /** Only Nacos's own words count, and not the 404 page of a proxy. 1.4 says them with a 500. */
    private static boolean isMissing(ServerReply reply) {
        return !reply.isOk()
                && (reply.text().contains(" is not found!")
                        || reply.anyJson().path("code").asInt(0) == 21008);
    }

    /** This member's subscribers of a service, and of all whose names contain its name. */
    public List<Subscriber> subscribers(ServiceKey key) throws IOException {
        ServerReply reply =
                member.send(
                        get("/v1/ns/service/subscribers")
                                .grouped(key)
                                .with("aggregation", "false")
                                .with("pageNo", "1")
                                .with("pageSize", ALL));
        List<Subscriber> subscribers = new ArrayList<>();
        for (CatalogJson.Subscriber one : whole(reply, CatalogJson.SUBSCRIBERS)) {
            String name = requireNonNullElse(one.serviceName(), key.name());
            subscribers.add(
                    new Subscriber(
                            ServiceKey.of(key.namespace(), key.group(), name),
                            requireNonNullElse(one.ip(), "unknown"),
                            requireNonNullElse(one.agent(), "")));
        }
        return subscribers;
    }

    /** The IPs of the clients that listen to a config, at any member. */
    public Set<String> listeners(ConfigKey key) throws IOException {
        ServerReply reply =
                member.send(
                        get("/v1/cs/configs/listener")
                                .with("tenant", key.namespace())
                                .with("group", key.group())
                                .with("dataId", key.dataId()));
        return required(parse(reply, CatalogJson.LISTENERS).lisentersGroupkeyStatus(), reply)
                .keySet();
    }

    private static ServerCall get(String path) {
        return ServerCall.of("GET", path);
    }
}
