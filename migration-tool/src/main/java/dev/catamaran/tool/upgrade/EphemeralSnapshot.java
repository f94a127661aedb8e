package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Edits;
import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ephemeral instances that the driver registers again after a stop of all servers, before it
 * admits clients.
 */
record EphemeralSnapshot(List<InstanceRecord> instances) {
    static final EphemeralSnapshot NONE = new EphemeralSnapshot(List.of());

    private static final String CONSEQUENCE =
            "consumers may miss instances until their next heartbeats";

    /** A server that caches its users refuses every login in its first 5 s. */
    private static final Duration REGISTRATION_LIMIT = Duration.ofSeconds(10);

    /** Well within the 15 s after which an instance without heartbeats turns unhealthy. */
    private static final Duration LISTING_LIMIT = Duration.ofSeconds(5);

    /**
     * Those of a running server that live by HTTP heartbeats. A copy of a gRPC client's instance
     * would be listed twice.
     */
    static EphemeralSnapshot readFrom(Observer observer, String node) {
        try {
            List<InstanceRecord> healthy =
                    observer.cluster().inventory(node).registered().stream()
                            .filter(InstanceRecord::healthy)
                            .toList();
            RestartClient client = observer.cluster().restarts();
            if (observer.cluster().node(node).runs(Software.NACOS_1)
                    || client.connections(node).isEmpty()) {
                return new EphemeralSnapshot(healthy);
            }
            Set<String> byHttp =
                    client.replicas(
                            node,
                            healthy.stream()
                                    .map(EphemeralSnapshot::clientId)
                                    .collect(Collectors.toSet()));
            return new EphemeralSnapshot(
                    healthy.stream().filter(one -> byHttp.contains(clientId(one))).toList());
        } catch (IOException e) {
            observer.warn(CONSEQUENCE + ": " + e.getMessage());
            return NONE;
        }
    }

    private static String clientId(InstanceRecord instance) {
        return instance.key().ip() + ":" + instance.key().port() + "#true";
    }

    /**
     * Registers the instances, so that consumers do not replace their cached lists with half-filled
     * ones. Returns their keys, or none unless every server was seen to list them.
     */
    Set<String> restore(Observer observer, String node)
            throws StepFailedException, InterruptedException {
        Set<String> keys =
                instances.stream()
                        .filter(InstanceRecord::enabled)
                        .map(one -> one.key().toString())
                        .collect(Collectors.toSet());
        Observer.Check registered =
                () -> {
                    observer.cluster().restarts().register(node, instances);
                    return List.of();
                };
        Observer.Check listed =
                observer.agreement(
                        new Baseline(keys, Set.of(), Edits.NONE),
                        reading ->
                                reading.values().stream()
                                                .allMatch(one -> one.ephemeral().containsAll(keys))
                                        ? List.of()
                                        : List.of("some are not listed yet"));
        observer.awaitOrWarn(
                "the ephemeral instances to be registered",
                REGISTRATION_LIMIT,
                registered,
                CONSEQUENCE);
        return observer.awaitOrWarn("every server to list them", LISTING_LIMIT, listed, CONSEQUENCE)
                ? keys
                : Set.of();
    }
}
