package dev.catamaran.tool.upgrade.kubernetes.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and builds the JSON of Kubernetes objects. */
public final class Json {

    private Json() {}

    public static ObjectNode object() {
        return JsonMapper.shared().createObjectNode();
    }

    /** The JSON of maps, lists and plain values. */
    public static JsonNode of(Object value) {
        return JsonMapper.shared().valueToTree(value);
    }

    /** The text with sorted keys, since the order of {@code Map.of} differs between processes. */
    public static String canonical(JsonNode node) {
        return JsonMapper.shared()
                .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .writeValueAsString(JsonMapper.shared().treeToValue(node, Object.class));
    }

    /** The parser's message could quote a secret. */
    public static JsonNode parse(String text) throws IOException {
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            throw new IOException("Kubernetes answered with something other than JSON");
        }
    }

    public static String text(JsonNode node, String pointer) {
        return node.at(pointer).asString("");
    }

    public static String name(JsonNode object) {
        return text(object, "/metadata/name");
    }

    public static List<JsonNode> list(JsonNode node, String pointer) {
        return node.at(pointer).valueStream().toList();
    }

    /** The {@code name} of each entry of a list. */
    public static List<String> names(JsonNode node, String pointer) {
        return node.at(pointer).valueStream().map(entry -> text(entry, "/name")).toList();
    }

    /** The entry of a list with this {@code name}; a missing node if there is none. */
    public static JsonNode named(JsonNode list, String name) {
        return list.valueStream()
                .filter(entry -> text(entry, "/name").equals(name))
                .findFirst()
                .orElse(object().missingNode());
    }

    /** A container of a pod or template; a missing node if there is none. */
    public static JsonNode container(JsonNode pod, String name) {
        return named(pod.at("/spec/containers"), name);
    }

    /** Appends an entry with this {@code name} to a list, which may be missing. */
    public static ObjectNode addNamed(ObjectNode parent, String list, String name) {
        return parent.withArrayProperty(list).addObject().put("name", name);
    }

    public static void remove(ObjectNode parent, String list, Predicate<JsonNode> unwanted) {
        if (parent.get(list) instanceof ArrayNode entries) {
            entries.removeIf(unwanted);
        }
    }

    /** Whether a condition is true whose type matches this pattern. */
    public static boolean hasCondition(JsonNode object, String type) {
        return list(object, "/status/conditions").stream()
                .filter(one -> text(one, "/type").matches(type))
                .anyMatch(one -> text(one, "/status").equals("True"));
    }

    public static ObjectNode secret(String name, Map<String, String> values) {
        ObjectNode secret = Kind.SECRET.named(name);
        ObjectNode data = secret.putObject("data");
        Base64.Encoder base64 = Base64.getEncoder();
        Map<String, String> sorted = new TreeMap<>(values);
        sorted.forEach((key, value) -> data.put(key, base64.encodeToString(value.getBytes(UTF_8))));
        return secret;
    }

    /** The object that holds these others. */
    public static JsonNode listOf(List<JsonNode> objects) {
        return of(Map.of("apiVersion", "v1", "kind", "List", "items", objects));
    }

    /** A container's command or variable, in which Kubernetes must expand nothing. */
    public static String literal(String text) {
        return text.replace("$", "$$");
    }

    public static ObjectNode pod(String name, JsonNode template) {
        ObjectNode pod = Kind.POD.named(name).set("spec", template.path("spec").deepCopy());
        if (template.path("metadata").deepCopy() instanceof ObjectNode metadata) {
            pod.withObject("/metadata").setAll(metadata.retain("labels", "annotations"));
        }
        return pod;
    }
}
