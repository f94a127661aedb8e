package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Waits until a started Nacos server would answer clients as its peers do. It calls itself ready
 * long before that: it loads configs and instances early in its start, and hears of no change until
 * its peers have reconnected.
 */
public record CatchUp(Observer observer, Gate gate, RunningJob job, String node) {

    /** Peers repeat a missed notice of a config change at most 50 s apart. */
    private static final Duration CONFIG_NOTICES = Duration.ofSeconds(55);

    /** A reload does not remove the configs that are deleted during a start. */
    static final Action NOTE_CONFIGS =
            Action.unlessStopped("note-configs", restart -> of(restart).noteConfigs());

    static final Action AWAIT = Action.always("catch-up", restart -> of(restart).await());

    static final Action REFRESH_LISTS =
            Action.always(
                    "refresh-lists", restart -> refreshLists(restart.observer(), restart.node()));

    private static CatchUp of(Restart restart) {
        return new CatchUp(restart.observer(), restart.gate(), restart.job(), restart.node());
    }

    private RestartClient client() {
        return job.cluster().restarts();
    }

    private String peer() {
        return observer.file().peersOf(node).get(0);
    }

    private void noteConfigs() throws IOException {
        Set<ConfigKey> configs = Set.of();
        try {
            configs = client().storedConfigs(peer()).keySet();
        } catch (IOException e) {
            observer.warn(
                    "the configs cannot be listed, so %s may serve deleted ones for its first minute: %s"
                            .formatted(node, e.getMessage()));
        }
        job.store().save(Saved.CONFIGS, configs.toArray(ConfigKey[]::new));
    }

    private void await() throws IOException, StepFailedException, InterruptedException {
        // from here on every change reaches the server, so what is equal once stays equal
        gate.canaries().check();
        if (observer.file().hasConfigs()) {
            awaitConfigs(job.store().read(Saved.CONFIGS).map(List::of).orElse(List.of()));
        }
        gate.edits().undoProbes(node);
        refreshLists(observer, node);
        Inventory expected = observer.inventory(peer());
        Observer.Check agreement =
                observer.agreement(Baseline.of(List.of(expected)), reading -> List.of());
        String what = node + " to hold the same records and instances as the others";
        if (!observer.poll(what, Duration.ZERO, agreement).isEmpty()) {
            rebuildLists(expected);
            gate.awaitAgreement(what, agreement);
        }
    }

    /**
     * Has Nacos 2.x apply the edits from its raft snapshots. Every service is refreshed, because no
     * comparison shows an edit of an ephemeral instance's metadata.
     */
    public static void refreshLists(Observer observer, String node) {
        try {
            if (observer.cluster().node(node).runsNacos2OrLater()) {
                Stream<InstanceRecord> all = observer.cluster().inventory(node).instances();
                observer.cluster()
                        .restarts()
                        .rebuildLists(node, all.map(InstanceRecord::service).distinct().toList());
            }
        } catch (IOException e) {
            observer.warn(
                    "the lists of %s may lack operators' edits: %s"
                            .formatted(node, e.getMessage()));
        }
    }

    /**
     * Nacos 1.4 lists the persistent writes that it has replayed only after each service's next
     * change.
     */
    private void rebuildLists(Inventory expected) {
        if (observer.cluster().node(node).runsNacos2OrLater()) {
            refreshLists(observer, node);
            return;
        }
        try {
            RegistryTable shown = observer.cluster().inventory(node).records();
            List<ServiceKey> differing =
                    Agreement.differences(expected.records(), shown, false).stream()
                            .map(Difference::service)
                            .distinct()
                            .toList();
            client().rebuildLists(node, differing);
        } catch (IOException e) {
            // the comparison names whatever still differs
        }
    }

    /** If the caches cannot be compared, the wait itself lets every missed notice arrive. */
    private void awaitConfigs(List<ConfigKey> earlier)
            throws StepFailedException, InterruptedException {
        Map<ConfigKey, String> suspects = new HashMap<>();
        Observer.Check current =
                () -> {
                    if (suspects.isEmpty()) {
                        job.cluster().swaps().reloadConfigs(node);
                        suspects.putAll(client().storedConfigs(node));
                        earlier.forEach(key -> suspects.putIfAbsent(key, ""));
                    }
                    suspects.keySet().retainAll(client().differingConfigs(node, suspects));
                    // one that differs at the peer too was published since, or is a beta
                    suspects.keySet().removeAll(client().differingConfigs(peer(), suspects));
                    return suspects.keySet().stream().map(key -> key + " is behind").toList();
                };
        observer.awaitOrWarn(
                node + " to serve the current configs",
                CONFIG_NOTICES,
                current,
                "the configs of " + node + " were not seen to be current");
    }
}
