package dev.catamaran.tool.live.nacos;

import static dev.catamaran.tool.live.nacos.CatalogJson.JSON;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.CatalogJson.Host;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lists, registers, renews and removes instances as an application does over HTTP. All parameters
 * travel in the URL, as those of the Nacos client do: later 1.4 releases ignore a form body here.
 */
public record Instances(Transport transport, ServerKind kind) {

    private static final int V1_UNKNOWN_INSTANCE = 20404;
    private static final int V1_BEAT_OK = 10200;
    private static final int V3_UNKNOWN_INSTANCE = 21003;

    private record Beat(
            String serviceName,
            String ip,
            int port,
            String cluster,
            double weight,
            Map<String, String> metadata) {}

    private record Address(String ip, int port, String clusterName) {}

    /** For a server of 1.2 to 2.x. */
    public Instances(Transport transport) {
        this(transport, ServerKind.ANY_WITH_V1);
    }

    /** The instances that a client of 1.x would get. */
    public List<InstanceRecord> list(ServiceKey service) throws IOException {
        return list(service, listing(service));
    }

    List<InstanceRecord> list(ServiceKey service, ServerCall listing) throws IOException {
        ServerReply reply = transport.send(listing);
        if (reply.says(Condition.NOT_SERVED)) {
            return List.of();
        }
        List<InstanceRecord> instances = new ArrayList<>();
        List<Host> hosts =
                kind.isV3()
                        ? CatalogJson.parse(reply, CatalogJson.HOSTS).list()
                        : CatalogJson.parse(reply, CatalogJson.SERVED).hosts();
        for (Host host : requireNonNullElse(hosts, List.<Host>of())) {
            String ip = CatalogJson.required(host.ip(), reply);
            String cluster = requireNonNullElse(host.clusterName(), "");
            InstanceKey key = new InstanceKey(service, ip, host.port(), cluster);
            instances.add(host.toRecord(key, requireNonNullElse(host.ephemeral(), true)));
        }
        return instances;
    }

    /** An instance with the default cluster and weight. */
    public static InstanceRecord plain(
            ServiceKey service,
            String ip,
            int port,
            boolean ephemeral,
            Map<String, String> metadata) {
        InstanceKey key = new InstanceKey(service, ip, port, "");
        return new InstanceRecord(
                key, 1, true, true, ephemeral, new TreeMap<>(metadata), "", LegacyExtras.NONE);
    }

    /** The request of {@link #list}, for a caller that judges the answer itself. */
    public ServerCall listing(ServiceKey service) {
        return kind.isV3()
                ? ServerCall.get(clientPath() + "/list").apart(service)
                : ServerCall.get("/v1/ns/instance/list").grouped(service);
    }

    /** The request of {@link #register}. */
    public ServerCall registration(InstanceRecord instance) {
        if (needsV1(instance)) {
            return new Instances(transport).registration(instance);
        }
        return withFields("POST", clientPath(), instance, instance.enabled())
                .inQuery("healthy", Boolean.toString(instance.healthy()));
    }

    /** The request of {@link #deregister}. */
    public ServerCall removal(InstanceRecord instance) {
        return needsV1(instance)
                ? new Instances(transport).removal(instance)
                : call("DELETE", clientPath(), instance);
    }

    /**
     * The v3 routes of Nacos 3.0 and 3.1 do not pass an ephemeral instance on to the server that is
     * responsible for it, and the others then never hear of it.
     */
    private boolean needsV1(InstanceRecord instance) {
        return instance.ephemeral()
                && kind.isV3()
                && Trait.FORWARDS_ONLY_V1_WRITES.test(kind.version());
    }

    public void register(InstanceRecord instance) throws IOException {
        send(registration(instance));
    }

    public void deregister(InstanceRecord instance) throws IOException {
        send(removal(instance));
    }

    /** Takes an instance offline as an operator would, with this weight and metadata. */
    public void disable(InstanceRecord instance) throws IOException {
        send(withFields("PUT", adminPath(), instance, false));
    }

    /** The request that sets an instance's weight and offline flag as an operator would. */
    public ServerCall edit(InstanceRecord instance) {
        return withFields("PUT", adminPath(), instance, instance.enabled());
    }

    /** The request that sets the health of an instance without a health checker on Nacos 1.x. */
    public ServerCall healthUpdate(InstanceRecord instance) {
        return call("PUT", "/v1/ns/health/instance", instance)
                .inQuery("healthy", Boolean.toString(instance.healthy()));
    }

    /** Asks the server to remove a service, which it refuses unless that is empty. */
    public void removeIfEmpty(ServiceKey service) throws IOException {
        ServerCall call = ServerCall.of("DELETE", Interface.of(kind).service());
        transport.send(kind.isV3() ? call.apart(service) : call.grouped(service));
    }

    /** Nacos refuses this for a service that exists, which is no failure here. */
    public void createPersistentService(ServiceKey service) throws IOException {
        ServerCall call =
                ServerCall.of("POST", Interface.of(kind).service()).with("ephemeral", "false");
        transport.send(kind.isV3() ? call.apart(service) : call.grouped(service));
    }

    /**
     * Makes Nacos 1.x store a service that it holds only in memory, by an update that sets the
     * default protection threshold. Not for Nacos 2.x, which would note the service as ephemeral. A
     * service that it does not hold is created, which loads any instances that its files have.
     */
    public void storeService(ServiceKey service) throws IOException {
        ServerCall update =
                ServerCall.of("PUT", Interface.V1.service())
                        .grouped(service)
                        .with("protectThreshold", "0");
        if (transport.send(update).says(Condition.ABSENT)) {
            transport.send(RegistryWriter.creationByQuery(service));
        }
    }

    /** The request of a light heartbeat. */
    public ServerCall heartbeat(InstanceRecord instance) {
        return kind.isV3()
                ? call("POST", clientPath(), instance).inQuery("heartBeat", "true")
                : call("PUT", clientPath() + "/beat", instance);
    }

    /**
     * Sends a heartbeat.
     *
     * @return false if the server no longer has the instance
     */
    public boolean renew(InstanceRecord instance) throws IOException {
        if (needsV1(instance)) {
            return new Instances(transport).renew(instance);
        }
        ServerCall call = heartbeat(instance);
        // a light heartbeat never creates an instance, but 1.1 knows only the full one
        boolean full = kind.generation() == Generation.V1X && !kind.has(Trait.HAS_PERMISSIONS);
        if (full) {
            InstanceKey key = instance.key();
            Beat beat =
                    new Beat(
                            key.service().grouped(),
                            key.ip(),
                            key.port(),
                            key.cluster(),
                            instance.weight(),
                            instance.metadata());
            call.inQuery("beat", JSON.writeValueAsString(beat));
        }
        ServerReply reply = transport.send(call);
        int code = reply.code();
        if (code == V1_UNKNOWN_INSTANCE || code == V3_UNKNOWN_INSTANCE) {
            return false;
        }
        if (!reply.isOk() || !(full || code == (kind.isV3() ? 0 : V1_BEAT_OK))) {
            throw BadReplyException.of(reply);
        }
        return true;
    }

    /** Removes metadata keys from an operator's edit, which Nacos 2.x and 3.x store by address. */
    public void removeFromEdit(InstanceRecord instance, Collection<String> keys)
            throws IOException {
        if (!kind.keepsOverrides()) {
            return;
        }
        InstanceKey key = instance.key();
        Map<String, String> metadata = new TreeMap<>();
        keys.forEach(name -> metadata.put(name, ""));
        Address address = new Address(key.ip(), key.port(), key.cluster());
        ServerReply reply =
                transport.send(
                        call("DELETE", adminPath() + "/metadata/batch", instance)
                                .inQuery(
                                        "consistencyType",
                                        instance.ephemeral() ? "ephemeral" : "persist")
                                .inQuery("instances", JSON.writeValueAsString(List.of(address)))
                                .inQuery("metadata", JSON.writeValueAsString(metadata)));
        if (!reply.isOk()) {
            throw BadReplyException.of(reply);
        }
    }

    ServerCall withFields(String method, String path, InstanceRecord instance, boolean enabled) {
        return call(method, path, instance)
                .inQuery("weight", Double.toString(instance.weight()))
                .inQuery("enabled", Boolean.toString(enabled))
                .inQuery("metadata", JSON.writeValueAsString(instance.metadata()));
    }

    ServerCall call(String method, String path, InstanceRecord instance) {
        InstanceKey key = instance.key();
        ServiceKey service = key.service();
        return ServerCall.of(method, path)
                .inQuery("namespaceId", service.namespace())
                .inQuery("groupName", service.group())
                .inQuery("serviceName", kind.isV3() ? service.name() : service.grouped())
                .inQuery("clusterName", key.cluster())
                .inQuery("ip", key.ip())
                .inQuery("port", Integer.toString(key.port()))
                .inQuery("ephemeral", Boolean.toString(instance.ephemeral()));
    }

    private String clientPath() {
        return kind.isV3() ? "/v3/client/ns/instance" : adminPath();
    }

    private String adminPath() {
        return Interface.of(kind).instance();
    }

    void send(ServerCall call) throws IOException {
        requireDone(transport.send(call));
    }

    /** Fails unless the reply acknowledges a write. */
    public static void requireDone(ServerReply reply) throws IOException {
        if (!reply.isDone()) {
            throw BadReplyException.of(reply);
        }
    }
}
