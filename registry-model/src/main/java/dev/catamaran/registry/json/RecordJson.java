package dev.catamaran.registry.json;

import static dev.catamaran.registry.json.FieldJson.text;

import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One record as one line of JSON: the form of export files (format 1) and of {@code GET
 * /catamaran/v1/records}. Field names and their order are part of that released form.
 */
public final class RecordJson {

    private static final String SERVICE = "service";
    private static final String CLUSTER = "cluster";
    private static final String INSTANCE = "instance";
    private static final String OVERRIDE = "override";

    private RecordJson() {}

    /**
     * Writes all fields, passwords included, so that {@link #read} restores the record. The line
     * has no line break at its end.
     *
     * @throws IllegalArgumentException for the switches, which have no line
     */
    public static String line(RegistryRecord record) {
        return tree(record).toString();
    }

    /**
     * As {@link #line}, for showing a stack's records: masks the password of a MySQL checker, and
     * omits the fields that only one stack can hold (the 1.x extras and a service's kind), so that
     * both stacks give the same line.
     */
    public static String redactedLine(RegistryRecord record) {
        ObjectNode node = tree(record);
        node.remove("extras");
        if (record instanceof ServiceRecord) {
            node.remove("ephemeral");
        }
        if (node.path("checker") instanceof ObjectNode checker && checker.has("pwd")) {
            checker.put("pwd", "***");
        }
        return node.toString();
    }

    private static ObjectNode tree(RegistryRecord record) {
        if (record instanceof ServiceRecord service) {
            return service(service);
        }
        if (record instanceof ClusterRecord cluster) {
            return cluster(cluster);
        }
        if (record instanceof InstanceRecord instance) {
            return instance(instance);
        }
        if (record instanceof OverrideRecord override) {
            return override(override);
        }
        throw new IllegalArgumentException("no line for " + record);
    }

    private static ObjectNode override(OverrideRecord override) {
        ObjectNode node = node(OVERRIDE, override.key().service());
        address(override.key(), node);
        node.put("weight", override.weight());
        node.put("enabled", override.enabled());
        node.set("metadata", FieldJson.labels(override.metadata()));
        return node;
    }

    private static ObjectNode service(ServiceRecord service) {
        ObjectNode node = node(SERVICE, service.key());
        node.put("protectThreshold", service.protectThreshold());
        node.set("metadata", FieldJson.labels(service.metadata()));
        node.set("selector", FieldJson.selector(service.selector()));
        if (service.ephemeral()) {
            node.put("ephemeral", true);
        }
        extras(service.extras(), node);
        return node;
    }

    private static ObjectNode cluster(ClusterRecord cluster) {
        ObjectNode node = node(CLUSTER, cluster.service());
        node.put("cluster", cluster.key().name());
        node.set("checker", FieldJson.checker(cluster.checker()));
        node.put("checkPort", cluster.checkPort());
        node.put("useInstancePort", cluster.useInstancePort());
        node.set("metadata", FieldJson.labels(cluster.metadata()));
        extras(cluster.extras(), node);
        return node;
    }

    private static ObjectNode instance(InstanceRecord instance) {
        ObjectNode node = node(INSTANCE, instance.service());
        address(instance.key(), node);
        node.put("weight", instance.weight());
        node.put("enabled", instance.enabled());
        node.put("healthy", instance.healthy());
        node.put("ephemeral", instance.ephemeral());
        node.set("metadata", FieldJson.labels(instance.metadata()));
        node.put("instanceId", instance.instanceId());
        extras(instance.extras(), node);
        return node;
    }

    private static ObjectNode node(String kind, ServiceKey service) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("kind", kind);
        node.put("namespace", service.namespace());
        node.put("group", service.group());
        node.put("service", service.name());
        return node;
    }

    private static void address(InstanceKey key, ObjectNode node) {
        node.put("ip", key.ip());
        node.put("port", key.port());
        node.put("cluster", key.cluster());
    }

    private static void extras(LegacyExtras extras, ObjectNode node) {
        if (!extras.fields().isEmpty()) {
            node.set("extras", FieldJson.labels(extras.fields()));
        }
    }

    /**
     * Reads a parsed line; empty if its kind is unknown.
     *
     * @throws IllegalArgumentException if a required field is missing or a value is invalid
     * @throws tools.jackson.core.JacksonException if a field has the wrong JSON type
     */
    public static Optional<RegistryRecord> read(JsonNode node) {
        ServiceKey key =
                new ServiceKey(text(node, "namespace"), text(node, "group"), text(node, "service"));
        return switch (text(node, "kind")) {
            case SERVICE -> Optional.of(readService(key, node));
            case CLUSTER ->
                    Optional.of(readCluster(new ClusterKey(key, text(node, "cluster")), node));
            case INSTANCE -> Optional.of(readInstance(key, node));
            case OVERRIDE -> Optional.of(readOverride(key, node));
            default -> Optional.empty();
        };
    }

    private static ServiceRecord readService(ServiceKey key, JsonNode node) {
        return new ServiceRecord(
                key,
                (float) node.path("protectThreshold").asDouble(),
                FieldJson.readLabels(node.path("metadata")),
                FieldJson.readSelector(node.path("selector")),
                node.path("ephemeral").asBoolean(false),
                readExtras(node));
    }

    private static ClusterRecord readCluster(ClusterKey key, JsonNode node) {
        return new ClusterRecord(
                key,
                FieldJson.readChecker(node.path("checker"))
                        .orElseThrow(
                                () -> new IllegalArgumentException("has no known type of checker")),
                node.path("checkPort").asInt(),
                node.path("useInstancePort").asBoolean(),
                FieldJson.readLabels(node.path("metadata")),
                readExtras(node));
    }

    private static InstanceRecord readInstance(ServiceKey service, JsonNode node) {
        return new InstanceRecord(
                readInstanceKey(service, node),
                node.path("weight").asDouble(),
                node.path("enabled").asBoolean(),
                node.path("healthy").asBoolean(),
                node.path("ephemeral").asBoolean(),
                FieldJson.readLabels(node.path("metadata")),
                text(node, "instanceId"),
                readExtras(node));
    }

    private static InstanceKey readInstanceKey(ServiceKey service, JsonNode node) {
        return new InstanceKey(
                service, text(node, "ip"), node.path("port").asInt(), text(node, "cluster"));
    }

    private static OverrideRecord readOverride(ServiceKey service, JsonNode node) {
        return new OverrideRecord(
                readInstanceKey(service, node),
                node.path("weight").asDouble(),
                node.path("enabled").asBoolean(),
                FieldJson.readLabels(node.path("metadata")));
    }

    private static LegacyExtras readExtras(JsonNode node) {
        return node.has("extras")
                ? new LegacyExtras(FieldJson.readLabels(node.path("extras")))
                : LegacyExtras.NONE;
    }
}
