package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Leaves to the operator's mounted properties files what they set already, so that a later edit
 * takes effect. Pure.
 */
final class MountedSettings {

    static final String IMPORT = "spring.config.import";

    /** The only file that later images read unasked. */
    private static final String MAIN_FILE = "/home/nacos/conf/application.properties";

    private static final Map<String, String> EARLIER_KEYS =
            Map.of(
                    "db.user.0",
                    "db.user",
                    "db.password.0",
                    "db.password",
                    CompanionSettings.SECRET,
                    CompanionSettings.OLD_SECRET,
                    CompanionSettings.EXPIRY,
                    CompanionSettings.OLD_EXPIRY);

    private final NacosProperties old;
    private final List<ProcessSettings.SettingsFile> files;

    /** The mounts are paths in the container. */
    MountedSettings(ProcessSettings process, List<String> mounts) {
        this.old = process.properties();
        this.files =
                process.files().stream()
                        .filter(file -> mounts.stream().anyMatch(Path.of(file.name())::startsWith))
                        .toList();
    }

    /** Whether a mounted file has this key, in any spelling. */
    boolean has(String key) {
        return files.stream()
                .flatMap(file -> file.entries().keySet().stream())
                .map(NacosProperties::relaxed)
                .anyMatch(NacosProperties.relaxed(key)::equals);
    }

    /** Makes the next image read the other files too. */
    void addImports(Map<String, String> settings) {
        files.stream()
                .filter(file -> !file.name().equals(MAIN_FILE))
                .forEach(
                        file ->
                                settings.merge(
                                        IMPORT,
                                        "optional:file:" + file.name(),
                                        (one, next) -> one + "," + next));
    }

    /**
     * Removes from the target's settings each value that a mounted file already supplies. Where the
     * file has the key's earlier name, the result maps the new name to a placeholder for it.
     */
    Map<String, String> removeFrom(Map<String, String> settings, boolean nacos3) {
        Map<String, String> references = new TreeMap<>();
        // Spring takes a list from one source alone
        boolean hasLists = settings.containsKey("db.url.1");
        Map.copyOf(settings)
                .forEach(
                        (key, value) -> {
                            // the start script of 3.x demands these as variables
                            if ((hasLists && key.startsWith("db."))
                                    || (nacos3 && key.matches(".*(secret\\.key|identity\\..*)"))) {
                                return;
                            }
                            String earlier = EARLIER_KEYS.getOrDefault(key, key);
                            if (sets(key, value)) {
                                settings.remove(key);
                            } else if (sets(earlier, value)) {
                                settings.remove(key);
                                references.put(key, "${" + earlier + "}");
                            }
                        });
        if (!files.isEmpty() && !nacos3 && old.source(NacosProperties.LOGINS).isEmpty()) {
            settings.remove(NacosProperties.LOGINS, "false");
        }
        return references;
    }

    private boolean sets(String key, String value) {
        List<ProcessSettings.SettingsFile> with =
                files.stream().filter(file -> file.entries().containsKey(key)).toList();
        try {
            return with.size() == 1
                    && old.source(key)
                            .filter(source -> source.contains(with.get(0).name()))
                            .isPresent()
                    && old.get(key).equals(Optional.of(value));
        } catch (NacosProperties.UnresolvedException unused) {
            return false;
        }
    }

    /**
     * Names the keys whose edits would have no effect, given the settings that are laid over the
     * files.
     */
    Optional<String> note(Map<String, String> settings) {
        List<String> fixed =
                settings.entrySet().stream()
                        .filter(
                                one ->
                                        !one.getValue()
                                                .equals(
                                                        "${"
                                                                + EARLIER_KEYS.get(one.getKey())
                                                                + "}"))
                        .map(Map.Entry::getKey)
                        .toList();
        return files.stream()
                .findAny()
                .map(
                        any ->
                                "The target still reads %s, but its variable SPRING_APPLICATION_JSON overrides these keys: %s."
                                        .formatted(files, String.join(", ", fixed)));
    }
}
