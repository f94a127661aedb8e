package dev.catamaran.tool.upgrade.barrier;

import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps callers away from servers for as long as this process lives: the platform's rules expire
 * unless they are renewed. A barrier that cannot be had is a warning here, and the caller decides
 * what follows.
 */
public final class ClientBarrier {

    private static final Duration RENEWAL = TrafficControl.TIMEOUT.dividedBy(4);

    /** The lifetime of the rules that delay writes. */
    private static final Duration DELAY = Duration.ofSeconds(6);

    private static final Duration DELAY_RENEWAL = Duration.ofMillis(3_500);

    /** Linux sends a dropped packet again after about 3, 7, 13 and 27 s. */
    private static final Duration DELAY_LIMIT = Duration.ofSeconds(12);

    /** The first of those pauses, each of which is twice as long as the last. */
    private static final long RETRANSMISSION_MS = 210;

    private static final Duration DELAY_POLL = Duration.ofMillis(200);

    /** Makes a server leave or join its cluster. */
    public interface MembershipChange {
        void make() throws StepFailedException, InterruptedException;
    }

    private final Observer observer;
    private final TrafficControl traffic;

    /** Nodes whose barrier would keep out the driver too. */
    private final Set<String> unusable = ConcurrentHashMap.newKeySet();

    private final Map<String, Access> restricted = new ConcurrentHashMap<>();

    /** When each restriction that is in force was last renewed. */
    private final Map<String, Long> closed = new ConcurrentHashMap<>();

    /** Whether no rule has lapsed or come too late since {@link #watchForLapses}. */
    private boolean unbroken;

    private @Nullable Runnable stopRenewing;
    private volatile long delayedUntilMs = Long.MIN_VALUE;
    private long retransmittedAtMs;
    private Duration longestWait = Duration.ZERO;

    public ClientBarrier(Observer observer, TrafficControl traffic) {
        this.observer = observer;
        this.traffic = traffic;
    }

    /** Returns whether the restriction is in force. */
    public boolean restrict(String node, Access access)
            throws StepFailedException, InterruptedException {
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
            observer.say("keeping clients away from " + node);
        }
        return inForce;
    }

    private synchronized boolean apply(String node, Access access) throws InterruptedException {
        restricted.put(node, access);
        Long renewedMs = closed.get(node);
        long beganMs = observer.nowMs();
        try {
            if (traffic.restrict(node, access)) {
                // a new container has no rules, so its server must not have opened its port yet
                unbroken =
                        unbroken
                                && (renewedMs == null
                                        ? observer.cluster().node(node).runs(Software.NONE)
                                        : isFresh(renewedMs));
                closed.put(node, beganMs);
                return true;
            }
        } catch (IOException e) {
            unbroken = false;
            warn(node, String.valueOf(e.getMessage()));
        }
        closed.remove(node);
        return false;
    }

    private boolean isFresh(long renewedMs) {
        return observer.nowMs() - renewedMs < TrafficControl.TIMEOUT.toMillis() - 1_000;
    }

    /** Called while the servers are stopped, since earlier lapses then do not matter. */
    public synchronized void watchForLapses() {
        unbroken = false;
        renew();
        unbroken = true;
    }

    /** Whether the rules have covered these nodes all the time since {@link #watchForLapses}. */
    public synchronized boolean hasKeptClientsFrom(List<String> nodes) {
        return unbroken
                && closed.keySet().containsAll(nodes)
                && closed.values().stream().allMatch(this::isFresh);
    }

    /** Whether this run has asked for a restriction at a node, and not yet ended it. */
    public boolean isRestricting(String node) {
        return restricted.containsKey(node);
    }

    /** The nodes whose restriction is in force. */
    public Set<String> closedNodes() {
        return Set.copyOf(closed.keySet());
    }

    private void warn(String node, String why) {
        observer.warn("clients cannot be kept away from %s: %s".formatted(node, why));
    }

    /**
     * Applies the restrictions again, which a new container or pod needs at once. Returns whether
     * all are in force.
     */
    public synchronized boolean renew() {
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

    /**
     * Whether a packet filter covers a restricted node. On Kubernetes, the Services may do alone.
     */
    public boolean filters(String node) {
        return closed.containsKey(node) && traffic.filters(node);
    }

    public boolean canDelayWrites(String node) {
        return !unusable.contains(node) && traffic.canDelayWrites(node);
    }

    /**
     * Delays clients' HTTP naming writes from before a change until the servers have all followed
     * it.
     */
    public void delayWrites(MembershipChange change, Observer.Check followed)
            throws StepFailedException, InterruptedException {
        Ticker ticker = observer.ticker();
        // a write that still waits for TCP after the last delay would wait through this one too
        observer.pause(Duration.ofMillis(retransmittedAtMs - ticker.nowMs()));
        long beganMs = ticker.nowMs();
        long endMs = beganMs + DELAY_LIMIT.toMillis();
        setDelay(DELAY.toSeconds());
        observer.say("delaying HTTP naming writes");
        Runnable stopExtending =
                ticker.repeat(
                        DELAY_RENEWAL,
                        () -> {
                            long secondsLeft = (endMs - ticker.nowMs()) / 1000;
                            if (ticker.nowMs() - beganMs >= DELAY_RENEWAL.toMillis()
                                    && secondsLeft > 0) {
                                setDelay(Math.min(secondsLeft, DELAY.toSeconds()));
                            }
                        });
        try {
            change.make();
            List<String> problems = problemsOf(followed);
            while (!problems.isEmpty() && ticker.nowMs() < endMs) {
                observer.pause(DELAY_POLL);
                problems = problemsOf(followed);
            }
            problems.forEach(problem -> observer.warn("some writes may fail: " + problem));
        } finally {
            stopExtending.run();
            setDelay(0);
        }
        long delayMs = ticker.nowMs() - beganMs;
        if (hasDelayedWritesSince(beganMs)) {
            retransmittedAtMs = ticker.nowMs() + delayMs + 3 * RETRANSMISSION_MS;
            longestWait = Collections.max(List.of(longestWait, retransmissionAfter(delayMs)));
        }
        observer.say("writes flow again after %d ms".formatted(delayMs));
    }

    /** When TCP first repeats a packet that has been dropped for this long. */
    private static Duration retransmissionAfter(long delayMs) {
        long waitMs = RETRANSMISSION_MS;
        while (waitMs < delayMs) {
            waitMs = 2 * waitMs + RETRANSMISSION_MS;
        }
        return Duration.ofMillis(waitMs);
    }

    public boolean hasDelayedWritesSince(long timeMs) {
        return delayedUntilMs >= timeMs;
    }

    /** The longest that a client's write can have waited since the last call of this method. */
    public Duration takeLongestWait() {
        Duration longest = longestWait;
        longestWait = Duration.ZERO;
        return longest;
    }

    private static List<String> problemsOf(Observer.Check check)
            throws StepFailedException, InterruptedException {
        try {
            return check.problems();
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /** Removes the rules of a delay that a killed run has left. */
    public void endDelay() throws InterruptedException {
        try {
            traffic.delayWrites(Duration.ZERO);
        } catch (IOException noFilter) {
            // such rules expire within seconds, and need a filter at every node
        }
    }

    private void setDelay(long seconds) {
        try {
            traffic.delayWrites(Duration.ofSeconds(seconds));
            long untilMs = observer.nowMs() + seconds * 1000;
            // the end of a delay that never began must not count as one
            delayedUntilMs = seconds > 0 ? untilMs : Math.min(delayedUntilMs, untilMs);
        } catch (IOException e) {
            observer.warn("the delay of writes cannot be changed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Admits everyone, also where a killed run has left a barrier. */
    public void open(String node) throws StepFailedException, InterruptedException {
        boolean wasRestricted;
        synchronized (this) {
            closed.remove(node);
            wasRestricted = restricted.remove(node) != null;
        }
        if (restricted.isEmpty() && stopRenewing != null) {
            stopRenewing.run();
            stopRenewing = null;
        }
        try {
            if (traffic.restrict(node, Access.EVERYONE) && wasRestricted) {
                observer.say("clients can reach " + node + " again");
            }
        } catch (IOException e) {
            observer.retry(
                    node + " to admit clients",
                    TrafficControl.TIMEOUT,
                    () -> traffic.restrict(node, Access.EVERYONE));
        }
    }

    /** Ends the renewals, so that the rules expire, and returns the nodes that had them. */
    public synchronized List<String> stopRenewals() {
        List<String> nodes = List.copyOf(restricted.keySet());
        restricted.clear();
        return nodes;
    }
}
