package dev.catamaran.tool.upgrade.observer;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.plan.Agreement;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.watch.Liveness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares nodes until they agree. After a full reading, it reads only the services that differed.
 */
final class AgreementCheck implements Observer.Check {
    /** After this, everything is read again, so that a loss during a long wait is seen. */
    private static final long FULL_READING_VALID_MS = 15_000;

    private final Observer observer;
    private final List<String> nodes;
    private final Baseline before;
    private final Function<Map<String, Inventory>, List<String>> further;
    private Agreement agreement = Agreement.UNREAD;
    private SortedMap<String, Inventory> reading = new TreeMap<>();
    private long validUntilMs = Long.MIN_VALUE;

    AgreementCheck(
            Observer observer,
            List<String> nodes,
            Baseline before,
            Function<Map<String, Inventory>, List<String>> further) {
        this.observer = observer;
        this.nodes = nodes;
        this.before = before;
        this.further = further;
    }

    @Override
    public List<String> problems() throws IOException {
        Set<ServiceKey> differing = agreement.services();
        if (differing.isEmpty() || observer.nowMs() > validUntilMs) {
            reading.clear();
            reading = observer.cluster().inventories(nodes);
            validUntilMs = observer.nowMs() + FULL_READING_VALID_MS;
        } else {
            observer.cluster()
                    .inventories(nodes, differing)
                    .forEach(
                            (node, later) ->
                                    reading.merge(
                                            node,
                                            later,
                                            (earlier, part) -> earlier.updated(differing, part)));
        }
        agreement = agreement.after(reading, liveButDisputed());
        return Stream.concat(agreement.problems().stream(), further.apply(reading).stream())
                .toList();
    }

    /**
     * The instances of a baseline that only some nodes list, unless their owners have ended them.
     */
    private Set<String> liveButDisputed() throws IOException {
        Map<String, Set<String>> lists = new TreeMap<>();
        reading.forEach((node, inventory) -> lists.put(node, inventory.ephemeral()));
        Set<String> disputed = new TreeSet<>(before.ephemeral());
        disputed.removeIf(
                instance ->
                        lists.values().stream()
                                        .map(list -> list.contains(instance))
                                        .distinct()
                                        .count()
                                == 1);
        Map<String, Liveness> known = observer.cluster().liveness(disputed, lists);
        disputed.removeIf(instance -> !known.getOrDefault(instance, Liveness.ASSUMED).inService());
        return disputed;
    }
}
