package dev.catamaran.it.dump;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads an export as docs/tool/copy-data.md describes it, without the tool's own code. */
final class ExportDump {

    /** What Nacos answers for a cluster that has instances and no stored settings. */
    private static final String IMPLIED =
            """
            {"healthChecker": {"type": "TCP"}, "defaultCheckPort": 80, "useIPPort4Check": true}
            """;

    private ExportDump() {}

    /** What a server with these records answers; each path begins with {@code namespace##}. */
    static RegistryDump read(Path export) throws IOException {
        DumpFields fields = new DumpFields();
        Map<String, ObjectNode> instances = new LinkedHashMap<>();
        Set<String> clusters = new HashSet<>();
        List<String> lines = Files.readAllLines(export);
        for (String line : lines.subList(1, lines.size())) {
            ObjectNode record = (ObjectNode) JsonMapper.shared().readTree(line);
            String cluster = text(record, "cluster");
            String instance = service(record) + "/" + cluster + "/" + address(record);
            switch (text(record, "kind")) {
                case "service" -> fields.service(service(record), record);
                case "cluster" -> {
                    clusters.add(service(record) + "/" + cluster);
                    fields.cluster(service(record), cluster, asInCatalog(record));
                }
                case "instance" -> instances.put(instance, record);
                case "override" ->
                        instances.computeIfPresent(instance, (key, old) -> override(old, record));
                default -> throw new IOException("unknown kind of line: " + line);
            }
        }
        for (ObjectNode instance : instances.values()) {
            String cluster = text(instance, "cluster");
            fields.instance(service(instance), cluster, instance);
            if (clusters.add(service(instance) + "/" + cluster)) {
                fields.cluster(service(instance), cluster, JsonMapper.shared().readTree(IMPLIED));
            }
        }
        return fields.dump();
    }

    private static ObjectNode override(ObjectNode instance, ObjectNode override) {
        instance.set("weight", override.get("weight"));
        instance.set("enabled", override.get("enabled"));
        ((ObjectNode) instance.get("metadata")).setAll((ObjectNode) override.get("metadata"));
        return instance;
    }

    private static JsonNode asInCatalog(ObjectNode cluster) {
        return cluster.set("healthChecker", cluster.get("checker"))
                .set("defaultCheckPort", cluster.get("checkPort"))
                .set("useIPPort4Check", cluster.get("useInstancePort"));
    }

    private static String service(JsonNode record) {
        return "%s##%s@@%s"
                .formatted(
                        text(record, "namespace"), text(record, "group"), text(record, "service"));
    }

    private static String address(JsonNode record) {
        return text(record, "ip") + ":" + text(record, "port");
    }

    private static String text(JsonNode record, String field) {
        return record.path(field).asString("");
    }
}
