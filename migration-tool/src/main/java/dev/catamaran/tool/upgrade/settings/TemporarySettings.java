package dev.catamaran.tool.upgrade.settings;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Held;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.settings.SettingsControl.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The temporary settings of one run. Each is journaled before it is set, so that a later run can
 * restore it. A setting that cannot be changed stops nothing.
 */
public final class TemporarySettings {

    private static final String ANY_SERVER = "any server";

    /** The job's durable list of what it must restore. */
    public interface Journal {
        <T extends Held> List<T> holds(Class<T> kind);

        void setHeld(Held hold, boolean isHeld) throws IOException;
    }

    private final SettingsControl control;
    private final Journal journal;
    private final Consumer<String> log;
    private final Set<Held> tried = new HashSet<>();

    private final Set<String> restarted = new HashSet<>();
    private final Set<String> notes = new HashSet<>();

    public TemporarySettings(SettingsControl control, Journal journal, Consumer<String> log) {
        this.control = control;
        this.journal = journal;
        this.log = log;
    }

    /** The servers that may have the temporary value. */
    public List<String> serversWith(TemporarySetting setting) {
        return journal.holds(Held.Setting.class).stream()
                .filter(held -> held.key().equals(setting.key))
                .map(Held.Setting::server)
                .toList();
    }

    /** Raises the expiry times of the servers that await their upgrade, or expire live clients. */
    public void raiseExpiryTimes(ClusterState cluster, String target)
            throws IOException, InterruptedException {
        for (NodeState node : cluster.nodes()) {
            for (TemporarySetting setting : expiryTimesOf(node, target)) {
                apply(setting, node);
            }
        }
    }

    /**
     * Keeps the edits at the servers that this run has not started. One that has restarted by
     * itself holds replicas of closed connections, and deletes their instances' edits when those
     * expire.
     */
    public void keepEditsAtOtherServers(ClusterState cluster)
            throws IOException, InterruptedException {
        for (NodeState node : cluster.nodes()) {
            if (node.runsNacos2OrLater() && !restarted.contains(node.address())) {
                apply(TemporarySetting.EDIT_EXPIRY, node);
            }
        }
    }

    private static List<TemporarySetting> expiryTimesOf(NodeState node, String target) {
        if (node.runsRelease(Trait.KEEPS_FIRST_CLIENT_REVISION)) {
            return List.of(TemporarySetting.EDIT_EXPIRY, TemporarySetting.CLIENT_EXPIRY);
        }
        return node.runsBefore(target) ? List.of(TemporarySetting.EDIT_EXPIRY) : List.of();
    }

    /** The check's notes on the settings that an upgrade of this cluster could not change. */
    public static List<String> describeObstacles(
            SettingsControl control, ClusterState cluster, String target)
            throws InterruptedException {
        Set<String> obstacles = new LinkedHashSet<>();
        for (NodeState node : cluster.nodes()) {
            List<TemporarySetting> needed =
                    new ArrayList<>(
                            node.runsNacos2OrLater() ? expiryTimesOf(node, target) : List.of());
            if (node.runsRelease(Trait.REREADS_FAILURE_THRESHOLD)) {
                needed.add(TemporarySetting.FAILURE_THRESHOLD);
            }
            String where = control.equals(SettingsControl.NONE) ? ANY_SERVER : node.address();
            for (TemporarySetting setting : needed) {
                String reason;
                try {
                    reason = control.probe(node.address(), setting).reason;
                } catch (IOException e) {
                    reason = String.valueOf(e.getMessage());
                }
                if (!reason.isEmpty()) {
                    obstacles.add("The " + cost(setting, where, reason) + ".");
                }
            }
        }
        return List.copyOf(obstacles);
    }

    /** Has the Nacos peers of a server that is about to stop count it as down at once. */
    public void lowerFailureThreshold(ClusterState cluster, String stopping)
            throws IOException, InterruptedException {
        for (NodeState peer : cluster.nodes()) {
            if (!peer.address().equals(stopping)
                    && peer.runsRelease(Trait.REREADS_FAILURE_THRESHOLD)) {
                // an earlier lease may have run out
                tried.remove(TemporarySetting.FAILURE_THRESHOLD.heldAt(peer.address()));
                apply(TemporarySetting.FAILURE_THRESHOLD, peer);
            }
        }
    }

    private void apply(TemporarySetting setting, NodeState node)
            throws IOException, InterruptedException {
        Held entry = setting.heldAt(node.address());
        if (!tried.add(entry)) {
            return;
        }
        if (control.equals(SettingsControl.NONE)) {
            noteCost(setting, ANY_SERVER, Result.UNSUPPORTED.reason);
            return;
        }
        boolean wasListed = serversWith(setting).contains(node.address());
        journal.setHeld(entry, true);
        Result result;
        try {
            result = control.set(node.address(), setting, true);
        } catch (IOException e) {
            tried.remove(entry);
            noteCost(setting, node.address(), String.valueOf(e.getMessage()));
            return;
        }
        if (result == Result.RELOADED) {
            log.accept(
                    "  set %s=%d at %s for now"
                            .formatted(setting.key, setting.value, node.address()));
        } else if (result != Result.UNCONFIRMED || node.runsNacos2OrLater()) {
            noteCost(setting, node.address(), result.reason);
            journal.setHeld(entry, wasListed || result == Result.UNCONFIRMED);
        }
    }

    private static String cost(TemporarySetting setting, String where, String reason) {
        return "driver cannot rely on %s=%d at %s (%s), so %s"
                .formatted(setting.key, setting.value, where, reason, setting.costWithout);
    }

    private void noteCost(TemporarySetting setting, String where, String reason) {
        String note = "  note: the " + cost(setting, where, reason);
        if (notes.add(note)) {
            log.accept(note);
        }
    }

    /** Restores the default everywhere. A server at which that fails stays in the journal. */
    public void restore(TemporarySetting setting) throws InterruptedException {
        for (String address : serversWith(setting)) {
            try {
                Result result = control.set(address, setting, false);
                if (result == Result.NOT_WRITABLE) {
                    throw new IOException(result.reason);
                }
                forget(setting, address);
            } catch (IOException e) {
                log.accept(
                        "  warning: %s may keep %s=%d until this job's next run or its own restart: %s"
                                .formatted(address, setting.key, setting.value, e.getMessage()));
            }
        }
    }

    /** Notes that a server's temporary settings have ended with its process. */
    public void serverStopped(String address) throws IOException {
        restarted.add(address);
        for (TemporarySetting setting : TemporarySetting.values()) {
            forget(setting, address);
        }
    }

    private void forget(TemporarySetting setting, String address) throws IOException {
        tried.remove(setting.heldAt(address));
        if (serversWith(setting).contains(address)) {
            journal.setHeld(setting.heldAt(address), false);
        }
    }

    /** After an upgrade, lets the servers start as they did before it. */
    public void removeWarmup(List<String> addresses) throws InterruptedException {
        for (String address : addresses) {
            try {
                control.removeWarmup(address);
            } catch (IOException e) {
                log.accept(
                        "  warning: %s keeps nacos.naming.data.warmup=true: %s"
                                .formatted(address, e.getMessage()));
            }
        }
    }
}
