package dev.catamaran.it.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A server's answer, split into aspects that are compared one by one: {@code status}, {@code
 * content-type}, and the {@code type}, {@code length} and {@code value} at each path of the body.
 */
public record Answer(Map<String, String> aspects) {
    public static final String ABSENT = "absent";
    static final String STATUS = "status";

    /** The answer of a server that does not have the operation. */
    public static final Answer NO_ROUTE = new Answer(Map.of(STATUS, "no-route"));

    /** Times, and IDs that the server counts, differ between any two servers. */
    private static final Pattern UNSTABLE_VALUE =
            Pattern.compile(".*\\.(checksum|id|lastId|lastBeat|lastModified|timestamp|\\w+Time)");

    /** Objects whose keys are data. */
    private static final Pattern MAP = Pattern.compile(".*\\.(metadata|extendInfo|\\w+Map)");

    private static final Set<Integer> NO_ROUTE_STATUSES = Set.of(405, 410, 501);
    private static final int MAX_VALUE = 160;

    public static Answer of(Operation operation, int status, String contentType, String body) {
        // Spring's own answer to an unknown path names that path
        if (NO_ROUTE_STATUSES.contains(status) || (status == 404 && body.contains("\"path\""))) {
            return NO_ROUTE;
        }
        Map<String, String> aspects = new TreeMap<>(Map.of(STATUS, Integer.toString(status)));
        if (status != 200) {
            // only the text of a refusal can be relied on, however the server wraps it
            JsonNode json = parse(body);
            aspects.put("error", shown(json.path("message").asString(body)));
            return new Answer(aspects);
        }
        aspects.put("content-type", contentType.replaceFirst(";.*", ""));
        add(aspects, "$", parse(body));
        if (operation.kind() == Operation.Kind.FIELDS) {
            aspects.keySet().removeIf(aspect -> aspect.matches("(value|length) .*"));
        }
        return new Answer(aspects);
    }

    private static JsonNode parse(String body) {
        JsonNode text = JsonMapper.shared().getNodeFactory().stringNode(body);
        try {
            return body.startsWith("{") || body.startsWith("[")
                    ? JsonMapper.shared().readTree(body)
                    : text;
        } catch (JacksonException notJson) {
            return text;
        }
    }

    private static void add(Map<String, String> aspects, String path, JsonNode node) {
        aspects.merge("type " + path, type(node), (one, next) -> one.equals("null") ? next : one);
        if (node.isArray()) {
            aspects.merge("length " + path, Integer.toString(node.size()), Answer::join);
            node.forEach(item -> add(aspects, path + "[]", item));
        } else if (node.isObject() && !MAP.matcher(path).matches()) {
            node.forEachEntry((name, field) -> add(aspects, path + "." + name, field));
        } else if (!node.isNull() && !UNSTABLE_VALUE.matcher(path).matches()) {
            aspects.merge("value " + path, shown(value(node)), Answer::join);
        }
    }

    private static String type(JsonNode node) {
        return switch (node.getNodeType()) {
            case NUMBER -> node.isIntegralNumber() ? "integer" : "decimal";
            case STRING -> "string";
            case BOOLEAN -> "boolean";
            case ARRAY -> "array";
            case OBJECT -> "object";
            default -> "null";
        };
    }

    private static String value(JsonNode node) {
        if (node.isObject()) {
            Map<String, String> sorted = new TreeMap<>();
            node.forEachEntry((name, field) -> sorted.put(name, value(field)));
            return sorted.toString();
        }
        if (node.isArray()) {
            return node.valueStream().map(Answer::value).sorted().toList().toString();
        }
        return node.isString() ? node.asString() : node.toString();
    }

    private static String shown(String text) {
        // a snowflake ID holds the time
        String line = text.replaceAll("\\s+", " ").replaceAll("\\d{15,}", "SNOWFLAKE").strip();
        return line.length() <= MAX_VALUE
                ? line
                : line.substring(0, MAX_VALUE) + "..." + line.length();
    }

    /** Servers list the same items in any order. */
    private static String join(String earlier, String next) {
        List<String> items = new ArrayList<>(List.of(earlier.split(" & ", -1)));
        items.add(next);
        items.sort(null);
        return String.join(" & ", items);
    }

    boolean isOk() {
        return "200".equals(aspects.get(STATUS));
    }

    /**
     * What it shows for an aspect. A field is {@link #ABSENT} if its object lacks it, and cannot be
     * compared if that object is missing too.
     */
    public Optional<String> get(String aspect) {
        if (aspects.containsKey(aspect) || !aspect.startsWith("type ") || aspect.endsWith("]")) {
            return Optional.ofNullable(aspects.get(aspect));
        }
        String parent = aspect.substring(0, Math.max(0, aspect.lastIndexOf('.')));
        return "object".equals(aspects.get(parent)) ? Optional.of(ABSENT) : Optional.empty();
    }
}
