package dev.catamaran.tool.bridge.cluster;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.bridge.plan.CopyPlanner;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.Generation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The two clusters and what is bridged between them. */
public final class ClusterPair implements AutoCloseable {

    private final Direction toNew;
    private final Direction toOld;
    private final ServiceFilter filter;
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();

    /**
     * Connects to nobody yet.
     *
     * @param marks those of copies from the old cluster to the new one
     */
    public ClusterPair(
            BridgedCluster older,
            BridgedCluster newer,
            ServiceFilter filter,
            CopyMarks marks,
            boolean takeOver) {
        toNew = new Direction(older, newer, new CopyPlanner(marks, true, takeOver));
        toOld = new Direction(newer, older, new CopyPlanner(marks.reversed(), false, takeOver));
        this.filter = filter;
        namespaces.add(ServiceKey.DEFAULT_NAMESPACE);
        namespaces.addAll(filter.namedNamespaces());
    }

    public BridgedCluster older() {
        return toNew.source();
    }

    public BridgedCluster newer() {
        return toNew.target();
    }

    public Direction toNew() {
        return toNew;
    }

    public Direction toOld() {
        return toOld;
    }

    public List<Direction> directions() {
        return List.of(toNew, toOld);
    }

    public ServiceFilter filter() {
        return filter;
    }

    /** The selected namespaces that either cluster has been seen to have. */
    public List<String> namespaces() {
        return namespaces.stream().filter(filter::includesNamespace).sorted().toList();
    }

    /** Adds a cluster's namespaces: those in its console, and those used without being declared. */
    public void discover(BridgedCluster cluster) throws IOException {
        BridgedServer member = cluster.member();
        namespaces.addAll(member.namespacesInUse());
        member.namespaces().ids().ifPresent(namespaces::addAll);
    }

    /** Adds the old cluster's namespaces that only its configs reveal. Reads every config. */
    public void discoverByConfigs() throws IOException {
        older().member().configs().namespacesInUse().stream()
                .filter(id -> !id.isEmpty())
                .forEach(namespaces::add);
    }

    /**
     * Connects to both clusters and checks that they can be bridged.
     *
     * @throws RefusedException if they cannot, or one does not answer; the message says what to do
     */
    public void connect() throws RefusedException {
        for (BridgedCluster cluster : List.of(older(), newer())) {
            try {
                cluster.connect();
            } catch (IOException e) {
                throw new RefusedException(cluster.explain(e));
            }
        }
        Optional<String> mismatch;
        try {
            mismatch = mismatch();
        } catch (IOException e) {
            throw new RefusedException("the member lists cannot be read: " + e.getMessage());
        }
        if (mismatch.isPresent()) {
            throw new RefusedException(mismatch.get());
        }
    }

    /** Why the two clusters, which both answer, cannot be bridged. */
    public Optional<String> mismatch() throws IOException {
        BridgedServer oldMember = older().member();
        BridgedServer newMember = newer().member();
        Set<String> oldList = oldMember.memberList();
        Set<String> newList = newMember.memberList();
        // standalone servers in two containers may well report the same address
        boolean standalones = oldList.size() == 1 && newList.size() == 1;
        Optional<String> shared = oldList.stream().filter(newList::contains).sorted().findFirst();
        if (shared.isPresent() && (!standalones || oldMember.kind().equals(newMember.kind()))) {
            return Optional.of(
                    "--old and --new are one cluster: both have the member %s. Name two separate clusters"
                            .formatted(shared.get()));
        }
        if (newMember.kind().generation() == Generation.V1X
                || oldMember.kind().generation() == Generation.V3X) {
            return Optional.of(
                    "--old is %s and --new is %s, but old must be 1.1 to 2.x, and new 2.x or 3.x. Check whether they are swapped"
                            .formatted(oldMember.kind(), newMember.kind()));
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        older().close();
        newer().close();
    }
}
