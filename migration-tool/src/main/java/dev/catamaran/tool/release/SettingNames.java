package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The names under which a release prefers its settings. Catamaran works with the earlier names, and
 * translates where it reads a server's settings and where it writes those of the next. Pure.
 *
 * @param renamed the new name of each earlier key, or of each prefix that ends in a dot
 */
public record SettingNames(Map<String, String> renamed) {

    public static final SettingNames EARLIEST = new SettingNames(Map.of());
    public static final SettingNames LATEST =
            of(
                    NacosReleases.version(
                            Collections.max(
                                    ReleaseTable.CURRENT.renamedSettings().keySet(),
                                    Comparator.comparing(NacosReleases::version))));

    public static SettingNames of(MemberVersion release) {
        Map<String, String> renamed = new LinkedHashMap<>();
        ReleaseTable.CURRENT
                .renamedSettings()
                .forEach(
                        (first, names) -> {
                            if (release.compareTo(NacosReleases.version(first)) >= 0) {
                                renamed.putAll(names);
                            }
                        });
        return new SettingNames(renamed);
    }

    /** A server of an unknown release is taken to read every new name that its settings have. */
    public static SettingNames ofServer(String release) {
        return NacosReleases.reported(release).map(SettingNames::of).orElse(LATEST);
    }

    /** The key itself if this release has not renamed it. */
    public String newName(String key) {
        return renamed.entrySet().stream()
                .filter(names -> covers(names.getKey(), key))
                .map(names -> names.getValue() + key.substring(names.getKey().length()))
                .findFirst()
                .orElse(key);
    }

    /** The reverse of {@link #newName}. */
    public String earlierName(String key) {
        return renamed.entrySet().stream()
                .filter(names -> covers(names.getValue(), key))
                .map(names -> names.getKey() + key.substring(names.getValue().length()))
                .findFirst()
                .orElse(key);
    }

    private static boolean covers(String name, String key) {
        return name.endsWith(".") ? key.startsWith(name) : key.equals(name);
    }

    /**
     * Has the new name of each of these settings refer to the earlier one. A default under the new
     * name, in the server's jar or image, would otherwise win.
     */
    public void addReferences(Map<String, String> settings) {
        for (String key : Set.copyOf(settings.keySet())) {
            if (!newName(key).equals(key)) {
                settings.put(newName(key), "${" + key + "}");
            }
        }
    }
}
