package dev.catamaran.tool.upgrade.restart;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.gate.Gate;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.RunningJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.ClusterReader;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Closes the double write of a Nacos 2.0 or 2.1 cluster. That drops the 1.x store at once, with any
 * write that it has just acknowledged, so every server must serve from its 2.x store before. Nacos
 * compares only the sizes of the two stores, so the records are compared here.
 */
public record DoubleWrite(Observer observer) {

    /** The key by which the operator accepts that records of an unused 1.x store stay behind. */
    public static final String STORES_DIFFER = "stores-differ";

    /** Nacos reads the switch every 5 s. */
    private static final Duration SWITCH_ROUND = Duration.ofSeconds(6);

    static final Action KEEP_CLOSED =
            Action.always(
                    "keep-double-write-closed",
                    restart -> new DoubleWrite(restart.observer()).keepClosed(restart.job()));

    private ClusterReader.SwapReader client() {
        return observer.cluster().swaps();
    }

    /** The stores of the servers that have two. */
    public Map<String, Stores> stores() throws IOException {
        Map<String, Stores> stores = new LinkedHashMap<>();
        for (NodeState node : observer.state().nodes()) {
            if (node.release().isEmpty()) {
                throw new IOException(node.address() + ": " + String.join("; ", node.problems()));
            }
            if (node.runsRelease(Trait.REPORTS_DOUBLE_WRITE)) {
                stores.put(node.address(), client().stores(node.address()));
            }
        }
        return stores;
    }

    public static List<String> servingFrom1x(Map<String, Stores> stores) {
        return stores.keySet().stream()
                .filter(node -> !stores.getOrDefault(node, Stores.CLOSED).servesFrom2x())
                .toList();
    }

    /**
     * A check that the 1.x store of a server that serves from 2.x has no record of its own. Nacos
     * copies with a delay, so only a record that is there in two readings counts.
     */
    public Observer.Check nothingOnlyIn1x(String node) {
        List<Set<String>> last = new ArrayList<>();
        return () -> {
            RegistryTable served = observer.cluster().inventory(node).records();
            Set<String> only = new TreeSet<>();
            RegistryTable unused = client().store1x(node, served);
            RecordChanges.ofInstances(unused, served)
                    .removals()
                    .forEach(key -> only.add(key.toString()));
            for (ServiceEntry entry : unused.entries().values()) {
                ServiceRecord service = entry.service();
                Optional<ServiceEntry> now = served.entry(service.key());
                if (hasSettings(service) && now.isPresent() && !hasSettings(now.get().service())) {
                    only.add(
                            "%s with protectThreshold %s and metadata keys %s"
                                    .formatted(
                                            service.key(),
                                            service.protectThreshold(),
                                            service.metadata().keySet()));
                }
            }
            last.add(0, Set.copyOf(only));
            if (last.size() > 1) {
                only.retainAll(last.get(1));
            }
            return only.isEmpty()
                    ? List.of()
                    : List.of(
                            "%d persistent instances or service settings are only in the 1.x store of %s, which clients no longer see: %s"
                                    .formatted(only.size(), node, Baseline.some(only)));
        };
    }

    /** When Nacos moves to its 2.x store, it can leave these behind. */
    private static boolean hasSettings(ServiceRecord service) {
        return service.protectThreshold() != 0 || !service.metadata().isEmpty();
    }

    /** Takes the step. */
    public void close(RunningJob job, Gate gate)
            throws IOException, StepFailedException, InterruptedException {
        String node = observer.addresses().get(0);
        Observer.Check unused = nothingOnlyIn1x(node);
        observer.await(
                "the 1.x and the 2.x store to agree",
                () -> {
                    Map<String, Stores> stores = stores();
                    List<String> on1x = servingFrom1x(stores);
                    if (!on1x.isEmpty()) {
                        return List.of(on1x + " serve from the 1.x store; see catamaran doctor");
                    }
                    return gate.accepts(STORES_DIFFER)
                                    || job.has(Mark.ORDERED)
                                    || !stores.containsKey(node)
                            ? List.of()
                            : unused.problems();
                });
        job.set(Mark.ORDERED);
        keepClosed(job);
        observer.pause(SWITCH_ROUND);
    }

    /**
     * A later release stores the switches without this one, which a returning server reads as on.
     */
    void keepClosed(RunningJob job) throws StepFailedException, InterruptedException {
        observer.await(
                "every server to close its double write",
                () -> {
                    Map<String, Stores> stores = stores();
                    List<String> on1x = servingFrom1x(stores);
                    if (!on1x.isEmpty()) {
                        return List.of(on1x + " serve from the 1.x store; see catamaran doctor");
                    }
                    stores.values().removeIf(Stores::isClosed);
                    if (!stores.isEmpty()) {
                        job.cluster().swaps().closeDoubleWrite(stores.keySet().iterator().next());
                    }
                    return stores.keySet().stream()
                            .map(address -> address + " has not closed it")
                            .toList();
                });
    }
}
