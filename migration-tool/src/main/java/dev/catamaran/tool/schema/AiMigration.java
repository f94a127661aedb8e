package dev.catamaran.tool.schema;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import java.io.IOException;

/** A migration that Nacos 3.3 runs in the background, with the config in which it notes the end. */
public enum AiMigration {
    AGENTS(ContentKey.Type.AGENT, "nacos.ai.a2a.migration.v1", "CANONICAL"),
    MCP_SERVERS(
            ContentKey.Type.MCP_SERVER, "nacos.ai.mcp.resource.migration.v1", "LIFECYCLE_MANAGED");

    public final ContentKey.Type type;
    private final String dataId;
    private final String lastState;

    AiMigration(ContentKey.Type type, String dataId, String lastState) {
        this.type = type;
        this.dataId = dataId;
        this.lastState = lastState;
    }

    public boolean hasEnded(ConfigClient client) throws IOException {
        return client.read(
                        new ConfigKey(
                                ConfigConversion.AI_STATE_NAMESPACE, "nacos_internal", dataId))
                .filter(marker -> marker.content().contains('"' + lastState + '"'))
                .isPresent();
    }

    public String describe() {
        return "%s for %ss, with the state %s".formatted(dataId, type.title(), lastState);
    }
}
