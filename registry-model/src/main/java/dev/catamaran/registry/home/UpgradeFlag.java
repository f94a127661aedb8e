package dev.catamaran.registry.home;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.SavedText;
import java.util.List;

/** What {@code data/upgrade.state} says. Only Nacos 2.0 and 2.1 read and write that file. */
public enum UpgradeFlag {
    /** There is no file. A 2.0 or 2.1 server writes it when it changes stacks or shuts down. */
    ABSENT,
    /** The file holds only its date: the server has never changed stacks. */
    UNSET,
    /** The server has left the 1.x store. */
    UPGRADED,
    /** The server has fallen back to the 1.x store. */
    DOWNGRADED,
    /** The file is empty or holds something else. */
    DAMAGED;

    /** The flag in a file of this content. */
    public static UpgradeFlag of(byte[] file) {
        String value;
        try {
            value = NacosProperties.parse(file).get("upgraded");
        } catch (IllegalArgumentException malformed) {
            return DAMAGED;
        }
        if (value == null) {
            List<String> lines = SavedText.lines(file);
            return lines.size() == 1 && lines.get(0).matches("#.* \\d{4}") ? UNSET : DAMAGED;
        }
        if (value.equalsIgnoreCase("true")) {
            return UPGRADED;
        }
        return value.equalsIgnoreCase("false") ? DOWNGRADED : DAMAGED;
    }
}
