package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.logs.LogLine;
import java.time.LocalDateTime;

/**
 * An event of one node, with its repetitions.
 *
 * @param first when it was seen first
 * @param last when it was seen last, equal to {@code first} when once
 * @param count how often, at least 1
 * @param event what happened
 * @param place where the first of them stands
 */
record Entry(LocalDateTime first, LocalDateTime last, long count, NodeEvent event, String place) {

    static Entry of(LogLine line, NodeEvent event) {
        return new Entry(line.at(), line.at(), 1, event, line.place());
    }

    /** This and a repetition of it that began no earlier. */
    Entry and(Entry later) {
        LocalDateTime end = later.last.isAfter(last) ? later.last : last;
        return new Entry(first, end, count + later.count, event, place);
    }

    /** The one that was seen last; {@code other} if both were at the same time. */
    Entry later(Entry other) {
        return last.isAfter(other.last) ? this : other;
    }
}
