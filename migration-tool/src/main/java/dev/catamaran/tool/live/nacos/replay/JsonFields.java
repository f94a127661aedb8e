package dev.catamaran.tool.live.nacos.replay;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeType;

/** The type of each field of an answer, by paths such as {@code hosts[].ip}. */
public record JsonFields(Map<String, JsonNodeType> types) {

    public static JsonFields of(JsonNode answer) {
        Map<String, JsonNodeType> types = new TreeMap<>();
        add(types, "", answer);
        return new JsonFields(types);
    }

    private static void add(Map<String, JsonNodeType> types, String path, JsonNode node) {
        types.merge(path, node.getNodeType(), (one, next) -> one == JsonNodeType.NULL ? next : one);
        if (node.isArray()) {
            node.forEach(item -> add(types, path + "[]", item));
        } else if (!path.matches(".*(metadata|extendInfo|Map|selector|healthChecker)")) {
            // the keys of those objects are data, or depend on a service's settings
            node.forEachEntry(
                    (name, field) -> add(types, path.isEmpty() ? name : path + "." + name, field));
        }
    }

    /** The field with its new name, if the other answer has it in another case. */
    public String describeIn(JsonFields other, String path) {
        return other.types.keySet().stream()
                .filter(name -> name.equalsIgnoreCase(path) && !name.equals(path))
                .findFirst()
                .map(name -> path + " (now " + name + ")")
                .orElse(path);
    }

    /**
     * The fields that the other answer lacks or gives another type. The fields of a list's items
     * count only if both lists have items, and a null says nothing about a type.
     */
    public List<String> changedIn(JsonFields other) {
        return types.keySet().stream()
                .filter(
                        path ->
                                !path.isEmpty()
                                        && !path.endsWith("]")
                                        && types.get(path) != JsonNodeType.NULL)
                .filter(
                        path ->
                                other.types.get(path.replaceFirst("\\.?[^.]*$", ""))
                                        == JsonNodeType.OBJECT)
                .filter(
                        path ->
                                other.types.get(path) != types.get(path)
                                        && other.types.get(path) != JsonNodeType.NULL)
                .toList();
    }
}
