package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.live.CommandProcess.Output;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** Reads the answer of {@code schema check --json}, run with a node's saved settings. */
public final class SchemaFindings {

    private SchemaFindings() {}

    public static List<Finding> of(String address, Output output) {
        if (!output.out().startsWith("{")) {
            return List.of(
                    new Finding(
                            address,
                            "node-unusable",
                            "Catamaran's image fails with the node's settings: " + output.error(),
                            "repair that"));
        }
        return JsonMapper.shared()
                .readTree(output.out())
                .path("findings")
                .valueStream()
                // mere warnings are in the same array, without the name of a check
                .filter(found -> found.hasNonNull("check"))
                .map(
                        found ->
                                new Finding(
                                        address,
                                        found.path("check").asString(),
                                        found.path("evidence").asString(""),
                                        found.path("remedy").asString("")))
                .toList();
    }
}
