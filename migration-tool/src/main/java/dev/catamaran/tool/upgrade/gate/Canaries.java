package dev.catamaran.tool.upgrade.gate;

import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The driver's own writes: canaries through every node, and the lock against a second driver. */
public record Canaries(Observer observer, ClusterClient cluster, String jobId, String host) {

    /** After this a canary is written again; an ephemeral one has no heartbeat and lasts 15 s. */
    private static final Duration VISIBLE_WITHIN = Duration.ofSeconds(8);

    /** Lets the write of a driver that began at the same moment arrive. */
    private static final Duration LOCK_DELAY = Duration.ofSeconds(2);

    /**
     * Marks the cluster as this job's. Nacos 1.x has no compare-and-set, so it reads back.
     *
     * @param before see {@link UpgradeLock}
     */
    public void lock(Map<String, String> before) throws StepFailedException, InterruptedException {
        String holder = value(before);
        observer.await(
                "the cluster to take this job's lock",
                () -> {
                    requireNoOtherDriver();
                    cluster.write(nodes().get(0), Canary.LOCK, holder);
                    observer.ticker().pause(LOCK_DELAY);
                    List<String> unseen = unseen(List.of(Canary.LOCK), holder);
                    if (!unseen.isEmpty()) {
                        storeIfOnlySomeShow(Canary.LOCK);
                    }
                    return unseen;
                });
    }

    /** Records a hold's former value in this job's lock, or removes that. */
    public void noteInLock(String hold, Optional<String> formerValue)
            throws StepFailedException, InterruptedException {
        Map<String, String> before = new TreeMap<>();
        observer.locks().forEach(lock -> before.putAll(lock.before()));
        before.compute(hold, (name, earlier) -> formerValue.orElse(null));
        lock(before);
    }

    /**
     * Replaces another job's lock, which stops that job before its next step. Returns false while
     * the cluster cannot be read or written, as when that job has stopped its last server.
     */
    public boolean takeOver() throws StepFailedException, InterruptedException {
        Observer.Check replaced =
                () -> {
                    for (UpgradeLock other : observer.locks()) {
                        if (!other.isOf(jobId)) {
                            atAnyNode(
                                    node ->
                                            cluster.write(
                                                    node, Canary.LOCK, value(other.before())));
                        }
                    }
                    return observer.otherDrivers(jobId);
                };
        return observer.poll("the other job's lock to be replaced", VISIBLE_WITHIN, replaced)
                        .isEmpty()
                && (!observer.locks().isEmpty() || observer.isSurelyUnlocked());
    }

    /**
     * Writes this job's lock again if a server has lost it. A restarted Nacos replays an earlier
     * job's deletion of the lock's service, and then neither shows the lock nor removes it.
     */
    public void renewLock() {
        List<UpgradeLock> locks = observer.locks();
        if (locks.size() == 1
                && locks.get(0).isOf(jobId)
                && nodes().stream().anyMatch(this::lacksLock)) {
            atAnyNode(node -> cluster.write(node, Canary.LOCK, locks.get(0).text()));
        }
    }

    private boolean lacksLock(String node) {
        try {
            return cluster.read(node, Canary.LOCK).isEmpty();
        } catch (IOException down) {
            return false;
        }
    }

    private String value(Map<String, String> before) {
        return new UpgradeLock(jobId + " on " + host, before).text();
    }

    public void requireNoOtherDriver() throws StepFailedException {
        List<String> others = observer.otherDrivers(jobId);
        if (!others.isEmpty()) {
            throw new StepFailedException("another driver has locked this cluster", others);
        }
    }

    /** Writes each kind of canary through every node, and waits until every node shows all. */
    public void check() throws StepFailedException, InterruptedException {
        List<Canary> all = Canary.ofGate(observer.file());
        observer.await(
                "canaries to pass through every node",
                () -> {
                    String value = jobId + "-" + observer.nowMs();
                    for (Canary canary : all) {
                        cluster.write(nodes().get(canary.number() - 1), canary, value);
                    }
                    List<String> unseen =
                            observer.poll("canaries", VISIBLE_WITHIN, () -> unseen(all, value));
                    if (!unseen.isEmpty()) {
                        all.stream()
                                .filter(canary -> canary.kind() == Canary.Kind.PERSISTENT)
                                .forEach(this::storeIfOnlySomeShow);
                    }
                    return unseen;
                });
    }

    /**
     * Nacos 1.x keeps a service that it failed to store, as before its first election, and never
     * tries again. The other servers then list none of its instances, however often they are
     * written.
     */
    private void storeIfOnlySomeShow(Canary canary) {
        List<String> showing = nodes().stream().filter(node -> shows(node, canary)).toList();
        if (showing.size() < nodes().size()) {
            showing.forEach(node -> isDone(node, at -> cluster.storeService(at, canary)));
        }
    }

    private List<String> unseen(List<Canary> canaries, String value) throws IOException {
        List<String> unseen = new ArrayList<>();
        for (Canary canary : canaries) {
            for (String node : nodes()) {
                if (!cluster.read(node, canary).equals(Optional.of(value))) {
                    unseen.add(
                            "%s does not show %s, which was written through %s"
                                    .formatted(
                                            node,
                                            canary.name(),
                                            nodes().get(Math.max(0, canary.number() - 1))));
                }
            }
        }
        return unseen;
    }

    /** Writes through these servers. The canaries have consecutive addresses, so each owns one. */
    public void writeThroughEveryOwner(List<String> servers) throws IOException {
        for (Canary canary : Canary.ofGate(observer.file())) {
            if (canary.kind() == Canary.Kind.PERSISTENT) {
                for (String server : servers) {
                    cluster.write(server, canary, "owners");
                }
            }
        }
    }

    /** Removes the canaries, or says that they stay; they do no harm. */
    public void remove() {
        List<Canary> all = new ArrayList<>(Canary.ofGate(observer.file()));
        all.addAll(Canary.ofWatcher(observer.file()));
        for (Canary canary : all) {
            if (!atAnyNode(node -> cluster.remove(node, canary))) {
                observer.say("canaries remain in the group " + Canary.GROUP);
                return;
            }
        }
        removeEarlierConfigs();
    }

    /** The configs of an earlier attempt could keep Nacos 3.x from starting. */
    public void removeEarlierConfigs() {
        if (observer.file().hasConfigs()) {
            atAnyNode(cluster::removeEarlierConfigs);
        }
    }

    /** Removes the lock unless it is another job's. Nacos can undo a removal, so it reads back. */
    public void unlock() throws StepFailedException, InterruptedException {
        renewLock();
        if (!observer.poll("the lock to be removed", VISIBLE_WITHIN, this::removeOwnLock)
                .isEmpty()) {
            observer.say("the lock remains, so the next job needs --take-over");
        }
    }

    /** Returns the nodes that still showed the lock. */
    private List<String> removeOwnLock() {
        if (!observer.otherDrivers(jobId).isEmpty()) {
            return List.of();
        }
        List<String> showing = nodes().stream().filter(node -> shows(node, Canary.LOCK)).toList();
        showing.stream()
                .findFirst()
                .ifPresent(node -> isDone(node, at -> cluster.remove(at, Canary.LOCK)));
        return showing;
    }

    private boolean shows(String node, Canary canary) {
        try {
            return cluster.read(node, canary).isPresent();
        } catch (IOException down) {
            // it gets any change from the others when it is back
            return false;
        }
    }

    private interface NodeCall {
        void at(String node) throws IOException;
    }

    private boolean atAnyNode(NodeCall call) {
        return nodes().stream().anyMatch(node -> isDone(node, call));
    }

    private static boolean isDone(String node, NodeCall call) {
        try {
            call.at(node);
            return true;
        } catch (IOException down) {
            return false;
        }
    }

    private List<String> nodes() {
        return observer.addresses();
    }
}
