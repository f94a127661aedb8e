package dev.catamaran.tool.live.nacos;

import static dev.catamaran.tool.live.nacos.CatalogJson.parse;
import static dev.catamaran.tool.live.nacos.CatalogJson.required;
import static dev.catamaran.tool.live.nacos.CatalogJson.whole;
import static dev.catamaran.tool.live.nacos.ServerCall.get;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.CatalogJson.Host;
import dev.catamaran.tool.live.nacos.CatalogJson.Listed;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * Reads a server's services through the console's routes (spec: legacy-raft 8.4, jraft-groups 8.2
 * and 8.5). The routes for clients will not do: they omit disabled instances, and show unhealthy
 * ones as healthy below the protect threshold.
 */
public record Catalog(Transport transport, ServerKind kind) {

    /** The most services that Nacos 3.x lists at once. */
    private static final int PAGE = 500;

    /** So large that most lists of services come in one answer, which no change can tear. */
    private static final int LARGE_PAGE = 10_000;

    /** Instances are read in one page, because pages shift while instances come and go. */
    private static final int ALL = 1_000_000;

    /**
     * A service in a listing.
     *
     * @param hash of all instances; 0 in a listing without them
     * @param anyMarked whether an instance has the metadata asked for; false in such a listing
     */
    public record Summary(int instances, int healthy, long hash, boolean anyMarked) {}

    /** A client that is told of changes to a service. */
    public record Subscriber(ServiceKey service, String ip, String agent) {}

    /** For a server of 1.x or 2.x. */
    public Catalog(Transport transport) {
        this(transport, ServerKind.ANY_WITH_V1);
    }

    /** A request that a login protects, and that costs and changes nothing. */
    public static ServerCall cheapRead() {
        return get("/v1/ns/service/list").page(1, 1);
    }

    /**
     * The names of all services by namespace: the only list that has every namespace. Nacos 1.x
     * leaves the group out of the names.
     *
     * @param doubts takes each reason why namespaces may be missing
     * @return empty if the server has no such list, as 3.x has not, or does not let us read it
     */
    public Optional<Map<String, List<String>>> names(Consumer<String> doubts) throws IOException {
        if (kind.isV3()) {
            return Optional.empty();
        }
        ServerReply reply = transport.send(get("/v1/ns/service/names"));
        if (reply.isForbidden()) {
            doubts.accept(
                    "%s answered %d, so namespaces that the console does not show cannot be found. Name an admin as the user, and the server itself rather than a gateway"
                            .formatted(reply.call(), reply.status()));
        }
        if (reply.isForbidden() || reply.isNoRoute()) {
            return Optional.empty();
        }
        JsonNode json = parse(reply, CatalogJson.TREE);
        // the field was renamed in 2.2.1
        JsonNode field = json.path(json.has("services") ? "services" : "META-INF/services");
        Map<String, List<String>> names = new TreeMap<>();
        field.forEachEntry(
                (id, its) ->
                        names.put(id, its.valueStream().map(one -> one.asString("")).toList()));
        // 1.x counts namespaces, 2.x counts services
        int count = json.path("count").asInt(-1);
        int services = names.values().stream().mapToInt(List::size).sum();
        if (!field.isObject() || (count != names.size() && count != services)) {
            doubts.accept(
                    "%s counts %d and names %d services, so namespaces may be missing. Stop the server and name its home"
                            .formatted(reply.call(), count, services));
        }
        return Optional.of(names);
    }

    /** Every service that was in a namespace throughout; none if the server refuses its id. */
    public Set<ServiceKey> services(String namespace) throws IOException {
        return Pages.all("the services of namespace " + namespace, page -> page(namespace, page));
    }

    private Pages.Page<ServiceKey> page(String namespace, int number) throws IOException {
        ServerReply reply =
                transport.send(
                        unfiltered(namespace)
                                .with(kind.isV3() ? "ignoreEmptyService" : "hasIpCount", "false")
                                .page(number, kind.isV3() ? PAGE : LARGE_PAGE));
        if (reply.isIllegalParameter()) {
            return new Pages.Page<>(List.of(), 0);
        }
        CatalogJson.Page<Listed> page = listed(reply);
        List<ServiceKey> keys = new ArrayList<>();
        for (Listed service : required(page.list(), reply)) {
            keys.add(service.key(namespace, reply));
        }
        return new Pages.Page<>(keys, required(page.count(), reply));
    }

    /**
     * How many services with instances a server has in a namespace; empty after a bad answer. Each
     * server removes its empty services at a time of its own.
     */
    public OptionalLong serviceCount(String namespace) throws IOException {
        String filter = kind.isV3() ? "ignoreEmptyService" : "hasIpCount";
        ServerReply reply = transport.send(unfiltered(namespace).with(filter, "true").page(1, 1));
        return reply.jsonIfOk().at(kind.isV3() ? "/data/totalCount" : "/count").longValueOpt();
    }

    private ServerCall unfiltered(String namespace) {
        return listing(namespace, false).with("serviceNameParam", "").with("groupNameParam", "");
    }

    /**
     * The services of a namespace in one pass, for polling. Pages can shift, so a service that is
     * missing here may exist.
     *
     * @param withInstances whether to fetch all instances, which costs far more than their counts
     * @param marked tests an instance's metadata
     */
    public Map<ServiceKey, Summary> summaries(
            String namespace, boolean withInstances, Predicate<Map<String, String>> marked)
            throws IOException {
        Map<ServiceKey, Summary> services = new HashMap<>();
        // with instances, the code of 1.x (also in 2.0 and 2.1) counts pages from 0
        for (int page = withInstances && !kind.has(Trait.HAS_ONLY_2X_STORE) ? 0 : 1; ; page++) {
            int before = services.size();
            ServerReply reply = transport.send(listing(namespace, withInstances).page(page, PAGE));
            List<Listed> items =
                    withInstances && !kind.isV3()
                            ? parse(reply, CatalogJson.DETAILS)
                            : required(listed(reply).list(), reply);
            for (Listed item : items) {
                services.put(
                        item.key(namespace, reply),
                        withInstances
                                ? summary(item, marked)
                                : new Summary(
                                        item.ipCount(), item.healthyInstanceCount(), 0, false));
            }
            // a server with exactly one page of services sends it for every page number
            if (items.size() < PAGE || (page > 1 && services.size() == before)) {
                return services;
            }
        }
    }

    private ServerCall listing(String namespace, boolean withInstances) {
        return get(kind.isV3() ? "/v3/admin/ns/service/list" : "/v1/ns/catalog/services")
                .with("namespaceId", namespace)
                .with("withInstances", Boolean.toString(withInstances));
    }

    private CatalogJson.Page<Listed> listed(ServerReply reply) throws IOException {
        return kind.isV3()
                ? required(parse(reply, CatalogJson.V3_SERVICES).data(), reply)
                : parse(reply, CatalogJson.COUNTS);
    }

    private static Summary summary(Listed service, Predicate<Map<String, String>> marked) {
        int instances = 0;
        int healthy = 0;
        long hash = 0;
        boolean anyMarked = false;
        Map<String, CatalogJson.Hosts> clusters =
                requireNonNullElse(service.clusterMap(), Map.of());
        for (Map.Entry<String, CatalogJson.Hosts> cluster : clusters.entrySet()) {
            for (Host host : requireNonNullElse(cluster.getValue().hosts(), List.<Host>of())) {
                instances++;
                healthy += host.healthy() || host.valid() ? 1 : 0;
                // squared, so that two instances that swap a value change the sum
                long one = 31L * host.hashCode() + cluster.getKey().hashCode();
                hash += one * one;
                anyMarked = anyMarked || marked.test(host.labels());
            }
        }
        return new Summary(instances, healthy, hash, anyMarked);
    }

    /** Reads a service whole, with its instances as the server words them, or fails. */
    public ServiceState read(ServiceKey key) throws IOException {
        Optional<ServiceEntry> settings = settings(key);
        if (settings.isEmpty()) {
            return ServiceState.ABSENT;
        }
        List<InstanceRecord> instances = new ArrayList<>();
        for (String cluster : settings.get().clusters().keySet()) {
            ServerReply reply = instances(key, cluster);
            for (Host host : unlessAbsent(reply, CatalogJson.HOSTS)) {
                InstanceKey at =
                        new InstanceKey(key, required(host.ip(), reply), host.port(), cluster);
                instances.add(host.toRecord(at, required(host.ephemeral(), reply)));
            }
        }
        return new ServiceState(settings, List.copyOf(instances));
    }

    /**
     * Reads a service as the records that a server would store; empty if it has none of that name.
     *
     * @param undecodable takes each persistent instance that is left out, and why
     */
    public Optional<ServiceEntry> records(ServiceKey key, BiConsumer<String, String> undecodable)
            throws IOException {
        Optional<ServiceEntry> settings = settings(key);
        if (settings.isEmpty()) {
            return settings;
        }
        List<JsonNode> instances = new ArrayList<>();
        for (String cluster : settings.get().clusters().keySet()) {
            instances.addAll(unlessAbsent(instances(key, cluster), CatalogJson.RAW));
        }
        if (instances.isEmpty() && !kind.isV3() && kind.has(Trait.HAS_ONLY_2X_STORE)) {
            // only v2 tells the kind of a service without instances
            ServerReply v2 = transport.send(get("/v2/ns/service").apart(key));
            return Optional.of(EntryForm.withKind(settings.get(), v2.anyJson().path("data")));
        }
        return Optional.of(EntryForm.withInstances(settings.get(), instances, undecodable));
    }

    private Optional<ServiceEntry> settings(ServiceKey key) throws IOException {
        boolean v3 = kind.isV3();
        ServerReply reply =
                transport.send(
                        v3
                                ? get("/v3/admin/ns/service").apart(key)
                                : get("/v1/ns/catalog/service").grouped(key));
        if (isAbsent(reply)) {
            return Optional.empty();
        }
        JsonNode json = parse(reply, CatalogJson.TREE);
        if (!(v3 ? json.path("data").has("clusterMap") : json.path("clusters").isArray())) {
            throw new BadReplyException(reply, "only in part");
        }
        try {
            return Optional.of(
                    v3 ? EntryForm.ofV3(key, json.path("data")) : EntryForm.ofCatalog(key, json));
        } catch (DecodeException e) {
            throw new BadReplyException(
                    reply, "settings that cannot be read (" + e.refusal() + ")");
        }
    }

    /** Asked for no cluster, Nacos 3.1.0 lists {@code DEFAULT} alone. */
    private ServerReply instances(ServiceKey key, String cluster) throws IOException {
        ServerCall call =
                kind.isV3()
                        ? get("/v3/admin/ns/instance/list").apart(key).with("healthyOnly", "false")
                        : get("/v1/ns/catalog/instances").grouped(key).page(1, ALL);
        return transport.send(call.with("clusterName", cluster));
    }

    private static <T> List<T> unlessAbsent(
            ServerReply reply, TypeReference<CatalogJson.Page<T>> type) throws IOException {
        return isAbsent(reply) ? List.of() : whole(reply, type);
    }

    private static boolean isAbsent(ServerReply reply) {
        return !reply.isOk() && reply.says(Condition.NOT_IN_CATALOG);
    }

    /** This server's subscribers of a service, and of all whose names contain its name. */
    public List<Subscriber> subscribers(ServiceKey key) throws IOException {
        if (kind.isV3()) {
            ServerCall call =
                    get("/v3/admin/ns/service/subscribers")
                            .apart(key)
                            .with("aggregation", "false")
                            .page(1, ALL);
            return transport
                    .send(call)
                    .data()
                    .path("pageItems")
                    .valueStream()
                    .map(
                            one ->
                                    new Subscriber(
                                            key,
                                            one.path("ip").asString("unknown"),
                                            one.path("agent").asString("")))
                    .toList();
        }
        ServerReply reply =
                transport.send(
                        get("/v1/ns/service/subscribers")
                                .grouped(key)
                                .with("aggregation", "false")
                                .page(1, ALL));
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

    /** The configs that the clients at an IP listen to, at any member. */
    public List<ConfigKey> listenedToBy(String ip) throws IOException {
        ServerReply reply =
                transport.send(get("/v1/cs/listener").with("ip", ip).with("all", "true"));
        List<ConfigKey> configs = new ArrayList<>();
        for (String key :
                reply.requireOk().json().path("lisentersGroupkeyStatus").propertyNames()) {
            // dataId+group, or dataId+group+tenant
            String[] parts = (key + "++").split("\\+", -1);
            configs.add(new ConfigKey(parts[2], parts[1], parts[0]));
        }
        return configs;
    }

    /** The IPs of the clients that listen to a config, at any member. */
    public Set<String> listeners(ConfigKey key) throws IOException {
        if (kind.isV3()) {
            ServerCall call =
                    get("/v3/admin/cs/config/listener")
                            .with("namespaceId", key.namespace())
                            .with("groupName", key.group())
                            .with("dataId", key.dataId());
            return Set.copyOf(transport.send(call).data().path("listenersStatus").propertyNames());
        }
        ServerReply reply =
                transport.send(
                        get("/v1/cs/configs/listener")
                                .with("tenant", key.namespace())
                                .with("group", key.group())
                                .with("dataId", key.dataId()));
        return required(parse(reply, CatalogJson.LISTENERS).lisentersGroupkeyStatus(), reply)
                .keySet();
    }
}
