package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the answer of {@code schema check --json}, run with a node's saved settings. */
public final class SchemaAnswer {
    private SchemaAnswer() {}

    public static CheckResult of(String address, CommandProcess.Output output) {
        JsonNode json = json(output);
        if (!json.has("findings")) {
            String evidence =
                    "the database cannot be checked with the node's settings: " + output.error();
            return CheckResult.of(new Finding(address, "node-unusable", evidence, "repair that"));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (JsonNode found : json.path("findings")) {
            UnaryOperator<String> text = field -> found.path(field).asString("");
            if (found.hasNonNull("check")) {
                String check = found.path("check").asString();
                findings.add(
                        new Finding(address, check, text.apply("evidence"), text.apply("remedy")));
            } else {
                warnings.add(
                        "Database (%s): %s. %s"
                                .formatted(
                                        text.apply("code"),
                                        text.apply("what"),
                                        text.apply("todo")));
            }
        }
        Set<String> digests = new HashSet<>();
        json.path("digests").forEach(digest -> digests.add(digest.asString()));
        Map<String, Set<String>> stores = json.has("digests") ? Map.of(address, digests) : Map.of();
        return new CheckResult(findings, warnings, List.of(), List.of(), false, stores);
    }

    /** The room that a dump needs; 0 if the answer does not tell. */
    public static int dumpMb(CommandProcess.Output output) {
        return json(output).path("dumpMb").asInt(0);
    }

    /** The digests in an answer; none if it has none. */
    public static Set<String> digests(CommandProcess.Output output) {
        return of("", output).stores().getOrDefault("", Set.of());
    }

    /** Reads the answer of {@code schema columns --json}. */
    public static Map<String, Set<String>> columns(CommandProcess.Output output)
            throws IOException {
        JsonNode tables = json(output).path("tables");
        if (!tables.isObject()) {
            throw new IOException(json(output).at("/lines/0").asString(output.error()));
        }
        return JsonMapper.shared()
                .convertValue(tables, new TypeReference<Map<String, Set<String>>>() {});
    }

    private static JsonNode json(CommandProcess.Output output) {
        // a login's profile may have printed something first
        int start = ("\n" + output.out()).indexOf("\n{");
        try {
            return JsonMapper.shared().readTree(start < 0 ? "" : output.out().substring(start));
        } catch (JacksonException cutOff) {
            return MissingNode.getInstance();
        }
    }
}
