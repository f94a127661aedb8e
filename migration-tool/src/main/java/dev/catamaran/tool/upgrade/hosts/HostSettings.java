package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.util.function.Function;

/** Changes the settings of running servers with {@code live-settings.sh}. */
record HostSettings(Function<String, RemoteHost> hosts) implements SettingsControl {

    @Override
    public Result set(String address, TemporarySetting setting, boolean on)
            throws IOException, InterruptedException {
        String value = Integer.toString(on ? setting.value : setting.defaultValue);
        return setLive(address, setting, value, on ? setting.lease.toSeconds() : 0);
    }

    @Override
    public Result probe(String address, TemporarySetting setting)
            throws IOException, InterruptedException {
        return setLive(address, setting, "probe", 0);
    }

    private Result setLive(
            String address, TemporarySetting setting, String value, long leaseSeconds)
            throws IOException, InterruptedException {
        String lease = Long.toString(leaseSeconds);
        String usual = Integer.toString(setting.defaultValue);
        RemoteHost host = hosts.apply(address);
        String output = host.ask("set-live", setting.key, value, lease, usual).outOrFail("");
        try {
            return Result.valueOf(Facts.parse(output).text("result"));
        } catch (IllegalArgumentException e) {
            throw new IOException("the host's answer was cut off", e);
        }
    }

    @Override
    public void removeWarmup(String address) throws IOException, InterruptedException {
        hosts.apply(address).ask("remove-warmup").outOrFail("");
    }
}
