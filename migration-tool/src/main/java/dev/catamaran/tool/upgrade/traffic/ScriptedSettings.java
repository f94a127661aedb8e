package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.TemporarySetting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the settings of running servers with the scripts in {@code settings}. */
public abstract class ScriptedSettings implements SettingsControl {

    /** The scripts' functions. */
    public static final String SCRIPT =
            Resources.text("settings/change-live.sh")
                    + Resources.text("settings/reload-configs.sh")
                    + Resources.text("settings/block-old-releases.sh")
                    + Resources.text("settings/edit-settings.sh");

    private static final String PAUSE_KEY = SecuritySettings.liveKey(SecuritySettings.ENABLED);

    private static final Pattern RESULT = Pattern.compile("(?m)^result=([A-Z_]+)$");

    /** How a platform reaches the container of a server. */
    public interface Containers {
        Bash shell(String address) throws IOException, InterruptedException;
    }

    public static SettingsControl inContainers(Containers containers) {
        return new ScriptedSettings() {
            @Override
            protected String run(String address, List<String> arguments, String input)
                    throws IOException, InterruptedException {
                String call = "printf %%s %s | { cd /home/nacos && in_container %s; }\n";
                return containers
                        .shell(address)
                        .run(
                                "set -eu\n"
                                        + SCRIPT
                                        + call.formatted(Bash.quoted(input), Bash.line(arguments)));
            }
        };
    }

    /** Runs one function of the scripts beside a server. The first argument is its name. */
    protected abstract String run(String address, List<String> arguments, String input)
            throws IOException, InterruptedException;

    @Override
    public Result set(String address, TemporarySetting setting, boolean on)
            throws IOException, InterruptedException {
        String value = Integer.toString(on ? setting.value : setting.defaultValue);
        return change(address, setting, value, on ? setting.lease.toSeconds() : 0);
    }

    @Override
    public Result probe(String address, TemporarySetting setting)
            throws IOException, InterruptedException {
        return change(address, setting, "probe", 0);
    }

    @Override
    public boolean hasTemporarySettings(String address) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("find_temporary"));
        Stream.of(TemporarySetting.values()).forEach(setting -> arguments.add(setting.key));
        return call(address, arguments.toArray(String[]::new)) == Result.RELOADED;
    }

    private Result change(String address, TemporarySetting setting, String value, long leaseSeconds)
            throws IOException, InterruptedException {
        return call(
                address,
                "change_live",
                setting.key,
                value,
                Long.toString(leaseSeconds),
                Integer.toString(setting.defaultValue));
    }

    @Override
    public Result switchConfigReloader(String address, String contextPath, boolean on)
            throws IOException, InterruptedException {
        return call(address, "switch_reloader", on ? "on" : "off", address, contextPath);
    }

    @Override
    public void blockOldReleases(String address) throws IOException, InterruptedException {
        if (call(address, "block_old_releases") != Result.RELOADED) {
            throw new IOException("no Nacos runs in the home");
        }
    }

    @Override
    public Result edit(String address, Map<String, String> entries)
            throws IOException, InterruptedException {
        StringBuilder lines = new StringBuilder();
        entries.forEach((key, value) -> lines.append(key + "=" + value + "\n"));
        return resultOf(run(address, List.of("edit_settings"), lines + "#end\n"));
    }

    @Override
    public Result probeEdit(String address, List<String> keys)
            throws IOException, InterruptedException {
        return call(
                address,
                Stream.concat(Stream.of("probe_edit"), keys.stream()).toArray(String[]::new));
    }

    @Override
    public Result pauseAuthentication(String address, Duration lease)
            throws IOException, InterruptedException {
        return call(address, "pause_authentication", PAUSE_KEY, Long.toString(lease.toSeconds()));
    }

    @Override
    public Map<String, String> read(String address, List<String> keys)
            throws IOException, InterruptedException {
        String output =
                run(address, Stream.concat(Stream.of("read_settings"), keys.stream()).toList(), "");
        if (resultOf(output) != Result.POSSIBLE) {
            throw new IOException(address + ": " + resultOf(output).reason);
        }
        // a properties file may escape the padding of a secret
        return output.lines()
                .map(line -> line.split("=", 2))
                .filter(
                        entry ->
                                keys.contains(entry[0]) && entry.length == 2 && !entry[1].isBlank())
                .collect(
                        Collectors.toMap(
                                entry -> entry[0], entry -> entry[1].replace("\\", "").strip()));
    }

    @Override
    public boolean isAuthenticationPaused(String address) throws IOException, InterruptedException {
        return call(address, "find_temporary", PAUSE_KEY) == Result.RELOADED;
    }

    private Result call(String address, String... arguments)
            throws IOException, InterruptedException {
        return resultOf(run(address, List.of(arguments), ""));
    }

    private static Result resultOf(String output) throws IOException {
        Matcher result = RESULT.matcher(output);
        try {
            return Result.valueOf(result.find() ? result.group(1) : "");
        } catch (IllegalArgumentException e) {
            throw new IOException("the script's answer was cut off", e);
        }
    }
}
