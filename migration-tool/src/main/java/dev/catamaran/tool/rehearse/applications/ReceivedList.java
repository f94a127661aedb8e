package dev.catamaran.tool.rehearse.applications;

import java.util.Map;

/**
 * One instance list as a consumer received it.
 *
 * @param requestedMs when a poller sent its query; for a subscriber the same as {@code receivedMs}
 * @param health whether each listed {@code ip:port} is healthy
 */
record ReceivedList(
        ListConsumer consumer,
        String service,
        long requestedMs,
        long receivedMs,
        Map<String, Boolean> health) {

    ReceivedList {
        health = Map.copyOf(health);
    }

    boolean lists(InstanceLife instance) {
        return health.containsKey(instance.address());
    }

    boolean showsHealthy(InstanceLife instance) {
        return health.getOrDefault(instance.address(), false);
    }
}
