package dev.catamaran.tool.upgrade.hold;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.RunContext;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Changes the security settings of all running servers at once, and waits for the effect. */
public record LiveSettings(Observer observer, PlatformInspector platform) {

    public static final Duration RELOAD_LIMIT = Duration.ofSeconds(15);

    private static final String STOCK_LIFETIME = "18000";

    /** A change at one server. */
    public interface Change {
        SettingsControl.Result at(SettingsControl control, String address)
                throws IOException, InterruptedException;
    }

    public LiveSettings(RunContext context) {
        this(context.observer(), context.job().inspector());
    }

    private String release() throws IOException {
        return observer.state()
                .oldestRelease()
                .map(MemberVersion::text)
                .orElseThrow(() -> new IOException("no server tells its release"));
    }

    /** The values that one server has. */
    public Map<String, String> read(String address, List<String> keys)
            throws IOException, InterruptedException {
        return SecuritySettings.read(platform.settingsControl(), address, release(), keys);
    }

    /** Whether the settings of any server have Nacos's token cache on. */
    public boolean cachesTokens() throws IOException, InterruptedException {
        for (String address : observer.addresses()) {
            if (Boolean.parseBoolean(
                    read(address, List.of(SecuritySettings.TOKEN_CACHE))
                            .get(SecuritySettings.TOKEN_CACHE))) {
                return true;
            }
        }
        return false;
    }

    /** The longest token lifetime that any server has now. */
    public Duration tokenLifetime() throws IOException, InterruptedException {
        long longest = 0;
        for (String address : observer.addresses()) {
            Map<String, String> values =
                    read(
                            address,
                            List.of(SecuritySettings.TOKEN_CACHE, SecuritySettings.TOKEN_LIFETIME));
            String configured =
                    values.getOrDefault(SecuritySettings.TOKEN_LIFETIME, STOCK_LIFETIME);
            // a login tells what is left of its token: a second less, or anything if that is a
            // cached one
            longest =
                    Math.max(
                            longest,
                            Boolean.parseBoolean(values.get(SecuritySettings.TOKEN_CACHE))
                                            && configured.matches("\\d{1,18}")
                                    ? Long.parseLong(configured)
                                    : (observer.cluster().tokenLifetime(address).toSeconds() + 9)
                                            / 10
                                            * 10);
        }
        return Duration.ofSeconds(longest);
    }

    /** Sets values for good. A host reloads them, and a container gets them at its next start. */
    public void store(Map<String, String> values)
            throws IOException, StepFailedException, InterruptedException {
        Map<String, String> settings = new TreeMap<>(values);
        SettingNames.ofServer(release()).addReferences(settings);
        Optional<StoredVariables> stored = platform.storedVariables();
        if (stored.isPresent()) {
            stored.get().edit(variables -> SecuritySettings.set(variables, settings));
        } else if (!settings.isEmpty()) {
            everywhere("the new settings", (control, address) -> control.edit(address, settings));
        }
    }

    /** The same for live settings, which a running container takes too. */
    public void change(Map<String, String> settings)
            throws IOException, StepFailedException, InterruptedException {
        store(settings);
        if (platform.storedVariables().isPresent()) {
            Map<String, String> entries = new TreeMap<>();
            settings.forEach((key, value) -> entries.put(SecuritySettings.liveKey(key), value));
            everywhere("the new settings", (control, address) -> control.edit(address, entries));
        }
    }

    /** At the same moment, because servers with different identities refuse each other's calls. */
    public void everywhere(String what, Change change)
            throws StepFailedException, InterruptedException {
        List<String> addresses = observer.addresses();
        observer.await(
                "every server to take " + what,
                RELOAD_LIMIT,
                () ->
                        Parallel.map(
                                        addresses,
                                        addresses.size(),
                                        address -> problemAt(address, change))
                                .stream()
                                .flatMap(Optional::stream)
                                .toList());
    }

    private Optional<String> problemAt(String address, Change change)
            throws IOException, InterruptedException {
        SettingsControl.Result result = change.at(platform.settingsControl(), address);
        // a request confirms the reload afterwards
        boolean taken =
                result == SettingsControl.Result.RELOADED
                        || result == SettingsControl.Result.UNCONFIRMED;
        return Optional.of(address + ": " + result.reason).filter(any -> !taken);
    }

    public void awaitClosed(List<Exposure> exposures)
            throws StepFailedException, InterruptedException {
        await(
                "every server to follow its new settings",
                state ->
                        exposures.stream()
                                .filter(state::has)
                                .map(one -> "still has " + one.title())
                                .toList());
    }

    void await(String what, Function<SecurityState, List<String>> problems)
            throws StepFailedException, InterruptedException {
        observer.await(
                what,
                RELOAD_LIMIT,
                () -> {
                    List<String> found = new ArrayList<>();
                    for (String address : observer.addresses()) {
                        problems.apply(observer.cluster().security(address))
                                .forEach(problem -> found.add(address + " " + problem));
                    }
                    return found;
                });
    }
}
