package dev.catamaran.tool.upgrade.settings;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The background processes that keep the default namespace's configs current at servers of Nacos
 * 2.x during a roll to 3.x. Such a server misses the changes that a 3.x server makes until it
 * rereads its database: every 30 s, or before 2.3 every six hours. The driver's own reloads end
 * when the job pauses, stops or waits for a confirmation, but these processes continue.
 */
public final class ConfigReloaders {

    private final SettingsControl control;
    private final String contextPath;
    private final Consumer<String> warn;

    public ConfigReloaders(SettingsControl control, String contextPath, Consumer<String> warn) {
        this.control = control;
        this.contextPath = contextPath;
        this.warn = warn;
    }

    /** Starts a reloader at each server that needs one, in place of any earlier reloader. */
    public void keepRunning(ClusterState cluster) throws InterruptedException {
        for (String address : cluster.where(ConfigReloaders::runsNacos2)) {
            String obstacle = switchAt(address, true);
            if (!obstacle.isEmpty()) {
                boolean scans = cluster.node(address).runsRelease(Trait.SCANS_FOR_CONFIG_CHANGES);
                warn.accept(
                        ("while the driver is not running, %s will take up to %s to see the changes"
                                        + " that Nacos 3.x makes to the default namespace's configs"
                                        + " (%s). Publish no such config while this upgrade is"
                                        + " paused")
                                .formatted(address, scans ? "30 s" : "six hours", obstacle));
            }
        }
    }

    /** Keeps the reloaders while a server of 3.x may be in the cluster, and else stops them. */
    public void adjustTo(ClusterState cluster) throws InterruptedException {
        if (!cluster.nodes().stream().allMatch(ConfigReloaders::runsNacos2)) {
            keepRunning(cluster);
            return;
        }
        for (String address : cluster.where(ConfigReloaders::runsNacos2)) {
            // a reloader that cannot be stopped is idle, and ends with its server
            switchAt(address, false);
        }
    }

    private static boolean runsNacos2(NodeState node) {
        return node.runsRelease(release -> !Trait.NACOS_3.test(release));
    }

    /** Returns what has prevented the change, or an empty text. */
    private String switchAt(String address, boolean on) throws InterruptedException {
        try {
            return control.switchConfigReloader(address, contextPath, on).reason;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
