package dev.catamaran.tool.upgrade.watch;

import org.jspecify.annotations.Nullable;

/**
 * An entry of a job's timeline.
 *
 * @param live of a sample, the instances that any node lists
 * @param visible of a sample, those at the node that lists the fewest
 * @param impact only in an event of that kind
 */
public record Event(
        long atMs, Kind kind, String text, int live, int visible, @Nullable Impact impact) {
    public Event(long atMs, Kind kind, String text, int live, int visible) {
        this(atMs, kind, text, live, visible, null);
    }

    /** What happened. */
    public enum Kind {
        /** Something that was open to attackers before the upgrade, and stays so. */
        EXPOSURE,
        /** Any other note of the check. */
        NOTE,
        /** Something that the operator must do after the job. */
        TO_DO,

        SAMPLE,
        IMPACT,
        /** A symptom, recorded when it has ended. */
        DISTURBANCE,
        /** What a gate found missing of the job's first baseline; the text is empty if nothing. */
        MISSING,
        HARM,
        UNDO,
        /** From now on, no server admits clients. */
        OUTAGE_BEGAN,
        OUTAGE_ENDED,
        /** A run went on with the job; nobody watched since the one before had ended. */
        RESUMED
    }

    public static Event of(long atMs, Kind kind, String text) {
        return new Event(atMs, kind, text, 0, 0);
    }
}
