package dev.catamaran.tool.rehearse.applications;

import java.util.Locale;

/**
 * The first time that one consumer was wrong about one instance.
 *
 * @param what the rest of a sentence whose subject is the consumer
 */
public record ApplicationFinding(
        Kind kind, String instance, String consumer, long atMs, String what) {

    public enum Kind {
        /** A live instance was absent or unhealthy. */
        MISSED,
        /** A stopped or dead instance was listed past its deadline. */
        STALE
    }

    public String text() {
        return "%s %s: at %s %s %s".formatted(kind, instance, seconds(atMs), consumer, what);
    }

    static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1fs", ms / 1000.0);
    }
}
