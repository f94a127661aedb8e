package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ephemeral instances that the driver registers again after a stop of all servers, before it
 * admits clients.
 */
record EphemeralSnapshot(List<InstanceRecord> instances) {

    private static final String CONSEQUENCE =
            "consumers may miss instances until their next heartbeats";

    /** A server that caches its users refuses every login in its first 5 s. */
    private static final Duration REGISTRATION_LIMIT = Duration.ofSeconds(10);

    /** Well within the 15 s after which an instance without heartbeats turns unhealthy. */
    private static final Duration LISTING_LIMIT = Duration.ofSeconds(5);

    static final Action SAVE = Action.whileServing("save-instances", EphemeralSnapshot::save);

    static final Action RESTORE =
            Action.always("restore-instances", EphemeralSnapshot::restoreSaved);

    static final Action RESTORE_EDITS =
            Action.always(
                            "restore-edits",
                            restart -> {
                                restart.gate().edits().restoreAfterOutage(restart.node());
                                restart.job().clear(Mark.EDITS_PENDING);
                            })
                    .reading(Mark.EDITS_PENDING)
                    .writing(Mark.EDITS_PENDING);

    /** Saves none if no server can be read, which must not hold up a rollback. */
    private static void save(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        List<InstanceRecord> found = new ArrayList<>();
        for (String node : restart.facts().cluster().where(restart.facts().leaving().runs())) {
            Observer.Action reading = () -> found.addAll(readFrom(restart, node));
            if (restart.observer()
                    .awaitOrWarn(
                            "the instances of " + node,
                            Duration.ZERO,
                            reading.asCheck(),
                            CONSEQUENCE)) {
                break;
            }
        }
        restart.job().store().save(Saved.INSTANCES, found.toArray(InstanceRecord[]::new));
    }

    private static void restoreSaved(Restart restart)
            throws IOException, StepFailedException, InterruptedException {
        Observer observer = restart.observer();
        List<InstanceRecord> saved =
                restart.job().store().read(Saved.INSTANCES).map(List::of).orElse(List.of());
        // The barrier of a killed run lapses. If clients have got in, the live instances are back.
        if (!saved.isEmpty()
                && restart.barrier().renew()
                && (restart.resumedAt() == Stage.SERVING
                        || (restart.facts().has(RestartFacts.Condition.OFFLINE)
                                && restart.resumedAt() != Stage.STARTED)
                        || observer.inventory(restart.node()).registered().isEmpty())) {
            new EphemeralSnapshot(saved).restore(observer, restart.client(), restart.node());
        }
        restart.job().store().save(Saved.INSTANCES, new InstanceRecord[0]);
    }

    /** Leaves out the instances of a Nacos server's gRPC clients, which would be listed twice. */
    private static List<InstanceRecord> readFrom(Restart restart, String node) throws IOException {
        Observer observer = restart.observer();
        List<InstanceRecord> healthy =
                observer.cluster().inventory(node).registered().stream()
                        .filter(InstanceRecord::healthy)
                        .toList();
        RestartClient client = restart.client();
        if (!observer.cluster().node(node).runsNacos2OrLater()
                || client.connections(node).isEmpty()) {
            return healthy;
        }
        return client.registeredOverHttp(node, healthy);
    }

    /**
     * Registers the instances, so that consumers do not replace their cached lists with half-filled
     * ones.
     */
    private void restore(Observer observer, RestartClient client, String node)
            throws StepFailedException, InterruptedException {
        Set<String> keys =
                instances.stream()
                        .filter(InstanceRecord::enabled)
                        .map(one -> one.key().toString())
                        .collect(Collectors.toSet());
        Observer.Action register = () -> client.register(node, instances);
        Observer.Check listed =
                () ->
                        readServices(observer).allMatch(one -> one.ephemeral().containsAll(keys))
                                ? List.of()
                                : List.of("some are not listed yet");
        observer.awaitOrWarn(
                "the ephemeral instances to be registered",
                REGISTRATION_LIMIT,
                register.asCheck(),
                CONSEQUENCE);
        observer.awaitOrWarn("every server to list them", LISTING_LIMIT, listed, CONSEQUENCE);
    }

    /** Reading all persistent records too could outlast the 15 s that these instances live. */
    private Stream<Inventory> readServices(Observer observer) throws IOException {
        Set<ServiceKey> services =
                instances.stream().map(InstanceRecord::service).collect(Collectors.toSet());
        return observer.cluster().inventories(observer.addresses(), services).values().stream();
    }
}
