package dev.catamaran.tool.upgrade.file;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import tools.jackson.databind.json.JsonMapper;

/** How servers are replaced. {@code upgrade init} chooses it from what runs. */
public enum Way {
    /** A cluster of 1.x: Catamaran members stand in between 1.x and 2.x. */
    STAGED,
    /** A cluster of 2.x: each server is replaced by the next release. */
    ROLLING,
    /** A standalone server: it is stopped, and its successor starts on a new home. */
    SINGLE;

    /** The way for this many servers of this version. */
    public static Way of(int servers, String version) {
        if (servers == 1) {
            return SINGLE;
        }
        return version.startsWith("2.") || version.startsWith("3.") ? ROLLING : STAGED;
    }

    /** Its value in the file. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Turns the text of a new file, which is written for the staged way, into this way's.
     *
     * @param via the archives or images of the releases on the way
     */
    public String adapt(String staged, List<String> via) {
        if (this == STAGED) {
            return staged;
        }
        String keys = "way: " + key() + "\n";
        if (this == ROLLING) {
            keys +=
                    "# Releases to pass on the way. None is needed, and each costs a restart of"
                            + " every server.\n"
                            + "via: "
                            + JsonMapper.shared().writeValueAsString(via)
                            + "\n";
        }
        return (this == SINGLE ? staged.replaceFirst("(?m)^packet-filter: .*\n", "") : staged)
                .replaceFirst("(?m)^#.*\ncompanion: .*\n", Matcher.quoteReplacement(keys))
                .replaceFirst("(?m)^soak: .*\n", "");
    }
}
