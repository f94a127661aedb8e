package dev.catamaran.server.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.json.FieldJson;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.server.lease.LeaseTimeouts;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records in the JSON of the 1.x client calls (spec: legacy-raft 8), both ways. */
public final class Forms {

    /** Nothing a client sends as JSON in a parameter is deep or long. */
    public static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(16)
                                                    .maxDocumentLength(4_000_000)
                                                    .maxTokenCount(250_000)
                                                    .build())
                                    .build())
                    .build();

    /** What 1.x writes in every cluster it creates. */
    private static final int DEFAULT_PORT = 80;

    private static final Pattern SAME_LABEL =
            Pattern.compile("CONSUMER\\.label\\.([^\\s=&]+)\\s*=\\s*PROVIDER\\.label\\.\\1");

    private Forms() {}

    public static ObjectNode labels(Map<String, String> labels) {
        return FieldJson.labels(labels);
    }

    /**
     * The entries of a JSON object. A value that is no text counts as its JSON, and null as no
     * entry.
     */
    public static SortedMap<String, String> readLabels(JsonNode node) {
        SortedMap<String, String> labels = new TreeMap<>();
        node.forEachEntry(
                (key, value) -> {
                    if (!value.isNull()) {
                        labels.put(key, value.isValueNode() ? value.asString() : value.toString());
                    }
                });
        return labels;
    }

    public static ObjectNode selector(Selector selector, Generation generation) {
        ObjectNode node = FieldJson.selector(selector);
        return generation == Generation.V1
                ? node
                : node.put("contextType", selector instanceof Selector.Label ? "CMDB" : "NONE");
    }

    public static Selector readSelector(String text) {
        // the console encodes it twice
        JsonNode node = object(text.startsWith("%7B") ? decoded(text) : text, "selector");
        String type = node.path("type").asString("none");
        if (type.equals("none")) {
            return new Selector.None();
        }
        if (!type.equals("label")) {
            throw BadRequest.illegal(
                    ErrorCode.SELECTOR_ERROR, "not match any type of selector: " + type);
        }
        String expression = node.path("expression").asString("");
        return new Selector.Label(expression, labelsIn(expression));
    }

    private static String decoded(String selector) {
        try {
            return URLDecoder.decode(selector, UTF_8);
        } catch (IllegalArgumentException e) {
            throw BadRequest.illegal("Param 'selector' has an illegal escape: " + selector);
        }
    }

    /**
     * The labels that an expression compares, for example {@code CONSUMER.label.a =
     * PROVIDER.label.a & …}. Real servers take them from it, too, and no other expression.
     */
    private static Set<String> labelsIn(String expression) {
        TreeSet<String> labels = new TreeSet<>();
        if (expression.isBlank()) {
            return labels;
        }
        for (String term : expression.split("&", -1)) {
            Matcher same = SAME_LABEL.matcher(term.strip());
            if (!same.matches()) {
                throw BadRequest.illegal(
                        ErrorCode.SELECTOR_ERROR,
                        "invalid expression of a label selector: " + expression);
            }
            labels.add(same.group(1));
        }
        return labels;
    }

    public static ObjectNode checker(HealthChecker checker) {
        return FieldJson.checker(checker);
    }

    public static HealthChecker readChecker(String text) {
        JsonNode node = object(text, "healthChecker");
        String type = node.path("type").asString("");
        return FieldJson.readChecker(node)
                .orElseThrow(
                        () ->
                                BadRequest.illegal(
                                        "unknown health checker type: "
                                                + type
                                                + " (healthChecker)"));
    }

    /** Reads a parameter that holds a JSON object. */
    public static JsonNode object(String text, String name) {
        try {
            JsonNode node = JSON.readTree(text);
            if (node.isObject()) {
                return node;
            }
        } catch (StreamConstraintsException e) {
            throw tooLarge(name);
        } catch (JacksonException e) {
            // told below
        }
        throw BadRequest.illegal("Param '" + name + "' is not a JSON object: " + text);
    }

    /** Reads a parameter that holds a JSON array of objects. */
    public static List<JsonFields> objects(String text, String name) {
        try {
            return new JsonFields(JSON.createObjectNode().set(name, JSON.readTree(text)), "")
                    .objects(name);
        } catch (StreamConstraintsException e) {
            throw tooLarge(name);
        } catch (JacksonException e) {
            throw BadRequest.illegal("Param '" + name + "' is not a JSON array: " + text);
        }
    }

    static BadRequest tooLarge(String name) {
        return BadRequest.illegal(
                "Param '" + name + "' has too many values or is nested too deeply; send less");
    }

    /** A host of {@code GET /instance/list}. */
    public static ObjectNode host(InstanceRecord instance, boolean healthy, String serviceName) {
        ObjectNode node = JSON.createObjectNode();
        node.put("ip", instance.key().ip());
        node.put("port", instance.key().port());
        node.put("valid", healthy);
        node.put("healthy", healthy);
        node.put("marked", false);
        node.put("instanceId", instance.instanceId());
        node.set("metadata", labels(instance.metadata()));
        node.put("enabled", instance.enabled());
        node.put("weight", instance.weight());
        node.put("clusterName", instance.key().cluster());
        node.put("serviceName", serviceName);
        node.put("ephemeral", instance.ephemeral());
        return node;
    }

    /** A host as Nacos 2.x lists it, with the fields that follow from its metadata. */
    static ObjectNode hostV2(InstanceRecord instance, boolean healthy) {
        Map<String, String> metadata = instance.metadata();
        return host(instance, healthy, instance.service().grouped())
                .put(
                        "instanceHeartBeatInterval",
                        LeaseTimeouts.millis(metadata, LeaseTimeouts.INTERVAL_KEY, 5_000))
                .put(
                        "instanceHeartBeatTimeOut",
                        LeaseTimeouts.millis(metadata, LeaseTimeouts.UNHEALTHY_KEY, 15_000))
                .put(
                        "ipDeleteTimeout",
                        LeaseTimeouts.millis(metadata, LeaseTimeouts.EXPIRY_KEY, 30_000))
                .put(
                        "instanceIdGenerator",
                        metadata.getOrDefault("preserved.instance.id.generator", "simple"));
    }

    /** An instance as the catalogue shows it, disabled ones too. */
    public static ObjectNode catalogued(InstanceRecord instance) {
        ObjectNode node = JSON.createObjectNode();
        node.put("instanceId", instance.instanceId());
        node.put("ip", instance.key().ip());
        node.put("port", instance.key().port());
        node.put("weight", instance.weight());
        node.put("healthy", instance.healthy());
        node.put("enabled", instance.enabled());
        node.put("ephemeral", instance.ephemeral());
        node.put("clusterName", instance.key().cluster());
        node.put("serviceName", instance.service().grouped());
        node.set("metadata", labels(instance.metadata()));
        node.put("marked", false);
        return node;
    }

    /** A cluster as the catalogue shows it. */
    public static ObjectNode catalogued(ClusterRecord cluster) {
        ObjectNode node = JSON.createObjectNode();
        node.put("serviceName", cluster.service().grouped());
        node.put("name", cluster.key().name());
        node.set("healthChecker", checker(cluster.checker()));
        node.set("defaultPort", defaultPort(cluster));
        // 1.x says 80 whatever is configured; 2.x says what is
        node.put("defaultCheckPort", cluster.checkPort());
        node.put("useIPPort4Check", cluster.useInstancePort());
        node.set("metadata", labels(cluster.metadata()));
        node.put("defCkport", cluster.checkPort());
        return node;
    }

    private static JsonNode defaultPort(ClusterRecord cluster) {
        String kept = cluster.extras().fields().get("defaultPort");
        return kept == null ? JSON.getNodeFactory().numberNode(DEFAULT_PORT) : JSON.readTree(kept);
    }

    /**
     * The clusters of a service as clients see them: the configured ones, and with defaults those
     * that instances merely name.
     */
    public static SortedMap<String, ClusterRecord> clusters(ServiceEntry entry) {
        SortedMap<String, ClusterRecord> clusters = new TreeMap<>(entry.clusters());
        for (InstanceRecord instance : entry.instances().values()) {
            String name = instance.key().cluster();
            clusters.computeIfAbsent(
                    name, ignored -> ClusterRecord.ofDefaults(new ClusterKey(entry.key(), name)));
        }
        return clusters;
    }
}
