package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.live.nacos.ServerApi;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The command of a Compose health check or of an exec probe. */
public final class HealthCommand {
    private HealthCommand() {}

    /** Changes the health routes in a list of words to those of Nacos 3.x, in place. */
    public static void moveToNacos3(JsonNode command) {
        if (command instanceof ArrayNode words) {
            for (int i = 0; i < words.size(); i++) {
                words.set(i, ServerApi.healthPathOn3x(words.get(i).asString()));
            }
        }
    }
}
