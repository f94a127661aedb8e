package dev.catamaran.registry.v1;

import dev.catamaran.registry.records.HealthChecker;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads a stored health checker as leniently as Nacos 1.x does (spec: legacy-raft 2.4). */
final class CheckerJson {

    private static final String WHERE = "healthChecker";
    private static final int EXPECTED_CODE = 200;

    /** The last is what 1.3 writes for NONE: the name of its class. */
    private static final Set<String> TYPES =
            Set.of("TCP", "HTTP", "MYSQL", "NONE", "ABSTRACTHEALTHCHECKER$NONE");

    private CheckerJson() {}

    static HealthChecker read(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return HealthChecker.DEFAULT;
        }
        ObjectNode checker = Json.object(node, WHERE);
        String type = Json.text(checker, "type", "TCP");
        return switch (type.toUpperCase(Locale.ROOT)) {
            case "TCP" -> new HealthChecker.Tcp();
            case "HTTP" -> http(checker);
            case "MYSQL" ->
                    new HealthChecker.Mysql(
                            Json.text(checker, "user", ""),
                            Json.text(checker, "pwd", ""),
                            Json.text(checker, "cmd", ""));
            case "NONE" -> new HealthChecker.None();
            default -> new HealthChecker.None();
        };
    }

    /** Whether it is of a type no server knows; they never probe then, as with {@code NONE}. */
    static boolean isUnknown(JsonNode node) {
        String type = node.path("type").asString("TCP").toUpperCase(Locale.ROOT);
        return node.isObject() && !TYPES.contains(type);
    }

    private static HealthChecker http(ObjectNode checker) {
        return new HealthChecker.Http(
                Json.text(checker, "path", ""),
                Json.text(checker, "headers", ""),
                Json.number32(checker, "expectedResponseCode", EXPECTED_CODE));
    }
}
