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
record Refill(List<InstanceRecord> instances) {
    static final Refill NONE = new Refill(List.of());

    /**
     * Those of a running server that live by HTTP heartbeats. A copy of a gRPC client's instance
     * would be listed twice.
     */
    static Refill readFrom(Observer observer, String node) {
        try {
            List<InstanceRecord> healthy =
                    observer.cluster().inventory(node).registered().stream()
                            .filter(InstanceRecord::healthy)
                            .toList();
            RestartClient client = observer.cluster().restarts();
            if (observer.cluster().node(node).runs(Software.NACOS_1)
                    || client.connections(node).isEmpty()) {
                return new Refill(healthy);
            }
            Set<String> byHttp =
                    client.replicas(
                            node,
                            healthy.stream().map(Refill::clientId).collect(Collectors.toSet()));
            return new Refill(
                    healthy.stream().filter(one -> byHttp.contains(clientId(one))).toList());
        } catch (IOException e) {
            observer.log()
                    .accept(
                            "  warning: consumers may miss instances until their next heartbeats: "
                                    + e.getMessage());
            return NONE;
        }
    }

    private static String clientId(InstanceRecord instance) {
        return instance.key().ip() + ":" + instance.key().port() + "#true";
    }

    /** Consumers would otherwise replace their cached lists with those of half-filled servers. */
    void apply(Observer observer, Watcher watcher, String node)
            throws StepFailedException, InterruptedException {
        // bounded by the 15 s after which Nacos takes an instance without heartbeats for unhealthy
        Duration limit = Duration.ofSeconds(5);
        observer
                .poll(
                        "the ephemeral instances to be registered",
                        limit,
                        () -> {
                            observer.cluster().restarts().register(node, instances);
                            return List.of();
                        })
                .stream()
                .findFirst()
                .ifPresent(
                        problem ->
                                observer.log()
                                        .accept(
                                                "  warning: consumers may miss instances until"
                                                        + " their next heartbeats: "
                                                        + problem));
        Set<String> keys =
                instances.stream()
                        .filter(InstanceRecord::enabled)
                        .map(one -> one.key().toString())
                        .collect(Collectors.toSet());
        observer.poll(
                "every server to list them",
                limit,
                observer.agreement(
                        new Baseline(keys, Set.of(), Edits.NONE),
                        reading ->
                                reading.values().stream()
                                                .allMatch(one -> one.ephemeral().containsAll(keys))
                                        ? List.of()
                                        : List.of("some are not listed yet")));
        watcher.forgetAbsences(keys);
    }
}
