package dev.catamaran.tool.companion;

/**
 * What becomes of one setting of a Nacos 1.x server. It never holds the value.
 *
 * @param source where the server took it from
 * @param needsAccept whether behaviour changes, so that the operator must agree
 */
public record Setting(String key, String source, Fate fate, String effect, boolean needsAccept) {

    /** Whether the companion and Nacos 2.x get a setting. */
    public enum Fate {
        CARRIED,
        RENAMED,
        UNNECESSARY,
        DROPPED
    }

    static Setting carried(String key, String source, String effect) {
        return new Setting(key, source, Fate.CARRIED, effect, false);
    }

    static Setting unnecessary(String key, String source, String why) {
        return new Setting(key, source, Fate.UNNECESSARY, why, false);
    }

    /** A dropped setting that changes behaviour. */
    static Setting lost(String key, String source, String effect) {
        return new Setting(key, source, Fate.DROPPED, effect, true);
    }
}
