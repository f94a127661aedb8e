package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.SettingsControl.Result;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The temporary settings in the processes of a {@link SimulatedCluster}. No lease runs out. */
final class SimulatedSettings implements SettingsControl {

    private final SimulatedCluster cluster;
    final Set<Map.Entry<String, TemporarySetting>> inForce = new HashSet<>();
    final Set<String> withoutWarmup = new HashSet<>();
    final Set<String> reloaders = new HashSet<>();
    Result result = Result.RELOADED;

    SimulatedSettings(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    boolean has(String address, TemporarySetting setting) {
        return inForce.contains(Map.entry(address, setting));
    }

    void stops(String address) {
        inForce.removeIf(entry -> entry.getKey().equals(address));
        reloaders.remove(address);
        cluster.security.restart(address);
    }

    @Override
    public Result edit(String address, Map<String, String> entries) throws IOException {
        cluster.security.edit(address, entries);
        return Result.RELOADED;
    }

    @Override
    public Map<String, String> read(String address, List<String> keys) {
        return cluster.security.read(address, keys);
    }

    @Override
    public Result probeEdit(String address, List<String> keys) {
        return result == Result.RELOADED ? Result.POSSIBLE : result;
    }

    @Override
    public Result pauseAuthentication(String address, Duration lease) {
        cluster.security.pause(address, lease);
        return Result.RELOADED;
    }

    @Override
    public boolean isAuthenticationPaused(String address) {
        return cluster.security.isPaused(address);
    }

    @Override
    public Result set(String address, TemporarySetting setting, boolean on) {
        if (result == Result.RELOADED) {
            if (on) {
                inForce.add(Map.entry(address, setting));
            } else {
                inForce.remove(Map.entry(address, setting));
            }
            cluster.hook.accept("set " + setting);
        }
        return result;
    }

    @Override
    public boolean hasTemporarySettings(String address) {
        return inForce.stream().anyMatch(entry -> entry.getKey().equals(address));
    }

    @Override
    public Result probe(String address, TemporarySetting setting) {
        return result == Result.RELOADED ? Result.POSSIBLE : result;
    }

    @Override
    public Result switchConfigReloader(String address, String contextPath, boolean on) {
        if (on) {
            reloaders.add(address);
        } else {
            reloaders.remove(address);
        }
        return Result.RELOADED;
    }

    @Override
    public void removeWarmup(String address) {
        withoutWarmup.add(address);
    }
}
