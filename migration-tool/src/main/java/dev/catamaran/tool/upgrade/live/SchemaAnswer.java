package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the answer of {@code schema check --json}, run with a node's saved settings. */
public final class SchemaAnswer {
    private SchemaAnswer() {}

    public static CheckResult of(String address, CommandProcess.Output output) {
        // a login's profile may have printed something first
        int start = ("\n" + output.out()).indexOf("\n{");
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(start < 0 ? "" : output.out().substring(start));
        } catch (JacksonException cutOff) {
            json = MissingNode.getInstance();
        }
        if (!json.has("findings")) {
            return CheckResult.of(
                    new Finding(
                            address,
                            "node-unusable",
                            "the database cannot be checked with the node's settings: "
                                    + output.error(),
                            "repair that"));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (JsonNode found : json.path("findings")) {
            if (found.hasNonNull("check")) {
                findings.add(
                        new Finding(
                                address,
                                found.path("check").asString(),
                                found.path("evidence").asString(""),
                                found.path("remedy").asString("")));
            } else {
                warnings.add(
                        "Database (%s): %s. %s"
                                .formatted(
                                        found.path("code").asString(""),
                                        found.path("what").asString(""),
                                        found.path("todo").asString("")));
            }
        }
        Set<String> digests =
                json.path("digests")
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.toSet());
        Map<String, Set<String>> stores = json.has("digests") ? Map.of(address, digests) : Map.of();
        return new CheckResult(findings, warnings, List.of(), List.of(), false, stores);
    }

    /** The digests in an answer; none if it has none. */
    public static Set<String> digests(CommandProcess.Output output) {
        return of("", output).stores().getOrDefault("", Set.of());
    }
}
