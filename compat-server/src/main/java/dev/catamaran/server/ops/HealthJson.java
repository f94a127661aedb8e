package dev.catamaran.server.ops;

import dev.catamaran.server.health.HealthStatus;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A member's health checks as its status shows them. */
public final class HealthJson {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private HealthJson() {}

    public static ObjectNode of(HealthStatus status) {
        ObjectNode node = JSON.createObjectNode();
        node.put("reach", status.reach().name().toLowerCase(Locale.ROOT));
        node.put("working", status.working());
        node.put("instances", status.instances());
        node.put("outOfReach", status.outOfReach());
        node.put("running", status.running());
        node.put("lateMs", status.lateMs());
        node.put("passed", status.counts().passed());
        node.put("failed", status.counts().failed());
        node.put("notAsked", status.counts().notAsked());
        node.put("changed", status.counts().changed());
        node.put("notChanged", status.counts().notChanged());
        return node;
    }
}
