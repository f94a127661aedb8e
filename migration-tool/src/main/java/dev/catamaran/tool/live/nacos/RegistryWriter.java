package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.json.FieldJson;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.Polling;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes single records to a server. Each write may be made twice. One that returns was
 * acknowledged by the server; one that throws may have been executed or not.
 */
public final class RegistryWriter {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /**
     * What one call created is known to the whole cluster a moment later, and until then other
     * members answer that it is not there.
     */
    private static final Duration UNTIL_KNOWN = Duration.ofSeconds(8);

    private final LiveServer server;
    private final ServerKind kind;
    private final Interface by;

    /** Writes by the interface that fits this kind of server. */
    public RegistryWriter(LiveServer server, ServerKind kind) {
        this(server, kind, Interface.of(kind));
    }

    public RegistryWriter(LiveServer server, ServerKind kind, Interface by) {
        this.server = requireNonNull(server, "server is null");
        this.kind = requireNonNull(kind, "kind is null");
        this.by = requireNonNull(by, "by is null");
    }

    /**
     * Creates or replaces a service; its clusters and instances stay.
     *
     * @param exists whether the server is believed to have it; if that is wrong it is written all
     *     the same
     */
    public void put(ServiceRecord record, boolean exists) throws IOException {
        ServerReply reply = exists ? server.call(service("PUT", record)) : create(record);
        if (!reply.isDone()
                && (reply.says(Condition.SERVICE_EXISTS) || reply.says(Condition.ABSENT))) {
            reply = exists ? create(record) : server.call(service("PUT", record));
        }
        demandDone(reply, record.key().text());
    }

    private ServerReply create(ServiceRecord record) throws IOException {
        if (record.ephemeral() && by == Interface.V1 && kind.generation() != Generation.V1X) {
            // v1 creates persistent services only; a member without v2 takes both kinds in them
            ServerReply reply = server.call(service(Interface.V2, "POST", record));
            if (!reply.isNoRoute() || kind.generation() != Generation.CATAMARAN) {
                return reply;
            }
        }
        if (!ignoresPostForms()) {
            return server.call(service("POST", record));
        }
        ServerReply created = server.call(creationByQuery(record.key()));
        return created.isDone() ? callWhile(Condition.ABSENT, service("PUT", record)) : created;
    }

    /** Creates a service with default settings, at any server of 1.x. */
    static ServerCall creationByQuery(ServiceKey key) {
        return ServerCall.of("POST", Interface.V1.service())
                .inQuery("namespaceId", key.namespace())
                .inQuery("groupName", key.group())
                .inQuery("serviceName", key.grouped());
    }

    /**
     * Later 1.4 releases consume the body of a POST under /v1/ns before they parse it. They do read
     * the form of a PUT, which in 1.x also registers an instance that is not there yet.
     */
    private boolean ignoresPostForms() {
        return kind.has(Trait.IGNORES_POST_FORMS);
    }

    private String registration() {
        return ignoresPostForms() ? "PUT" : "POST";
    }

    private ServerCall service(String method, ServiceRecord record) {
        return service(by, method, record);
    }

    private static ServerCall service(Interface api, String method, ServiceRecord record) {
        ServerCall call =
                ServerCall.of(method, api.service())
                        .with("protectThreshold", Float.toString(record.protectThreshold()))
                        .with("metadata", json(record.metadata()))
                        .with("selector", FieldJson.selector(record.selector()).toString());
        return api.namesGrouped()
                ? call.grouped(record.key())
                : call.apart(record.key()).with("ephemeral", Boolean.toString(record.ephemeral()));
    }

    /** Removes a service, which must have no instances. */
    public void remove(ServiceKey key) throws IOException {
        ServerReply reply =
                callWhile(
                        Condition.SERVICE_HAS_INSTANCES,
                        named(ServerCall.of("DELETE", by.service()), key));
        if (!reply.says(Condition.ABSENT)) {
            demandDone(reply, key.text());
        }
    }

    /** Configures a cluster of a service that exists. */
    public void put(ClusterRecord record) throws IOException {
        ServerCall call = ServerCall.of("PUT", by.cluster());
        // clusters have no v2 path, and v1 wants the grouped name
        (by == Interface.V3 ? call.apart(record.service()) : call.grouped(record.service()))
                .with("clusterName", record.key().name())
                .with("checkPort", Integer.toString(record.checkPort()))
                .with("useInstancePort4Check", Boolean.toString(record.useInstancePort()))
                .with("healthChecker", FieldJson.checker(record.checker()).toString())
                .with("metadata", json(record.metadata()));
        demandDone(callWhile(Condition.ABSENT, call), record.key().toString());
    }

    /** Registers a persistent instance, or registers it anew with other fields. */
    public void put(InstanceRecord record) throws IOException {
        ServerCall call =
                fields(
                        registration(),
                        record.key(),
                        record.weight(),
                        record.enabled(),
                        record.metadata());
        call.with("healthy", Boolean.toString(record.healthy()));
        demandDone(server.call(call), record.key().toString());
    }

    /**
     * Sets the health of an instance that nobody probes. 1.x needs this call: it keeps the health
     * that it knows when an instance is registered again.
     */
    public void putHealth(InstanceRecord record) throws IOException {
        ServerCall call =
                ServerCall.of("PUT", "/v1/ns/health/instance")
                        .grouped(record.service())
                        .instance(record.key())
                        .with("healthy", Boolean.toString(record.healthy()));
        // a new checker takes effect a moment after it was acknowledged
        demandDone(callWhile(Condition.CHECKER_ACTIVE, call), record.key().toString());
    }

    /**
     * Lays an operator's weight, state and metadata over an instance. On servers that keep no
     * overrides it is the same as registering it so.
     */
    public void put(OverrideRecord record) throws IOException {
        String method = kind.keepsOverrides() ? "PUT" : registration();
        ServerCall call =
                fields(method, record.key(), record.weight(), record.enabled(), record.metadata());
        demandDone(callWhile(Condition.ABSENT, call), record.key().toString());
    }

    /** Deregisters a persistent instance; the service stays. */
    public void remove(InstanceKey key) throws IOException {
        ServerReply reply =
                server.call(
                        named(ServerCall.of("DELETE", by.instance()), key.service()).instance(key));
        if (!reply.says(Condition.ABSENT)) {
            demandDone(reply, key.toString());
        }
    }

    private ServerCall fields(
            String method,
            InstanceKey key,
            double weight,
            boolean enabled,
            Map<String, String> metadata) {
        return named(ServerCall.of(method, by.instance()), key.service())
                .instance(key)
                .with("weight", Double.toString(weight))
                .with("enabled", Boolean.toString(enabled))
                .with("metadata", json(metadata));
    }

    private ServerCall named(ServerCall call, ServiceKey key) {
        return by.namesGrouped() ? call.grouped(key) : call.apart(key);
    }

    private static String json(Map<String, String> labels) {
        return JSON.writeValueAsString(labels);
    }

    /** Repeats a call for some seconds while its answer says this. */
    private ServerReply callWhile(Condition passing, ServerCall call) throws IOException {
        return Polling.repeat(
                () -> server.call(call),
                reply -> reply.says(passing),
                pace ->
                        pace.withBackoff(50, 1_000, ChronoUnit.MILLIS)
                                .withMaxDuration(UNTIL_KNOWN));
    }

    private static void demandDone(ServerReply reply, String key) throws IOException {
        if (!reply.isDone()) {
            throw new IOException(
                    "%s was not written: %s answered %d: %s"
                            .formatted(key, reply.call(), reply.status(), reply.shown()));
        }
    }
}
