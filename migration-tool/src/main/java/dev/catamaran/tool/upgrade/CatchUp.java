package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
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
record CatchUp(Observer observer, Gate gate, String node) {

    /** Peers repeat a missed notice of a config change at most 50 s apart. */
    private static final Duration CONFIG_NOTICES = Duration.ofSeconds(55);

    private RestartClient client() {
        return observer.cluster().restarts();
    }

    private String peer() {
        return observer.file().peersOf(node).get(0);
    }

    /**
     * The configs that exist now. A reload does not remove those that are deleted during a start.
     */
    Set<ConfigKey> configs() {
        try {
            return observer.file().hasConfigs()
                    ? client().storedConfigs(peer()).keySet()
                    : Set.of();
        } catch (IOException e) {
            observer.warn(
                    "the configs cannot be listed, so %s may serve deleted ones for its first minute: %s"
                            .formatted(node, e.getMessage()));
            return Set.of();
        }
    }

    /**
     * Waits for all of it.
     *
     * @param earlierConfigs {@link #configs} from before the start
     */
    void await(Set<ConfigKey> earlierConfigs) throws StepFailedException, InterruptedException {
        // from here on every change reaches the server, so what is equal once stays equal
        gate.canaries().check();
        if (observer.file().hasConfigs()) {
            awaitConfigs(earlierConfigs);
        }
        refreshLists();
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
    void refreshLists() {
        refreshLists(observer, node);
    }

    static void refreshLists(Observer observer, String node) {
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
            refreshLists();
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
    private void awaitConfigs(Set<ConfigKey> earlier)
            throws StepFailedException, InterruptedException {
        Map<ConfigKey, String> suspects = new HashMap<>();
        List<String> problems =
                observer.poll(
                        node + " to serve the current configs",
                        CONFIG_NOTICES,
                        () -> {
                            if (suspects.isEmpty()) {
                                observer.cluster().swaps().reloadConfigs(node);
                                suspects.putAll(client().storedConfigs(node));
                                earlier.forEach(key -> suspects.putIfAbsent(key, ""));
                            }
                            suspects.keySet().retainAll(client().differingConfigs(node, suspects));
                            // one that differs at the peer too was published after the listing, or
                            // is a beta
                            suspects.keySet()
                                    .removeAll(client().differingConfigs(peer(), suspects));
                            return suspects.keySet().stream()
                                    .map(key -> key + " is behind")
                                    .toList();
                        });
        if (!problems.isEmpty()) {
            observer.warn(
                    "the configs of %s were not seen to be current: %s"
                            .formatted(node, problems.get(0)));
        }
    }
}
