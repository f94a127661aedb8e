package dev.catamaran.tool.upgrade.barrier;

import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Timer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The timers that set switches back if the driver dies. Each runs on its server's node, or else on
 * the driver's machine. Thread-safe.
 */
public final class Timers {

    private final Observer observer;
    private final TrafficControl traffic;
    private final RestartClient client;

    /** The timers that run on the driver's machine, each as its name and its server. */
    private final Set<String> local = ConcurrentHashMap.newKeySet();

    // guarded by this
    private final Map<String, Long> renewAtMs = new HashMap<>();
    private final Set<String> failedLast = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private boolean stored;
    private @Nullable Runnable stopRenewing;

    public Timers(Observer observer, TrafficControl traffic, RestartClient client) {
        this.observer = observer;
        this.traffic = traffic;
        this.client = client;
    }

    /** Returns false if the timer runs nowhere. */
    public boolean set(String node, Timer timer) throws IOException, InterruptedException {
        String key = timer.name() + " " + node;
        if (!local.contains(key) && traffic.sendLater(node, timer)) {
            return true;
        }
        local.add(key);
        return client.sendLaterFromHere(node, timer);
    }

    /**
     * Has these servers resume their checks some minutes after the driver has died.
     *
     * @param alsoStored whether the cluster stores the pause
     */
    public synchronized void guardChecks(List<String> nodes, boolean alsoStored) {
        if (alsoStored && !stored) {
            stored = true;
            renewAtMs.replaceAll((node, due) -> 0L);
        }
        for (String node : nodes) {
            // a server that has been replaced may have lost its timer, or have another API
            renewAtMs.put(node, 0L);
        }
        renewDue();
        if (stopRenewing == null) {
            stopRenewing = observer.ticker().repeat(Duration.ofSeconds(5), this::renewDue);
        }
    }

    private synchronized void renewDue() {
        for (Map.Entry<String, Long> node : renewAtMs.entrySet()) {
            if (node.getValue() <= observer.nowMs()) {
                node.setValue(observer.nowMs() + renew(node.getKey()).toMillis());
            }
        }
    }

    /** Returns the time until the next renewal. */
    private Duration renew(String node) {
        String problem = "no timer can run";
        try {
            Timer timer = client.timerToResumeChecks(node, stored);
            if (set(node, timer)) {
                failedLast.remove(node);
                return timer.delay().dividedBy(4);
            }
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Duration.ZERO;
        }
        if (observer.cluster().node(node).runs(Software.NONE)) {
            // its peers resume the stored pause, and an old timer would catch the next server's
            // start
            cancel(node);
        } else if (failedLast.add(node)) {
            // with its cache of users, Nacos refuses every login in its first seconds
            return Duration.ofSeconds(10);
        } else if (warned.add(node)) {
            observer.warn(
                    "if the driver dies, %s may not resume its checks by itself: %s"
                            .formatted(node, problem));
        }
        return Duration.ofSeconds(20);
    }

    /** Ends the renewals, so that the timers resume the checks. */
    public void stopRenewals() {
        Runnable running;
        synchronized (this) {
            renewAtMs.clear();
            stored = false;
            running = stopRenewing;
            stopRenewing = null;
        }
        if (running != null) {
            running.run();
        }
    }

    /** Cancels the timers for the checks, also those of a killed run. */
    public void cancelChecks() {
        observer.addresses().forEach(this::cancel);
    }

    private void cancel(String node) {
        try {
            set(node, Timer.cancelling(Timer.CHECKS));
        } catch (IOException e) {
            // the timer has ended with its container, or sets a switch that is already on
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
