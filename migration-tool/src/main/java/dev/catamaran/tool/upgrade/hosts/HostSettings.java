package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.util.function.Function;

/** Changes the settings of running servers with {@code live-settings.sh}. */
record HostSettings(Function<String, RemoteHost> hosts) implements SettingsControl {

    @Override
    public Result set(String address, TemporarySetting setting, boolean on)
            throws IOException, InterruptedException {
        return setLive(
                address,
                setting,
                Integer.toString(on ? setting.value : setting.defaultValue),
                on ? setting.lease.toSeconds() : 0);
    }

    @Override
    public Result probe(String address, TemporarySetting setting)
            throws IOException, InterruptedException {
        return setLive(address, setting, "probe", 0);
    }

    private Result setLive(
            String address, TemporarySetting setting, String value, long leaseSeconds)
            throws IOException, InterruptedException {
        String output =
                run(
                        address,
                        "set-live",
                        setting.key,
                        value,
                        Long.toString(leaseSeconds),
                        Integer.toString(setting.defaultValue));
        try {
            return Result.valueOf(Facts.parse(output).text("result"));
        } catch (IllegalArgumentException e) {
            throw new IOException("the host's answer was cut off", e);
        }
    }

    @Override
    public void removeWarmup(String address) throws IOException, InterruptedException {
        run(address, "remove-warmup");
    }

    private String run(String address, String... action) throws IOException, InterruptedException {
        Output output = hosts.apply(address).ask(action);
        if (output.exitCode() != 0) {
            throw new IOException(output.error());
        }
        return output.out();
    }
}
