package dev.catamaran.registry.json;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.Selector;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON of the structured fields of records: metadata, selector and health checker. Nacos 1.x,
 * Nacos 2.x and {@link RecordJson} all write them in this form (spec: legacy-raft 2.4).
 */
public final class FieldJson {

    /** The status that Nacos treats as healthy when an HTTP checker names none. */
    private static final int DEFAULT_RESPONSE_CODE = 200;

    private FieldJson() {}

    /** Writes metadata in the order of the map. */
    public static ObjectNode labels(Map<String, String> labels) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        labels.forEach(node::put);
        return node;
    }

    /** Writes a selector. */
    public static ObjectNode selector(Selector selector) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        if (selector instanceof Selector.Label label) {
            node.put("type", "label");
            node.put("expression", label.expression());
            label.labels().forEach(node.putArray("labels")::add);
        } else {
            node.put("type", "none");
        }
        return node;
    }

    /** Writes a health checker, including the password of a MySQL checker. */
    public static ObjectNode checker(HealthChecker checker) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("type", checker.type());
        if (checker instanceof HealthChecker.Http http) {
            node.put("path", http.path());
            node.put("headers", http.headers());
            node.put("expectedResponseCode", http.expectedResponseCode());
        } else if (checker instanceof HealthChecker.Mysql mysql) {
            node.put("user", mysql.user());
            node.put("pwd", mysql.pwd());
            node.put("cmd", mysql.cmd());
        }
        return node;
    }

    static SortedMap<String, String> readLabels(JsonNode node) {
        SortedMap<String, String> labels = new TreeMap<>();
        node.properties().forEach(label -> labels.put(label.getKey(), label.getValue().asString()));
        return labels;
    }

    /**
     * Reads a selector. Any type but {@code label} reads as no selector.
     *
     * @throws IllegalArgumentException if a label selector has no expression
     */
    public static Selector readSelector(JsonNode node) {
        if (!node.path("type").asString("none").equals("label")) {
            return new Selector.None();
        }
        Set<String> labels = new TreeSet<>();
        node.path("labels").forEach(label -> labels.add(label.asString()));
        return new Selector.Label(text(node, "expression"), labels);
    }

    /** Reads a health checker; empty if its type is missing or unknown. */
    public static Optional<HealthChecker> readChecker(JsonNode node) {
        return switch (node.path("type").asString("")) {
            case "TCP" -> Optional.of(new HealthChecker.Tcp());
            case "HTTP" ->
                    Optional.of(
                            new HealthChecker.Http(
                                    node.path("path").asString(""),
                                    node.path("headers").asString(""),
                                    node.path("expectedResponseCode")
                                            .asInt(DEFAULT_RESPONSE_CODE)));
            case "MYSQL" ->
                    Optional.of(
                            new HealthChecker.Mysql(
                                    node.path("user").asString(""),
                                    node.path("pwd").asString(""),
                                    node.path("cmd").asString("")));
            case "NONE" -> Optional.of(new HealthChecker.None());
            default -> Optional.empty();
        };
    }

    static String text(JsonNode node, String name) {
        JsonNode value = node.path(name);
        if (!value.isString()) {
            throw new IllegalArgumentException("has no text '" + name + "'");
        }
        return value.stringValue();
    }
}
