package dev.catamaran.server.naming;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Reads the fields of a client's JSON message. A field of the wrong type is refused by name. */
public final class JsonFields {
    private final JsonNode node;
    private final String path;

    /**
     * The fields of an object.
     *
     * @param path where the object stands in the message, ending with a dot; empty at the top
     */
    public JsonFields(JsonNode node, String path) {
        this.node = node;
        this.path = path;
    }

    private Optional<JsonNode> find(String name) {
        return Optional.of(node.path(name))
                .filter(value -> !value.isMissingNode() && !value.isNull());
    }

    private BadRequest wrong(String name, String expected) {
        return BadRequest.illegal("Param '" + path + name + "' must be " + expected);
    }

    /** A text; empty if the field is absent. */
    public String text(String name) {
        JsonNode value = find(name).orElse(null);
        if (value != null && !value.isValueNode()) {
            throw wrong(name, "a text");
        }
        return value == null ? "" : value.asString().trim();
    }

    public String required(String name) {
        String text = text(name);
        if (text.isEmpty()) {
            throw BadRequest.illegal("Param '" + path + name + "' is required.");
        }
        return text;
    }

    public int requiredInt(String name) {
        try {
            return Integer.parseInt(required(name));
        } catch (NumberFormatException e) {
            throw wrong(name, "a whole number");
        }
    }

    public double number(String name, double fallback) {
        try {
            return text(name).isEmpty() ? fallback : Double.parseDouble(text(name));
        } catch (NumberFormatException e) {
            throw wrong(name, "a number");
        }
    }

    public boolean flag(String name, boolean fallback) {
        return switch (text(name)) {
            case "" -> fallback;
            case "true" -> true;
            case "false" -> false;
            default -> throw wrong(name, "true or false");
        };
    }

    public SortedMap<String, String> labels(String name) {
        if (find(name).filter(value -> !value.isObject()).isPresent()) {
            throw wrong(name, "an object");
        }
        return Forms.readLabels(node.path(name));
    }

    public JsonFields object(String name) {
        return new JsonFields(
                find(name).filter(JsonNode::isObject).orElseThrow(() -> wrong(name, "an object")),
                path + name + ".");
    }

    public List<JsonFields> objects(String name) {
        JsonNode array =
                find(name).filter(JsonNode::isArray).orElseThrow(() -> wrong(name, "an array"));
        return IntStream.range(0, array.size())
                .mapToObj(i -> new JsonFields(array.get(i), path + name + "[" + i + "]."))
                .toList();
    }
}
