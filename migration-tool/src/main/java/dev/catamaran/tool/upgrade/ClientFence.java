package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.TrafficControl.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps callers away from servers for as long as this process lives: the platform's rules expire
 * unless they are renewed. A fence that cannot be had costs a warning, never the step.
 */
final class ClientFence {

    private static final Duration RENEWAL = TrafficControl.TIMEOUT.dividedBy(4);

    private final Observer observer;
    private final TrafficControl traffic;

    /** Nodes whose fence would keep out the driver too. */
    private final Set<String> unusable = ConcurrentHashMap.newKeySet();

    private final Map<String, Access> restricted = new ConcurrentHashMap<>();
    private @Nullable Runnable stopRenewing;

    ClientFence(Observer observer, TrafficControl traffic) {
        this.observer = observer;
        this.traffic = traffic;
    }

    /** Returns whether the restriction is in force. */
    boolean restrict(String node, Access access) throws StepFailedException, InterruptedException {
        if (unusable.contains(node)) {
            return false;
        }
        boolean first = !restricted.containsKey(node);
        boolean wasReachable = first && observer.cluster().restarts().canConnect(node);
        boolean inForce = apply(node, access);
        if (stopRenewing == null) {
            stopRenewing = observer.ticker().repeat(RENEWAL, this::renew);
        }
        if (inForce && wasReachable && !observer.cluster().restarts().canConnect(node)) {
            warn(node, "it sees the driver's calls come from an unknown address, as behind NAT");
            unusable.add(node);
            open(node);
            return false;
        }
        if (inForce && first) {
            observer.log().accept("  keeping clients away from " + node);
        }
        return inForce;
    }

    private synchronized boolean apply(String node, Access access) throws InterruptedException {
        restricted.put(node, access);
        try {
            return traffic.restrict(node, access);
        } catch (IOException e) {
            warn(node, String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void warn(String node, String why) {
        observer.warn("clients cannot be kept away from %s: %s".formatted(node, why));
    }

    /**
     * Applies the restrictions again, which a new container or pod needs at once. Returns whether
     * all are in force.
     */
    synchronized boolean renew() {
        boolean inForce = unusable.isEmpty();
        try {
            for (Map.Entry<String, Access> node : restricted.entrySet()) {
                inForce &= apply(node.getKey(), node.getValue());
            }
            return inForce;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Admits everyone, also where a killed run has left a fence. */
    void open(String node) throws StepFailedException, InterruptedException {
        boolean wasRestricted;
        synchronized (this) {
            wasRestricted = restricted.remove(node) != null;
        }
        if (restricted.isEmpty() && stopRenewing != null) {
            stopRenewing.run();
            stopRenewing = null;
        }
        try {
            if (traffic.restrict(node, Access.EVERYONE) && wasRestricted) {
                observer.log().accept("  clients can reach " + node + " again");
            }
        } catch (IOException e) {
            observer.retry(
                    node + " to admit clients",
                    TrafficControl.TIMEOUT,
                    () -> traffic.restrict(node, Access.EVERYONE));
        }
    }

    /**
     * Opens every fence of this run. The renewals end first, so a failure leaves rules that expire.
     */
    void openAll() throws StepFailedException, InterruptedException {
        List<String> nodes;
        synchronized (this) {
            nodes = List.copyOf(restricted.keySet());
            restricted.clear();
        }
        for (String node : nodes) {
            open(node);
        }
    }
}
