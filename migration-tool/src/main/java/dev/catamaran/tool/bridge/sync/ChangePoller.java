package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.BridgedServer;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.Catalog.Summary;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the services that changed in one cluster by polling its listings. Instance counts are cheap
 * and polled every second. A sweep of all instances finds the other changes, and is paced to take
 * only a small share of a server's time. Polling needs no route from the servers to the bridge, and
 * its calls do not grow with each service as those of a subscription do.
 */
final class ChangePoller {

    private static final long POLL_MILLIS = 1_000;
    private static final long MAX_SWEEP_PAUSE_MILLIS = 30_000;
    private static final int SWEEP_PAUSE_PER_DURATION = 4;
    private static final long REFUSED_RETRY_MILLIS = 10_000;

    private final BridgeContext context;
    private final BridgedCluster cluster;
    private final CopyMarks incoming;
    private final Consumer<ServiceKey> changed;
    private final Map<String, Map<ServiceKey, Summary>> listings = new HashMap<>();
    private final Map<String, Long> retryAt = new HashMap<>();
    private final Set<ServiceKey> copiedSinceSweep = ConcurrentHashMap.newKeySet();
    private long pollAt;
    private long sweepAt;
    private boolean holdingAfterDrop;
    private volatile boolean distroOf1x;
    private volatile Set<String> members = Set.of();

    /** Watches the target of a direction. */
    ChangePoller(BridgeContext context, Direction into, Consumer<ServiceKey> changed) {
        this.context = context;
        this.cluster = into.target();
        this.incoming = into.planner().marks();
        this.changed = changed;
    }

    BridgedCluster cluster() {
        return cluster;
    }

    /** Whether the last sweep found copies that need renewal or removal. */
    boolean sawCopies() {
        return summaries().anyMatch(Summary::anyMarked);
    }

    /** Whether a service can move to a member that has not heard its heartbeats. */
    boolean losesHeartbeats() {
        return distroOf1x && members.size() != 1;
    }

    /**
     * Has the next sweep report a service that was just copied from this cluster. A value may have
     * changed, been copied and changed back, and then two sweeps would look the same.
     */
    void copied(ServiceKey key) {
        copiedSinceSweep.add(key);
    }

    /** Looks for new namespaces and for a change of the member list. */
    void discover() {
        try {
            ServerKind kind = cluster.member().kind();
            distroOf1x = kind.generation() == Generation.V1X;
            Set<String> now = cluster.member().memberList();
            if (!now.isEmpty() && !members.isEmpty() && !now.equals(members)) {
                cluster.hold().disturbed(BridgeContext.now());
            }
            members = now.isEmpty() ? members : now;
            context.pair().discover(cluster);
        } catch (IOException e) {
            // an outage is told by the poll
            if (cluster.hold().isAnswering()) {
                context.notices()
                        .ifRepeated(
                                "new namespaces may be missed; name them with --only if this lasts."
                                        + " "
                                        + cluster.explain(e),
                                "namespaces of " + cluster);
            }
        }
    }

    void pollIfDue() {
        if (BridgeContext.now() < pollAt) {
            return;
        }
        BridgedServer member = cluster.member();
        boolean wasAnswering = cluster.hold().isAnswering();
        try {
            poll();
            if (!wasAnswering && context.notices().resolve(cluster)) {
                context.notices().say(cluster + " answers again");
            }
        } catch (IOException e) {
            cluster.hold().failed();
            cluster.failOver(member);
            context.notices().once(cluster.explain(e) + ". Copies of its instances stay", cluster);
            pollAt =
                    BridgeContext.now()
                            + (e instanceof RefusedException ? REFUSED_RETRY_MILLIS : POLL_MILLIS);
        }
    }

    /** Lists every namespace once, and reports the services that differ from the last listing. */
    void poll() throws IOException {
        long start = BridgeContext.now();
        boolean sweep = start >= sweepAt;
        Set<ServiceKey> different = new HashSet<>();
        if (sweep) {
            different.addAll(copiedSinceSweep);
            different.forEach(copiedSinceSweep::remove);
        }
        try {
            listAll(sweep, different);
            // before any service is planned, so that a sudden drop removes nothing
            cluster.hold()
                    .counted(summaries().mapToLong(Summary::instances).sum(), BridgeContext.now());
        } catch (IOException e) {
            cluster.hold().failed();
            throw e;
        } finally {
            different.stream().filter(context.pair().filter()::includes).forEach(changed);
        }
        long end = BridgeContext.now();
        long took = end - start;
        pollAt = start + Math.max(POLL_MILLIS, sweep ? 0 : 2 * took);
        if (sweep) {
            sweepAt = end + Math.min(MAX_SWEEP_PAUSE_MILLIS, SWEEP_PAUSE_PER_DURATION * took);
        }
        boolean afterDrop = cluster.hold().isAfterDrop(end);
        if (afterDrop && !holdingAfterDrop) {
            context.notices()
                    .say(
                            cluster
                                    + " lost many instances at once. In case a server restarted"
                                    + " empty, their copies stay for up to 3 minutes");
        }
        holdingAfterDrop = afterDrop;
    }

    private void listAll(boolean sweep, Set<ServiceKey> different) throws IOException {
        Catalog catalog = cluster.member().catalog();
        List<String> namespaces = context.pair().namespaces();
        Map<String, BadReplyException> refused = new TreeMap<>();
        boolean listed = namespaces.isEmpty();
        for (String namespace : namespaces) {
            if (BridgeContext.now() < retryAt.getOrDefault(namespace, 0L)) {
                continue;
            }
            try {
                compare(
                        namespace,
                        catalog.summaries(namespace, sweep, incoming::owns),
                        sweep,
                        different);
                listed = true;
            } catch (BadReplyException e) {
                refused.put(namespace, e);
            }
        }
        if (!listed && !refused.isEmpty()) {
            retryAt.clear();
            throw refused.values().iterator().next();
        }
        refused.forEach(
                (namespace, failure) -> {
                    retryAt.put(namespace, BridgeContext.now() + REFUSED_RETRY_MILLIS);
                    context.notices()
                            .refused(cluster, "namespace " + namespace, "is not listed", failure);
                });
    }

    private void compare(
            String namespace,
            Map<ServiceKey, Summary> now,
            boolean sweep,
            Set<ServiceKey> different) {
        Map<ServiceKey, Summary> known = listings.computeIfAbsent(namespace, id -> new HashMap<>());
        known.keySet().stream().filter(key -> !now.containsKey(key)).forEach(different::add);
        known.keySet().retainAll(now.keySet());
        now.forEach(
                (key, summary) -> {
                    Summary before = known.get(key);
                    if (before == null
                            || before.instances() != summary.instances()
                            || before.healthy() != summary.healthy()
                            || (sweep && before.hash() != summary.hash())) {
                        known.put(key, summary);
                        different.add(key);
                    }
                });
    }

    private Stream<Summary> summaries() {
        return listings.values().stream().flatMap(listing -> listing.values().stream());
    }
}
